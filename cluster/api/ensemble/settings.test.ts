import { describe, expect, it } from 'vitest';
import { defaultSettings, mergeSettings, redactSettings } from './settings.ts';

describe('ensemble settings', () => {
  it('merge partial updates, including nested groups', () => {
    const changed = mergeSettings(defaultSettings, { preVote: 'off', clients: { requestsMax: 5 } });
    expect(changed).toEqual({
      ...defaultSettings,
      preVote: 'off',
      clients: { ...defaultSettings.clients, requestsMax: 5 },
    });
  });

  it('are displayed without password digests', () => {
    const identities = {
      superDigest: 'root:xQJmxLMiHGwaqBvst5y6rkB6HQs=',
      superSubject: 'CN=ann',
      saslUsers: [{ name: 'bob', key: '0'.repeat(32) }],
      saslSuperUsers: ['bob'],
    };
    expect(redactSettings({ ...defaultSettings, identities }).identities).toEqual({
      superUser: 'root',
      superSubject: 'CN=ann',
      saslUsers: ['bob'],
      saslSuperUsers: ['bob'],
    });
  });
});
