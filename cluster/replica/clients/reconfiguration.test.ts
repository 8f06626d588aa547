import { describe, expect, it } from 'vitest';
import { identityDefaults } from '../../api/client-settings.ts';
import { memberId } from '../../base/ids.ts';
import { configPath } from '../../base/path.ts';
import { encodeUtf8 } from '../../base/utf8.ts';
import { digestIdentity } from '../../zk/digest-auth.ts';
import type { ReconfigRequest } from '../../zk/reconfig.ts';
import { type AuthId, permissions } from '../../zk/records.ts';
import type { ReadAnswer } from '../../zk/requests.ts';
import { configurationIn, serverLines } from '../../zk/server-lines.ts';
import { VirtualEnsemble } from '../testing/virtual-ensemble.ts';
import { Reconfiguration, type Reconfigure } from './reconfiguration.ts';

const superuser = [{ scheme: 'super', id: '' }];
const nothing: ReconfigRequest = {
  kind: 'reconfig',
  joining: null,
  leaving: null,
  members: null,
  fromVersion: -1,
};
const withoutThree = { ...nothing, leaving: '3' };

function bench(carryOut: Reconfigure) {
  const superDigest = digestIdentity(encodeUtf8('root:pass')).id;
  const world = new VirtualEnsemble(3, { identities: { ...identityDefaults, superDigest } });
  const { store } = world.replica(memberId(1));
  const told: string[] = [];
  const reconfiguration = new Reconfiguration({
    clock: {
      monotonicMs: () => world.scheduler.nowMs,
      wallMs: () => 0,
      soon: (run) => void world.scheduler.after(0, run),
      after: (delayMs, run) => world.scheduler.after(delayMs, run),
      every: () => () => undefined,
    },
    trace: { emit: (_, event, facts) => void told.push(`${event} ${facts?.['reason']}`) },
    store,
    describeAgain: (done) => done(),
    carryOut,
  });
  const ask = (request: ReconfigRequest, auth: readonly AuthId[] = superuser): ReadAnswer | null => {
    let answer: ReadAnswer | null = null;
    reconfiguration.request(request, auth, (given) => {
      answer = given;
    });
    world.run(6_000);
    return answer;
  };
  return { world, told, ask, reconfiguration };
}

const notAsked: Reconfigure = () => {
  throw new Error('unexpected membership change');
};

describe('reconfig', () => {
  it('returns the current configuration if nothing changes', () => {
    const answer = bench(notAsked).ask(nothing);
    expect(answer?.kind === 'data' && configurationIn(answer.data).servers.map(({ id }) => id)).toEqual([
      1, 2, 3,
    ]);
  });

  it('requires WRITE permission on the config znode', () => {
    const { ask, told } = bench(notAsked);
    expect(ask(withoutThree, [])).toEqual({ kind: 'error', error: 'noAuth' });
    expect(told).toEqual([expect.stringContaining('requires WRITE on /zookeeper/config')]);
  });

  it('does not require READ permission', () => {
    const { world, ask } = bench(notAsked);
    const ann = digestIdentity(encodeUtf8('ann:pass'));
    const acl = [{ permissions: permissions.write, ...ann }];
    const client = world.openSession(memberId(1));
    client.ask({ kind: 'auth', scheme: 'digest', credential: encodeUtf8('root:pass') });
    client.ask({ kind: 'setAcl', path: configPath, acl, version: -1 });
    world.run(200);
    expect(client.outcomes).toEqual(['empty', 'stat']);
    expect(ask(nothing, [ann])?.kind).toBe('data');
    expect(ask(nothing, [])).toEqual({ kind: 'error', error: 'noAuth' });
  });

  it('checks permissions before Muster-specific limits', () => {
    const elsewhere = { ...nothing, joining: 'server.999=10.0.0.1:1:2:observer;3' };
    expect(bench(notAsked).ask(elsewhere, [])).toEqual({ kind: 'error', error: 'noAuth' });
    expect(bench(notAsked).ask(elsewhere)).toEqual({ kind: 'error', error: 'badArguments' });
  });

  it('rejects a wrong version without starting a membership change', () => {
    expect(bench(notAsked).ask({ ...withoutThree, fromVersion: 1 })).toEqual({
      kind: 'error',
      error: 'badVersion',
    });
  });

  it('reports why a membership change failed', () => {
    const { ask, told } = bench((_, done) =>
      done({ kind: 'refused', error: 'newConfigNoQuorum', reason: 'no quorum' }),
    );
    expect(ask(withoutThree)).toEqual({ kind: 'error', error: 'newConfigNoQuorum' });
    expect(told).toEqual(['reconfigRefused no quorum']);
  });

  it('responds once the new configuration is applied locally', () => {
    const { world, ask } = bench((plan, done) => {
      expect(plan).toEqual({ leaving: [3], promoted: [], joining: [] });
      const { leader } = world;
      const ids = [memberId(3)];
      world.replica(leader).request({ kind: 'changeMembership', change: { kind: 'remove', ids } });
      done({ kind: 'done' });
    });
    const answer = ask(withoutThree);
    expect(answer?.kind === 'data' && serverLines(configurationIn(answer.data).servers)).toMatch(
      /^server\.1=.*\nserver\.2=.*participant;127\.0\.0\.1:2182$/,
    );
  });

  it('responds exactly once if the last step removes this member', () => {
    const leaveAs = (id: number): ReadAnswer | null => {
      const { ask, reconfiguration } = bench((_, done) => {
        reconfiguration.left(memberId(id));
        if (id === 3) done({ kind: 'refused', error: 'operationTimeout', reason: 'late' });
      });
      return ask(withoutThree);
    };
    const answer = leaveAs(3);
    expect(answer?.kind === 'data' && configurationIn(answer.data).servers.map(({ id }) => id)).toEqual([
      1, 2,
    ]);
    expect(leaveAs(2)).toBeNull();
  });
});
