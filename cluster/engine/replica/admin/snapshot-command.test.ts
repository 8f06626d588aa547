// @module-tag slow-file
import { beforeAll, describe, expect, it } from 'vitest';
import { defaultSettings } from '#api/ensemble/settings.ts';
import { encodeUtf8 } from '#base/utf8.ts';
import { digestIdentity } from '#engine/store/digest-auth.ts';
import { requestAdmin } from '../testing/admin-client.ts';
import { VirtualEnsemble } from '../testing/virtual-ensemble.ts';

const operator = 'digest operator:secret';

describe('/commands/snapshot', () => {
  let ensemble: VirtualEnsemble;

  beforeAll(() => {
    const superDigest = digestIdentity(encodeUtf8('root:toor')).id;
    ensemble = new VirtualEnsemble(3, { identities: { ...defaultSettings.identities, superDigest } });
    const client = ensemble.openSession(ensemble.leader);
    const acl = [{ permissions: 31, scheme: 'world', id: 'anyone' }];
    for (let at = 0; at < 300; at += 1) {
      const data = new Uint8Array(at % 7 === 0 ? 10_000 : at);
      client.request({
        kind: 'create',
        wantsStat: false,
        path: `/znode ${at}`,
        data,
        acl,
        mode: 'persistent',
      });
    }
    ensemble.run(500);
  });

  function requestSnapshot(authorization: string | null, query: readonly (readonly [string, string])[] = []) {
    const path = '/commands/snapshot';
    return requestAdmin(ensemble, ensemble.follower, { path, authorization, query: new Map(query) });
  }

  it('streams an up-to-date snapshot of the declared size', async () => {
    const { status, headers, bytes } = await requestSnapshot(operator);
    expect([status, bytes.length]).toEqual([200, Number(headers['snapshot_size'])]);
    const { zxid } = ensemble.replica(ensemble.follower).store;
    expect(headers['last_zxid']).toBe(`0x${zxid.toString(16)}`);
    expect(String.fromCharCode(...bytes.subarray(0, 4))).toBe('ZKSN');
  });

  it('is rate limited', async () => {
    const again = await requestSnapshot(operator);
    expect([again.status, again.text]).toEqual([429, expect.stringMatching(/try again in \d s/)]);
    ensemble.run(6_000);
    const later = await requestSnapshot(operator, [['streaming', 'false']]);
    expect([later.status, JSON.parse(later.text)]).toEqual([200, { command: 'snapshot', error: null }]);
    expect(Number(later.headers['snapshot_size'])).toBeGreaterThan(0);
  });

  it('works on a member that has lost quorum', async () => {
    const reconnect = ensemble.isolate(ensemble.follower);
    ensemble.run(12_000);
    const { status, bytes } = await requestSnapshot(operator);
    expect([status, bytes.length > 400_000]).toEqual([200, true]);
    reconnect();
    ensemble.until('all members agree', () => ensemble.converged);
  });

  it('requires a superuser or all permissions on the root znode', async () => {
    ensemble.run(6_000);
    const client = ensemble.openSession(ensemble.leader);
    const acl = [{ permissions: 1, scheme: 'world', id: 'anyone' }];
    client.request({ kind: 'setAcl', path: '/', acl, version: -1 });
    ensemble.run(200);
    const statuses: number[] = [];
    for (const authorization of [null, 'kerberos x', operator, 'ip', 'digest root:toor'])
      statuses.push((await requestSnapshot(authorization)).status);
    expect(statuses).toEqual([401, 401, 403, 403, 200]);
  });
});
