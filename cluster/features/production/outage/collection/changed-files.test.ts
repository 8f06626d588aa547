import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { writeEvidence } from '../diagnosis/testing/outages.ts';
import { credentialFacts } from './testing/credential-facts.ts';

const configWith = (line: string) => join(writeEvidence({ 'zoo.cfg': `${line}\n` }), 'zoo.cfg');

describe('the collection', { tags: ['linux'] }, () => {
  it.each([
    ['the same content', 'old', undefined],
    ['other content', 'new', 'yes'],
  ])('compares a credential file with that of the former release: %s', (_, content, expected) => {
    const folder = writeEvidence({ '1/conf/jaas': 'old', '2/conf/jaas': content });
    symlinkSync('2', join(folder, 'current'));
    const setup = `descriptors='${folder}/1/lib/zookeeper.jar'; is_edited() { [ "\${1#*/current/}" != "$1" ]; }`;
    const facts = credentialFacts({ config: configWith(''), jaas: join(folder, 'current/conf/jaas'), setup });
    expect(facts['jaasChanged']).toBe(expected);
  });

  it('reports a changed file that only a setting names', () => {
    const folder = writeEvidence({ store: '', oracle: '' });
    const config = configWith(
      `future.location=${folder}/store\noraclePath=${folder}/oracle\ndataDir=${folder}`,
    );
    expect(credentialFacts({ config })['changedFiles']).toBe(`${folder}/store`);
  });

  it('reports the super user of an edited configuration, unless an earlier check has seen that value', () => {
    const withDigest = (digest: string) =>
      configWith(`DigestAuthenticationProvider.superDigest=super:${digest}`);
    const { fingerprints: known = '', changedSecrets } = credentialFacts({ config: withDigest('a') });
    const afterEdit = (digest: string) =>
      credentialFacts({ config: withDigest(digest), known, setup: 'edited=yes' })['changedSecrets'];
    expect([changedSecrets, afterEdit('a'), afterEdit('b')]).toEqual([undefined, undefined, 'superDigest']);
  });
});
