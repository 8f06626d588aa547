// @module-tag slow-file
import { randomInt } from 'node:crypto';
import { statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { assert, expect, it, onTestFinished, vi } from 'vitest';
import type { RestartSelection } from '#api/outage/incidents.ts';
import type { RestartObstacle } from '#api/outage/restart-check.ts';
import { fail, ok } from '#base/result.ts';
import { apiFailure } from '#control/console-server/failures.ts';
import { writeEvidence } from '../../diagnosis/testing/outages.ts';
import type { PlanContext } from '../../repair-plan/plan.ts';
import {
  type Sketch,
  sampleMember,
  sampleSituation,
  sketchMembers,
} from '../../repair-plan/testing/sample-situation.ts';
import { DeferredInterruption } from '../deferred-interruption.ts';
import type { ProcessFacts } from './compare-processes.ts';
import type { RestartEnvironment } from './restart-environment.ts';
import { unfinishedRestart } from './restart-incident.ts';
import { RollingRestart } from './rolling-restart.ts';

const obstacle: RestartObstacle = {
  kind: 'data',
  safe: 'no',
  what: 'A log is corrupt.',
  isConfirmable: false,
};
const whole = ['stop 1', 'start 1', 'stop 3', 'start 3', 'stop 2', 'start 2'];
const oldProcess: ProcessFacts = {
  release: '3.8.4',
  java: '17.0.9',
  listeners: [2181, 2281].map((port) => ({ address: '0.0.0.0', port })),
  flags: ['-Xmx4g', '-Djute.maxbuffer=9000000'],
  user: 'zookeeper',
  supervisor: 'zookeeper.service',
};

/** Server 2 is the leader. */
class Servers {
  readonly changes: string[] = [];
  readonly waits: string[] = [];
  readonly #folder = writeEvidence({});
  obstaclesOf: (id: number | null) => readonly RestartObstacle[] = () => [];
  pendingChanges: (id: number | null) => readonly string[] = () => [];
  /** The hosts that the last check was not to contact. */
  skipped: readonly string[] = [];
  isIntact = true;
  ids = [1, 2, 3];
  /** The servers that the operator stops and starts. */
  byHand: readonly unknown[] = [];
  /** This function is called after each change. */
  onChange: (change: string) => unknown = () => undefined;
  /** How a server differs after its restart from what the check has predicted. */
  newProcess: ProcessFacts = {};
  /** Overrides what the check finds on a server. */
  sketchOf: (id: number) => Sketch = () => ({});
  /** The number of calls that succeed before one fails. */
  callsLeft = Number.POSITIVE_INFINITY;

  readonly #started = new Map<number | null, ProcessFacts>();

  #count = (change: string) => this.changes.filter((it) => it === change).length;

  readonly check: RestartEnvironment['check'] = async (skipped) => {
    this.skipped = skipped;
    const members = sketchMembers(
      this.ids.map((id) =>
        this.#count(`stop ${id}`) > this.#count(`start ${id}`)
          ? { zxid: 5, isIntact: this.isIntact, ...this.sketchOf(id) }
          : { zxid: 5, state: 'serving', isLeader: id === 2, ...this.sketchOf(id) },
      ),
    );
    const servers = members.map(({ id, site: { name } }) => {
      const obstacles = this.obstaclesOf(id);
      return {
        name,
        id,
        mode: null,
        safe: obstacles[0]?.safe ?? ('yes' as const),
        obstacles,
        pendingChanges: this.pendingChanges(id),
      };
    });
    return ok({
      check: { checkedAtMs: 0, isSafe: servers.every(({ safe }) => safe === 'yes'), servers, risks: [] },
      context: sampleSituation(members) as PlanContext,
      rejections: [],
      processes: new Map(
        members.map(({ id, site }) => {
          const starts = this.#count(`start ${id}`);
          const next = { ...oldProcess, release: '3.9.4' };
          if (starts === 0) return [site.name, { identity: '0', running: oldProcess, next }];
          const running = this.#started.get(id) ?? next;
          return [site.name, { identity: String(starts), running, next: { ...running, release: '3.9.4' } }];
        }),
      ),
    });
  };

  restart(overrides: Partial<RestartEnvironment> = {}) {
    const ignore = () => undefined;
    const { signal = new AbortController().signal } = overrides;
    return new RollingRestart({
      incident: unfinishedRestart(this.#folder, ['ssh://zk-1.test']),
      signal,
      interruption: new DeferredInterruption(signal),
      selection: {},
      isReachable: async ({ id }) =>
        this.#count(`start ${id}`) === 0 || this.newProcess.isReachable !== false,
      probeAccess: async () => ok([]),
      sampleSockets: async () => [],
      refresh: async () => {
        const checked = await this.check([]);
        return checked.ok ? checked.value.context.members : [];
      },
      stopUnloaded: async ({ id }) => {
        this.changes.push(`stop ${id}`);
        return [];
      },
      isDryRun: false,
      check: this.check,
      checkStarts: async () => [],
      show: ignore,
      report: ignore,
      warn: ignore,
      accept: async () => false,
      approve: async () => true,
      testCommit: async () => (this.callsLeft-- === 0 ? 'No answer.' : null),
      run: async (actions, _, control) => {
        if (control.signal.aborted) return { outcome: 'interrupted', texts: [] };
        if (this.callsLeft-- === 0) return { outcome: 'failed', failure: 'No answer.' };
        this.changes.push(
          ...actions.flatMap(({ kind, member }) => (kind === 'wait' ? [] : `${kind} ${member?.id}`)),
        );
        this.waits.push(
          actions.flatMap(({ kind, member }) => (kind === 'wait' ? `${member?.id}` : [])).join(''),
        );
        for (const action of actions) {
          if (action.kind === 'start')
            this.#started.set(action.member?.id ?? null, {
              ...oldProcess,
              release: '3.9.4',
              ...this.newProcess,
            });
          control.onDone?.(action, { isByHand: this.byHand.includes(action.member?.id) });
          this.onChange(`${action.kind} ${action.member?.id}`);
        }
        return control.signal.aborted ? { outcome: 'interrupted', texts: [] } : { outcome: 'done' };
      },
      ...overrides,
    }).run();
  }
}

it('restarts the leader last, and begins again after a finished restart', async () => {
  const servers = new Servers();
  expect([(await servers.restart()).outcome, (await servers.restart()).outcome]).toEqual([
    'verified',
    'verified',
  ]);
  expect(servers.changes).toEqual([...whole, ...whole]);
});

it.each([
  ['blocked', { checkStarts: async () => ['Java is missing.'] }],
  ['failed', { check: async () => fail(apiFailure('operationFailed', 'No connection.')) }],
  ['planned', { isDryRun: true }],
  ['declined', { approve: async () => false }],
  ['interrupted', { signal: AbortSignal.abort() }],
])('stops nothing in a run that is %s', async (outcome, overrides) => {
  const servers = new Servers();
  expect([(await servers.restart(overrides)).outcome, servers.changes]).toEqual([outcome, []]);
});

it.each([0, 2])(
  'ends if the last server is unsafe after %i changes, whatever is confirmed',
  async (count) => {
    const servers = new Servers();
    servers.obstaclesOf = (id) =>
      id === 2 && servers.changes.length >= count ? [{ ...obstacle, isConfirmable: true }, obstacle] : [];
    expect((await servers.restart({ accept: async () => true })).outcome).toBe('blocked');
    expect(servers.changes).toEqual(whole.slice(0, count));
  },
);

it('shows the check before the approval, and again only if a server becomes unsafe', async () => {
  const servers = new Servers();
  const [show, approve] = [vi.fn(), vi.fn(async () => true)];
  servers.obstaclesOf = () => (servers.changes.length >= 4 ? [obstacle] : []);
  await servers.restart({ show, approve });
  expect(show).toHaveBeenCalledBefore(approve);
  expect(show.mock.calls.map(([{ isSafe }]) => isSafe)).toEqual([true, false]);
});

it('needs a confirmation of exactly the shown obstacles and changes', async () => {
  const servers = new Servers();
  servers.obstaclesOf = (id) => (id === 2 ? [{ ...obstacle, isConfirmable: true }] : []);
  const { confirm } = await servers.restart();
  const confirmed = { accept: async (id: string) => id === confirm };
  servers.pendingChanges = () => ['tickTime'];
  expect([(await servers.restart(confirmed)).outcome, servers.changes]).toEqual(['blocked', []]);
  servers.pendingChanges = () => [];
  expect((await servers.restart(confirmed)).outcome).toBe('verified');
});

it('does not apply a setting that was edited after the approval', async () => {
  const servers = new Servers();
  servers.pendingChanges = () => (servers.changes.length > 0 ? ['initLimit', 'tickTime'] : ['initLimit']);
  expect([(await servers.restart()).outcome, servers.changes]).toEqual(['blocked', whole.slice(0, 2)]);
});

// A commit test, and then for each server its stop, its start, two waits and a commit test.
it.each([...Array(16).keys()])(
  'ends at a failure after %i calls, and a second run restarts only the rest',
  async (calls) => {
    const servers = new Servers();
    servers.callsLeft = calls;
    expect((await servers.restart()).outcome).toBe('failed');
    expect([(await servers.restart()).outcome, servers.changes]).toEqual(['verified', whole]);
  },
);

it('names the server that it has left stopped, and does not start it on damaged files', async () => {
  const servers = new Servers();
  [servers.callsLeft, servers.isIntact] = [2, false];
  expect(String((await servers.restart()).texts)).toContain('zk-1 may be stopped');
  expect([(await servers.restart()).outcome, servers.changes]).toEqual(['blocked', ['stop 1']]);
});

it('fails if the commands leave the old process running', async () => {
  const { outcome, texts } = await new Servers().restart({ run: async () => ({ outcome: 'done' }) });
  expect([outcome, String(texts[0])]).toEqual(['failed', expect.stringContaining('old process')]);
});

it.each<[string, (id: number) => Sketch, Partial<RestartEnvironment>]>([
  ['blocked', (id) => (id === 1 ? { zxid: 7 } : {}), {}],
  ['blocked', (id) => (id === 1 ? {} : { zxid: 7, state: 'running', isLeader: false }), {}],
  ['declined', () => ({}), { approve: async () => false }],
])(
  'is %s instead of starting a server that it has left stopped (%#)',
  async (outcome, sketchOf, overrides) => {
    const servers = new Servers();
    servers.callsLeft = 2;
    await servers.restart();
    servers.sketchOf = sketchOf;
    expect([(await servers.restart(overrides)).outcome, servers.changes]).toEqual([outcome, ['stop 1']]);
  },
);

it.each([
  { logged: 2 ** 32 + 9, changes: ['stop 1'] },
  { logged: 5, changes: ['stop 1', 'start 1'] },
])(
  'without a leader, starts the stopped server only if its files reach its logged zxid $logged',
  async (row) => {
    const servers = new Servers();
    servers.callsLeft = 2;
    await servers.restart();
    const sign = {
      kind: 'log',
      zxid: row.logged,
      atMs: 1,
      source: 'zk.log',
      isResynchronized: false,
    } as const;
    servers.sketchOf = (id) => (id === 1 ? { reached: [sign] } : { state: 'running', isLeader: false });
    await servers.restart();
    expect(servers.changes.slice(0, 2)).toEqual(row.changes);
  },
);

it('ends if a restarted server stops serving, and restarts only that one in the next run', async () => {
  const servers = new Servers();
  servers.sketchOf = (id) => (id === 1 && servers.changes.length > 0 ? { state: 'running' } : {});
  servers.callsLeft = 20;
  expect([(await servers.restart()).outcome, (await servers.restart()).outcome]).toEqual([
    'failed',
    'failed',
  ]);
  expect(stopsIn(servers)).toBe('11');
});

it('checks again after a slow answer', async () => {
  vi.useFakeTimers({ toFake: ['performance'] });
  onTestFinished(() => void vi.useRealTimers());
  const servers = new Servers();
  const approve = async () => {
    vi.advanceTimersByTime(60_000);
    servers.obstaclesOf = () => [obstacle];
    return true;
  };
  expect([(await servers.restart({ approve })).outcome, servers.changes]).toEqual(['blocked', []]);
});

it('restarts a server again that was edited after an interrupted run', async () => {
  const servers = new Servers();
  servers.callsLeft = 6;
  await servers.restart();
  servers.pendingChanges = (id) => (id === 1 ? ['tickTime'] : []);
  await servers.restart();
  expect(servers.changes).toEqual([...whole.slice(0, 2), ...whole]);
});

it('waits for the restarted server, and then for the others', async () => {
  const servers = new Servers();
  await servers.restart();
  expect(servers.waits.filter(Boolean)).toEqual([...'123312213']);
});

it('stops no further server after an interruption during a check', async () => {
  const [servers, interruption] = [new Servers(), new AbortController()];
  servers.obstaclesOf = () => {
    if (servers.changes.length > 0) interruption.abort();
    return [];
  };
  const { outcome } = await servers.restart({ signal: interruption.signal });
  expect([outcome, servers.changes]).toEqual(['interrupted', whole.slice(0, 2)]);
});

it.each(['script', 'kubernetes'] as const)(
  'with %s, starts the server that is stopped at an interruption',
  async (supervisor) => {
    const servers = new Servers();
    const interruption = new AbortController();
    servers.sketchOf = (id) => ({ site: { ...sampleMember(id).site, supervisor } });
    servers.onChange = (change) => change === 'stop 3' && interruption.abort();
    const { outcome, texts } = await servers.restart({ signal: interruption.signal });
    expect([outcome, servers.changes]).toEqual(['interrupted', whole.slice(0, 4)]);
    expect(String(texts)).not.toContain('may be stopped');
    expect([(await servers.restart()).outcome, servers.changes]).toEqual(['verified', whole]);
  },
);

it('stops nothing after an interruption during the commit test', async () => {
  const servers = new Servers();
  const interruption = new AbortController();
  const testCommit = async () => {
    interruption.abort();
    return null;
  };
  await servers.restart({ signal: interruption.signal, testCommit });
  expect(servers.changes).toEqual([]);
});

it('tests before each stop that the server can be started', async () => {
  const servers = new Servers();
  const checkStarts = async () => (servers.changes.length > 0 ? ['The unit is masked.'] : []);
  expect([(await servers.restart({ checkStarts })).outcome, servers.changes]).toEqual([
    'blocked',
    whole.slice(0, 2),
  ]);
});

it('shows the release and Java before and after, and fails if the check predicted others', async () => {
  const servers = new Servers();
  servers.newProcess = { release: '3.8.4' };
  const { outcome, texts } = await servers.restart();
  expect([outcome, servers.changes]).toEqual(['failed', whole.slice(0, 2)]);
  expect(String(texts)).toContain('zk-1 runs ZooKeeper 3.8.4, but the check predicted 3.9.4');
  servers.newProcess = {};
  expect(String((await servers.restart()).texts)).toContain('ZooKeeper 3.8.4 → 3.9.4, Java 17.0.9.');
  expect(servers.changes).toEqual([...whole.slice(0, 2), ...whole]);
});

it.each<[RegExp, ProcessFacts]>([
  [
    /no longer listens on 0.0.0.0:2181/,
    { listeners: [2181, 2281].map((port) => ({ address: '127.0.0.1', port })) },
  ],
  [/no longer listens on 0.0.0.0:2281/, { listeners: [{ address: '0.0.0.0', port: 2181 }] }],
  [/can no longer reach/, { isReachable: false }],
  [/runs as root/, { user: 'root' }],
  [/not run under zookeeper.service/, { supervisor: undefined }],
  [/without the flag `-Djute.maxbuffer`/, { flags: ['-Xmx4g'] }],
  [/heap of/, { flags: ['-Xmx1000m', '-Djute.maxbuffer=9000000'] }],
  [/admit clients/, { flags: ['-Xmx4g', '-Djute.maxbuffer=9000000', '-Dzookeeper.skipACL=yes'] }],
  [/Java 11/, { java: '11.0.2' }],
])('takes the loss %s to no second server, until it is undone', async (reason, newProcess) => {
  const servers = new Servers();
  servers.newProcess = newProcess;
  for (const selection of [{}, {}, { onlyPending: true }]) {
    const { outcome, texts } = await servers.restart({ selection });
    expect([outcome, String(texts)]).toEqual(['failed', expect.stringMatching(reason)]);
    // The check of a real host predicts the Java that the next start will have, so only the first run is surprised.
    if (newProcess.java) break;
  }
  expect(stopsIn(servers)).toMatch(/^1+$/);
  servers.newProcess = {};
  if (!newProcess.java) expect((await servers.restart()).outcome).toBe('verified');
});

it('asks only other servers whether they reach a restarted one', async () => {
  const asked = new Set<string>();
  const isReachable: RestartEnvironment['isReachable'] = async ({ id }, peers) => {
    asked.add(`${id} from ${peers.map((it) => it.id)}`);
    return true;
  };
  await new Servers().restart({ isReachable });
  expect([...asked].sort()).toEqual(['1 from 2,3', '2 from 1,3', '3 from 1,2']);
});

it('only warns of a further flag', async () => {
  const [servers, warn] = [new Servers(), vi.fn()];
  servers.newProcess = { flags: ['-Xmx8g', '-Djute.maxbuffer=9000000'] };
  expect([(await servers.restart({ warn })).outcome, servers.changes]).toEqual(['verified', whole]);
  expect(String(warn.mock.calls[0])).toContain('further JVM flags: -Xmx8g');
});

it('accepts only the losses that the previous run has shown', async () => {
  const servers = new Servers();
  const accepting = { selection: { acceptsLosses: true } };
  servers.newProcess = { user: 'root' };
  expect((await servers.restart(accepting)).hasLosses).toBe(true);
  servers.newProcess = { user: 'root', isReachable: false };
  expect([(await servers.restart(accepting)).outcome, stopsIn(servers)]).toEqual(['failed', '11']);
  servers.newProcess = { user: 'root' };
  expect([(await servers.restart(accepting)).outcome, stopsIn(servers)]).toEqual(['verified', '11132']);
});

it('keeps its journal in a private folder', { tags: ['posix'] }, () => {
  expect(statSync(unfinishedRestart(writeEvidence({}), ['ssh://zk-1.test']).folder).mode & 0o777).toBe(0o700);
});

it('names the dependent units in its plan', async () => {
  const servers = new Servers();
  servers.sketchOf = (id) => ({
    site: { ...sampleMember(id).site, supervisor: 'systemd', dependentUnits: ['kafka.service'] },
  });
  expect(String((await servers.restart({ isDryRun: true })).texts)).toMatch(/On zk-2.*kafka\.service/);
});

const stopsIn = ({ changes }: Servers) => changes.flatMap((it) => /stop (\d)/.exec(it)?.[1] ?? []).join('');

it.each<[RestartSelection, string, string]>([
  [{ only: ['2', 'zk-3'] }, 'verified', '32'],
  [{ onlyPending: true }, 'verified', '12'],
  [{ only: ['1', '3'], onlyPending: true }, 'verified', '1'],
  [{ only: ['3'], onlyPending: true }, 'verified', ''],
  [{ without: [1] }, 'verified', '32'],
  [{ only: ['1'], without: [1] }, 'blocked', ''],
  [{ only: ['1', 'zk-9'] }, 'blocked', ''],
  [{ without: [9] }, 'blocked', ''],
])('with the selection %j, is %s after restarting "%s"', async (selection, outcome, stops) => {
  const servers = new Servers();
  servers.pendingChanges = (id) => (id === 3 || servers.changes.includes(`start ${id}`) ? [] : ['tickTime']);
  expect([(await servers.restart({ selection })).outcome, stopsIn(servers)]).toEqual([outcome, stops]);
});

it.each<RestartSelection>([{ only: ['1'] }, { without: [3] }])(
  'with %j, still checks every serving voter',
  async (selection) => {
    const servers = new Servers();
    servers.obstaclesOf = (id) => (id === 3 ? [obstacle] : []);
    const { outcome, without } = await servers.restart({ selection });
    expect([outcome, without, servers.changes]).toEqual(['blocked', undefined, []]);
  },
);

it.each<RestartSelection>([{ only: ['1'] }, { onlyPending: true }])(
  'keeps its progress after a dry run with %j',
  async (selection) => {
    const servers = new Servers();
    servers.callsLeft = 6;
    await servers.restart();
    await servers.restart({ selection, isDryRun: true });
    await servers.restart();
    expect(servers.changes).toEqual(whole);
  },
);

it('does not count a restart that belongs to another choice of servers', async () => {
  const servers = new Servers();
  servers.callsLeft = 6;
  await servers.restart();
  await servers.restart({ selection: { only: ['1'] } });
  expect(stopsIn(servers)).toBe('11');
});

it.each<Sketch>([{ state: 'stopped' }, { state: 'unknown' }, { state: 'running' }, { role: 'observer' }])(
  'offers to continue without a server that is %j, unless the others need it',
  async (sketch) => {
    const servers = new Servers();
    servers.ids = [1, 2, 3, 4, 5];
    servers.sketchOf = (id) => (id === 4 ? sketch : {});
    servers.obstaclesOf = () => [obstacle];
    const selection = { without: [4] };
    expect(String((await servers.restart()).texts)).not.toContain('--without');
    expect((await servers.restart({ selection })).outcome).toBe('blocked');
    servers.obstaclesOf = (id) => (id === 4 ? [obstacle] : []);
    expect([String((await servers.restart()).texts), servers.changes]).toEqual([
      expect.stringContaining('`--without 4`'),
      [],
    ]);
    expect([(await servers.restart({ selection })).outcome, stopsIn(servers)]).toEqual(['verified', '1352']);
    expect(servers.waits.join()).not.toContain('4');
    expect(servers.skipped).toEqual(sketch.state === 'unknown' ? ['zk-4'] : []);
  },
);

it('stops no server whose access it cannot record', async () => {
  const servers = new Servers();
  const probeAccess = async () => fail(apiFailure('operationFailed', 'Connection refused.'));
  expect([(await servers.restart({ probeAccess })).outcome, servers.changes]).toEqual(['failed', []]);
});

it('begins its ending with a server that was left out and does not serve', async () => {
  const servers = new Servers();
  servers.ids = [1, 2, 3, 4, 5];
  servers.sketchOf = (id) => (id === 4 ? { state: 'stopped' } : {});
  const { texts } = await servers.restart({ selection: { without: [4] } });
  expect(String(texts[0]).match(/zk-\d/g)).toEqual(['zk-4']);
});

it('stops no second server after the first has locked clients out, until that is accepted', async () => {
  const servers = new Servers();
  const probeAccess: RestartEnvironment['probeAccess'] = async ({ id }) =>
    ok(servers.changes.includes(`start ${id}`) ? [] : [{ port: '2181', isSaved: false, stage: 'read' }]);
  for (const _ of ['first', 'repeated'])
    expect(String((await servers.restart({ probeAccess })).texts)).toMatch(
      /port 2181 of zk-1.*no longer read/,
    );
  expect(servers.changes).not.toContain('stop 3');
  expect((await servers.restart({ probeAccess, selection: { acceptsLosses: true } })).outcome).toBe(
    'verified',
  );
});

it.each([
  [0, []],
  [2, ['stop 1', 'start 1', 'stop 1']],
])('opens no session once a server has not loaded its files, after %i changes', async (count, changes) => {
  const servers = new Servers();
  const shortfall = { served: { zxid: 0, znodes: 5 }, stored: { zxid: 5, znodes: 9 } };
  servers.sketchOf = (id) => (id === 1 && servers.changes.length >= count ? { files: { shortfall } } : {});
  const testCommit = async () =>
    servers.changes.length < count ? null : expect.fail('A session was opened.');
  expect((await servers.restart({ testCommit })).outcome).not.toBe('verified');
  expect(servers.changes).toEqual(changes);
});

/** One client is connected to server 1. After that has been restarted, the client can only try it. */
const lockedOutClient =
  (servers: Servers): RestartEnvironment['sampleSockets'] =>
  async ({ id }) => {
    const life = servers.changes.includes('start 1') ? 'brief' : 'lasting';
    const port = life === 'brief' ? randomInt(2 ** 40) : 1;
    return id === 1 ? [{ kind: 'plain', address: '10.0.0.9', port, localAddress: '10.0.0.1', life }] : [];
  };

it('stops no further server if a client cannot stay, and names the change to undo', async () => {
  const servers = new Servers();
  servers.pendingChanges = (id) => (servers.changes.includes(`start ${id}`) ? [] : ['A user is removed.']);
  const sampleSockets = lockedOutClient(servers);
  const { outcome, texts, report } = await servers.restart({ sampleSockets });
  expect([outcome, servers.changes]).toEqual(['failed', whole.slice(0, 2)]);
  expect(texts.join(' ')).toMatch(
    /^Clients on 10.0.0.9 .* cannot stay.*undo the following on zk-1. A user is removed/,
  );
  expect(String(report?.state)).toMatch(/^Clients are locked out of zk-1\./);
  expect(report?.servers.map(({ result }) => String(result))).toEqual([
    'FAILED',
    'not restarted',
    'not restarted',
  ]);

  expect([(await servers.restart({ sampleSockets })).outcome, servers.changes]).toEqual([
    'blocked',
    whole.slice(0, 2),
  ]);
  const accepted = await servers.restart({ sampleSockets, selection: { acceptsLosses: true } });
  expect([accepted.outcome, servers.changes]).toEqual(['verified', [...whole.slice(0, 2), ...whole]]);
});

it('says after a failed start on how many servers the service is up', async () => {
  const servers = new Servers();
  servers.callsLeft = 2;
  const { report } = await servers.restart();
  expect([String(report?.state), ...(report?.servers ?? []).map(({ role }) => String(role))]).toEqual([
    'The service is up on 2 of 3 servers, and tolerates no further failure.',
    'stopped',
    'leader',
    'follower',
  ]);
});

const unknownChange: RestartObstacle = {
  kind: 'configuration',
  safe: 'unknown',
  what: 'A store has changed.',
  isConfirmable: true,
};
const ownSession = [{ port: '2181', isSaved: false, stage: 'request' } as const];

/** Every server has a change whose effect is unknown. `clientsOn` gives the servers that have a connected client. */
function withUnknownChange(clientsOn: (servers: Servers) => readonly number[] | null) {
  const servers = new Servers();
  servers.obstaclesOf = (id) => (servers.changes.includes(`start ${id}`) ? [] : [unknownChange]);
  const sampleSockets: RestartEnvironment['sampleSockets'] = async ({ id }) =>
    clientsOn(servers)?.flatMap((it) =>
      it === id
        ? ({
            kind: 'plain',
            address: '10.0.0.9',
            port: 1,
            localAddress: '10.0.0.1',
            life: 'lasting',
          } as const)
        : [],
    ) ?? null;
  return { servers, environment: { sampleSockets, accept: async () => true } };
}

it.each<[string, readonly number[] | null, Partial<RestartEnvironment>, string]>([
  ['all clients have moved to it', [2], {}, '13'],
  ['the connections cannot be observed', null, {}, '13'],
  ['a client stays on a restarted server', [1, 2], {}, '132'],
  ['a restarted server serves Muster', [2], { probeAccess: async () => ok(ownSession) }, '132'],
  ['the port has no clients', [], {}, '132'],
])('decides on the last server after an unknown change if %s', async (_, clients, overrides, stops) => {
  const { servers, environment } = withUnknownChange(() => clients);
  await servers.restart({ ...environment, ...overrides });
  expect(stopsIn(servers)).toBe(stops);
});

it('does not count on a server that has another unknown change than the last one', async () => {
  const { servers, environment } = withUnknownChange(() => [3]);
  const other = { ...unknownChange, what: 'A script has changed.' };
  servers.obstaclesOf = (id) => (id === 3 ? [unknownChange, other] : [other]);
  servers.pendingChanges = () => ['A file has changed.'];
  const { outcome } = await servers.restart({ ...environment, selection: { only: ['3'] } });
  expect([outcome, servers.changes]).toEqual(['blocked', []]);
});

it('guards the last server if a doubt outlasts each restart', async () => {
  const { servers, environment } = withUnknownChange(() => [2]);
  servers.obstaclesOf = () => [unknownChange];
  for (const only of [['1'], ['3'], ['2']]) await servers.restart({ ...environment, selection: { only } });
  expect(stopsIn(servers)).toBe('13');
});

it('guards the last server after a change that is certain, such as the loss of a security flag', async () => {
  const { servers, environment } = withUnknownChange(() => [2]);
  const lostFlag = { ...unknownChange, kind: 'configuration', safe: 'no' } as const;
  servers.obstaclesOf = (id) => (servers.changes.includes(`start ${id}`) ? [] : [lostFlag]);
  await servers.restart(environment);
  expect(stopsIn(servers)).toBe('13');
});

it.each([
  ['has a client', true, false, ''],
  ['has no client', false, false, '2'],
  ['is still open on a peer', true, true, '2'],
])('decides on the last server with a removed port that %s', async (_, hasClient, isOnPeer, stops) => {
  const servers = new Servers();
  servers.obstaclesOf = (id) => (id === 2 ? [{ ...unknownChange, endingPort: 2281 }] : []);
  const listeners = isOnPeer ? [{ address: '0.0.0.0', port: 2281 }] : [];
  servers.sketchOf = (id) => ({ site: { ...sampleMember(id).site, listeners } });
  const client = { kind: 'secure', address: '10.0.0.9', port: 1, localAddress: '', life: 'lasting' } as const;
  await servers.restart({
    selection: { only: ['2'] },
    accept: async () => true,
    sampleSockets: async ({ site }) => (hasClient && site.secureClient?.port === '2281' ? [client] : []),
  });
  expect(stopsIn(servers)).toBe(stops);
});

it('keeps the only server with a pending change that the others can reach', async () => {
  const servers = new Servers();
  servers.pendingChanges = (id) => (id === 2 ? ['A file has changed.'] : []);
  const { undoOn } = await servers.restart({
    selection: { onlyPending: true },
    isReachable: async ({ id }) => id === 2,
  });
  expect([undoOn, servers.changes]).toEqual([['zk-1', 'zk-3'], []]);
});

it('does not claim the restart of a server that the operator has stopped and started', async () => {
  const servers = new Servers();
  servers.byHand = [3];
  expect(String((await servers.restart()).report?.changes)).toBe(
    'Muster restarted zk-1, zk-2. The operator changed zk-3 by hand.',
  );
});

it('continues an incident in which an earlier version has saved its doubts', async () => {
  const { servers, environment } = withUnknownChange(() => [2]);
  const { folder, state } = unfinishedRestart(writeEvidence({}), ['ssh://zk-1.test']);
  const restart = {
    done: ['zk-1'],
    current: null,
    inDoubt: ['zk-1', 'zk-2', 'zk-3'],
    untested: ['untested plain'],
  };
  writeFileSync(join(folder, 'incident.json'), JSON.stringify({ ...state, restart }));
  servers.changes.push('stop 1', 'start 1');
  const incident = unfinishedRestart(dirname(folder), ['ssh://zk-1.test']);
  const { outcome } = await servers.restart({ ...environment, incident });
  expect([incident.folder, outcome, stopsIn(servers)]).toEqual([folder, 'blocked', '13']);
});

it.each([
  [[], 'verified', '132'],
  [[{ ...unknownChange, settings: ['*'], isTriedByRestart: true }], 'failed', '1'],
  [[{ ...unknownChange, settings: ['*'] }], 'verified', '132'],
])('with the doubts %j, is %s if a port no longer needs a login', async (doubts, outcome, stops) => {
  const servers = new Servers();
  servers.obstaclesOf = (id) => (servers.changes.includes(`start ${id}`) ? [] : doubts);
  const closed = [{ port: '2181', isSaved: false, stage: 'connection' } as const];
  const probeAccess: RestartEnvironment['probeAccess'] = async ({ id }) =>
    ok(servers.changes.includes(`start ${id}`) ? [...closed, ...ownSession] : closed);
  const ending = await servers.restart({ probeAccess, accept: async () => true });
  expect([ending.outcome, stopsIn(servers)]).toEqual([outcome, stops]);
});

it('names every server with the change on which its own probe fails', async () => {
  const servers = new Servers();
  servers.pendingChanges = (id) => (servers.changes.includes(`start ${id}`) ? [] : ['A file has changed.']);
  const probeAccess: RestartEnvironment['probeAccess'] = async ({ id }) =>
    ok(id !== 2 && servers.changes.includes('start 3') ? [] : ownSession);
  const { report, undoOn } = await servers.restart({ probeAccess });
  expect([String(report?.state), undoOn]).toEqual([
    expect.stringContaining('locked out of zk-1, zk-3.'),
    ['zk-1', 'zk-3'],
  ]);
});

it('names the first server that gets the unknown change in its confirmation', async () => {
  const { servers, environment } = withUnknownChange(() => []);
  servers.obstaclesOf = (id) => (id === 1 ? [] : [unknownChange]);
  const { texts } = await servers.restart({ ...environment, accept: async () => false });
  expect(String(texts)).toContain('tries this on zk-3 first');
});

it('needs no decision for an unknown that cannot cost the clients their access', async () => {
  const { servers, environment } = withUnknownChange(() => [2]);
  servers.obstaclesOf = () => [{ ...unknownChange, isTriedByRestart: true, keepsAccess: true }];
  const { outcome } = await servers.restart({ ...environment, accept: async () => false });
  expect([outcome, stopsIn(servers)]).toEqual(['verified', '132']);
});

it('does not take a slow rejection for a client that stays', async () => {
  const { servers, environment } = withUnknownChange(() => [1, 2]);
  let port = 0;
  const sampleSockets: RestartEnvironment['sampleSockets'] = async (member, seconds) => {
    const sockets = await environment.sampleSockets(member, seconds);
    port += 1;
    return member.id === 1 ? (sockets?.map((it) => ({ ...it, port })) ?? null) : sockets;
  };
  await servers.restart({ ...environment, sampleSockets });
  expect(stopsIn(servers)).toBe('13');
});

it('continues with the same confirmation once the port is tested, or once that is waived', async () => {
  for (const next of [{ probeAccess: async () => ok(ownSession) }, { selection: { acceptsLosses: true } }]) {
    const { servers, environment } = withUnknownChange(() => [2]);
    const asked = await servers.restart({ ...environment, accept: async () => false });
    expect(String(asked.texts)).toMatch(/tries this on zk-1 first.*lock clients out/);
    const confirmed = { ...environment, accept: async (id: string) => id === asked.confirm };
    const { texts } = await servers.restart(confirmed);
    expect(String(texts[0])).toMatch(/not stopped zk-2.*port 2181.*zk-1, zk-3/);
    expect([(await servers.restart(confirmed)).outcome, stopsIn(servers)]).toEqual(['blocked', '13']);
    expect([(await servers.restart({ ...confirmed, ...next })).outcome, stopsIn(servers)]).toEqual([
      'verified',
      '132',
    ]);
  }
});

it('lets clients come and go if nothing is in doubt and its own session works', async () => {
  const servers = new Servers();
  const environment = { sampleSockets: lockedOutClient(servers), probeAccess: async () => ok(ownSession) };
  expect([(await servers.restart(environment)).outcome, servers.changes]).toEqual(['verified', whole]);
});

it('offers a recovery instead of itself once the service is down', async () => {
  const servers = new Servers();
  servers.sketchOf = () => (servers.changes.length > 0 ? { state: 'running', isLeader: false } : {});
  servers.pendingChanges = () => ['A list is shorter.'];
  for (const _ of ['first', 'repeated']) expect((await servers.restart()).needsRecovery).toBe(true);
  expect(stopsIn(servers)).toBe('1');
});

it('fails while a change is still pending after the restart, until that is accepted', async () => {
  const servers = new Servers();
  servers.pendingChanges = (id) => (id === 3 ? ['The unit needs a reload.'] : []);
  const { outcome, texts } = await servers.restart();
  expect([outcome, String(texts[0])]).toEqual([
    'failed',
    'The following is still without effect on zk-3. The unit needs a reload.',
  ]);
  const accepted = await servers.restart({ selection: { acceptsLosses: true } });
  expect([accepted.outcome, servers.changes]).toEqual(['verified', whole]);
});

it.each([
  [['initLimit'], 'failed'],
  [['tickTime'], 'verified'],
])(
  'after an edit of %j, is %s each time if the process lacks the value of initLimit',
  async (editedSettings, outcome) => {
    const servers = new Servers();
    const ineffective = [{ key: 'initLimit', text: 'A line.' }];
    const check: RestartEnvironment['check'] = async (unreachable) => {
      const checked = await servers.check(unreachable);
      assert(checked.ok);
      const processes = [...checked.value.processes].map(
        ([name, own]) => [name, { ...own, next: { ...own.next, editedSettings }, ineffective }] as const,
      );
      return ok({ ...checked.value, processes: new Map(processes) });
    };
    for (const _ of ['first', 'repeated']) expect((await servers.restart({ check })).outcome).toBe(outcome);
  },
);
