// @module-tag slow-file
import { mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { ok } from '#base/result.ts';
import { temporaryFolder } from '#control/supervisor/testing/temporary-folder.ts';
import { sampleDiagnosis } from '#features/production/outage/diagnosis/report/testing/sample-diagnosis.ts';
import { examineCollections } from '#features/production/outage/diagnosis/worker/diagnose.ts';
import type { Examination } from '../diagnosis/analysis/analyze.ts';
import { type Obstacles, obstaclesOfKind } from '../diagnosis/next-start/obstacle.ts';
import { act } from '../repair-plan/actions.ts';
import type { ChosenRepair } from '../repair-plan/choose-repair.ts';
import { chooseRepair } from '../repair-plan/choose-repair.ts';
import { phasesOf } from '../repair-plan/phases.ts';
import {
  type Sketch,
  sampleFault,
  sampleMember,
  sampleSituation,
  sketchMembers,
} from '../repair-plan/testing/sample-situation.ts';
import { SimulatedHosts } from '../runner/testing/simulated-hosts.ts';
import { skipDelays } from '../runner/testing/simulated-run.ts';
import { DeferredInterruption } from './deferred-interruption.ts';
import { decisionsOf } from './examination.ts';
import { Incident } from './incident-folder.ts';
import type { RecoveryEnvironment, RecoveryOperator } from './recovery-environment.ts';
import { RecoveryRun } from './recovery-run.ts';

const follower = { zxid: 9, state: 'serving' } as const;
const quorum = [{ ...follower, isLeader: true }, follower];
const oneDamaged = [...quorum, { zxid: 9, isIntact: false, files: { paths: ['/evidence/zk-3'] } }];

function open(parent: string, sources = ['ssh://zk-1'], isNew = false): Incident {
  const opened = Incident.open(parent, sources, isNew);
  if (!opened.ok) throw new Error(String(opened.error.what));
  return opened.value;
}

/** Hosts that record their changes, and are healthy once all have been started. A call that matches `refused` refuses. */
function outage(sketches: readonly Sketch[], refused?: RegExp) {
  const incident = open(temporaryFolder());
  const compared: (readonly string[] | undefined)[] = [];
  const servers = new SimulatedHosts(sketchMembers(sketches));
  const { hosts, changes } = servers;
  servers.intercept = (call) =>
    refused?.test(call) ? { exitCode: 3, output: 'Refused: It has changed.' } : undefined;
  const examine: RecoveryEnvironment['examine'] = async (folder, { confirm = [], verify, stalled = [] }) => {
    compared.push(verify);
    const current = sketches.map((it, index): Sketch => {
      const isStalled = stalled.includes(`zk-${index + 1}`);
      if (!servers.running.has(index + 1)) return { ...it, state: 'stopped' };
      return {
        ...(changes.includes(`start${index + 1}`) ? { ...follower, isLeader: index === 0 } : it),
        isStalled,
      };
    });
    const isRepaired = current.every(
      (it) => it.state === 'serving' && it.isIntact !== false && !it.isStalled,
    );
    const situation = sampleSituation(sketchMembers(current), {
      confirmed: confirm,
    });
    const context = {
      ...situation,
      folder,
      evidenceId: '',
      dataPaths: ['/evidence/zk-3'],
      verify: [],
      hasServed: true,
      anySite: sampleMember(1).site,
    };
    return ok({
      diagnosis: sampleDiagnosis(),
      context,
      ensemble: { servers: [] },
      repair: isRepaired ? null : await chooseRepair(context),
    } as Omit<Examination, 'ensemble'> as Examination);
  };
  async function run(answers: Partial<RecoveryOperator> = {}, rest: Partial<RecoveryEnvironment> = {}) {
    const [ignore, no] = [() => undefined, async () => false];
    const operator = {
      isAutomatic: true,
      show: ignore,
      report: ignore,
      approve: async () => true,
      acceptLoss: async () => null,
      request: no,
      ...answers,
    };
    const { signal = new AbortController().signal } = rest;
    const { outcome, texts } = await new RecoveryRun({
      incident,
      hosts,
      operator,
      examine,
      connection: undefined,
      signal,
      interruption: new DeferredInterruption(signal),
      isDryRun: false,
      choices: {},
      collect: async () => [],
      testCommit: async () => ({ kind: 'committed' }),
      probeAccess: async () => ok([]),
      readServedList: async () => ok([]),
      judgeStarts: async () => [],
      examineCollections,
      runMuster: () => Promise.reject(new Error('These repairs need no local command')),
      ...rest,
    }).run();
    return { summary: [outcome, ...changes].join(' '), text: texts.join(' ') };
  }
  /** Changes each examination. */
  const examining = (
    change: (examined: Examination) => Partial<Examination>,
  ): Partial<RecoveryEnvironment> => ({
    async examine(...input) {
      const examined = await examine(...input);
      return examined.ok ? ok({ ...examined.value, ...change(examined.value) }) : examined;
    },
  });
  const planning = (changes: Partial<ChosenRepair>) =>
    examining(({ repair }) => ({ repair: repair && { ...repair, ...changes } }));
  return { run, incident, hosts, compared, servers, examining, planning };
}

it('repairs, verifies against the earlier evidence and closes the incident', async () => {
  const { run, incident, compared } = outage(oneDamaged);
  expect((await run()).summary).toBe('verified stop3 mv3 start3');
  expect([compared, incident.state.isClosed]).toEqual([[[], [expect.stringMatching(/zk-3$/)]], true]);
  expect(readFileSync(join(incident.folder, 'journal.jsonl'), 'utf8')).toMatch(
    /"plan".*"decision".*"step".*"verified"/s,
  );
});

it.each([
  [[], 'Muster changed zk-3.'],
  [['repair'], 'Muster changed zk-3. The operator changed zk-3 by hand.'],
  [['stop', 'repair', 'start', 'rejoin'], 'The operator changed zk-3 by hand.'],
])('says who has changed a server if the phases %j were done by hand', async (ticked, changes) => {
  const { run, incident, servers } = outage(oneDamaged);
  const approve: RecoveryOperator['approve'] = async ({ name }) => {
    if (!(ticked as string[]).includes(name)) return true;
    if (name === 'start' || name === 'rejoin') {
      servers.running.add(3);
      servers.changes.push('start3');
    }
    return 'ticked';
  };
  expect((await run({ approve })).summary).toMatch(/^verified/);
  expect(String(incident.progress.value.ending?.report?.changes)).toBe(changes);
});

it('makes no plan after every connection was lost, and continues later', async () => {
  const { run, hosts } = outage(oneDamaged);
  const collect: RecoveryEnvironment['collect'] = async ({ folder }) => {
    for (const { name } of hosts) {
      mkdirSync(join(folder, name), { recursive: true });
      writeFileSync(join(folder, name, 'result.txt'), 'failed=yes\n');
    }
    return [];
  };
  expect(await run({}, { collect })).toEqual({
    summary: 'blocked',
    text: expect.stringContaining('Restore access'),
  });
  expect((await run()).summary).toBe('verified stop3 mv3 start3');
});

it('runs no phase that is not approved, and none in a dry run', async () => {
  expect((await outage(oneDamaged).run({ approve: async ({ name }) => name === 'stop' })).summary).toBe(
    'declined stop3',
  );
  expect((await outage(oneDamaged).run({}, { isDryRun: true })).summary).toBe('planned');
});

it('does not run a phase that a person has done, but checks its result', async () => {
  const approve: RecoveryOperator['approve'] = async ({ name }) => name !== 'stop' || 'ticked';
  expect((await outage(oneDamaged).run({ approve })).summary).toBe('verified mv3 start3');
  expect((await outage(oneDamaged, /probe3/).run({ approve })).summary).toBe('failed');
});

it('accepts a loss only with its id', async () => {
  const { run } = outage([{ zxid: 0 }, { zxid: 0 }, { zxid: 9 }]);
  const { summary, text } = await run({}, { choices: { confirm: ['another'] } });
  expect(summary).toBe('blocked');
  expect((await run({}, { choices: { confirm: [/--confirm (\w+)/.exec(text)?.[1] ?? ''] } })).summary).toBe(
    'verified start3 start1 start2',
  );
});

it('does not end the service by itself if a decision must follow', async () => {
  const { run } = outage([...quorum, { zxid: 9, isLeader: true }]);
  expect(await run()).toEqual({ summary: 'blocked', text: expect.stringContaining('--confirm') });
});

it('changes nothing if a server was not named, or cannot be handled', async () => {
  const { run, hosts } = outage(oneDamaged);
  expect(await run({}, { hosts: hosts.slice(0, 2) })).toEqual({
    summary: 'blocked',
    text: expect.stringContaining('zk-3'),
  });
  expect(await run({}, { hosts: hosts.map((host) => ({ ...host, refusal: 'No volume.' })) })).toEqual({
    summary: 'blocked',
    text: 'These servers remain stopped: zk-3. No volume.',
  });
});

it('plans again if the quorum is not as expected, and then gives the reason', async () => {
  const { summary, text } = await outage(oneDamaged, /probe1/).run();
  expect([summary, text]).toEqual(['failed stop3 stop3', expect.stringContaining('It has changed.')]);
});

it('does not start a server again that has exited, while the causes are the same', async () => {
  const { run, servers } = outage([...quorum, { zxid: 9 }]);
  servers.intercept = (call) => {
    if (call !== 'start3') return undefined;
    servers.changes.push(call);
    return { exitCode: 0, output: '' };
  };
  skipDelays();
  expect(await run()).toEqual({
    summary: 'failed start3',
    text: expect.stringMatching(/remain stopped.*evidence has not changed/),
  });
});

it('asks for space before it changes anything, if the first start needs it', async () => {
  const full = { zxid: 9, isDiskFull: true, hasNoSpace: true };
  expect(await outage([{ zxid: 9 }, full, full]).run()).toEqual({
    summary: 'waiting',
    text: expect.stringMatching(/Enlarge the data volume of zk-2.*zk-3/),
  });
  const running = { ...full, state: 'running' } as const;
  const approve = async () => false;
  expect((await outage([{ zxid: 9 }, running, running]).run({ approve })).summary).toBe('declined');
  expect((await outage([{ zxid: 9 }, { zxid: 9 }, full]).run()).summary).toMatch(/^verified .*start1 start2/);
});

it('waits for a person, and continues in the next run', async () => {
  const fault = sampleFault({
    affects: 'server',
    advice: [{ text: 'Raise the heap.', command: null, runOn: 'server' }],
  });
  const { run } = outage([...quorum, { zxid: 9, faults: [fault] }]);
  expect(await run()).toEqual({
    summary: 'waiting',
    text: expect.stringContaining('On zk-3: Raise the heap.'),
  });
  const show = vi.fn();
  expect((await run({ show })).summary).toBe('verified start3');
  expect(show).toHaveBeenCalledWith(expect.objectContaining({ isCauseCorrected: true }));
});

it.each([
  [undefined, 'interrupted stop3 start3', /^(?!.*remain stopped)/],
  [/start3/, 'interrupted stop3', /remain stopped: .*3/],
])('starts a server again that it has stopped only for a restart (%s)', async (refused, summary, text) => {
  const interruption = new AbortController();
  const { run, servers, examining } = outage([...quorum, follower], refused);
  const approve: RecoveryOperator['approve'] = async () => {
    if (servers.changes.includes('stop3')) interruption.abort();
    return !interruption.signal.aborted;
  };
  const restarting = examining(({ context }) => {
    const actions = (['stop', 'start', 'wait'] as const).flatMap((kind) =>
      act(kind, context.members.slice(2)),
    );
    return {
      repair: {
        kind: 'repair',
        decision: 'restart',
        reasons: [],
        confirm: null,
        givenUp: [],
        actions,
      } as unknown as ChosenRepair,
    };
  });
  expect(await run({ approve }, { ...restarting, signal: interruption.signal })).toEqual({
    summary,
    text: expect.stringMatching(text),
  });
});

it('starts no step after an interruption', async () => {
  const interruption = new AbortController();
  const approve: RecoveryOperator['approve'] = async ({ name }) => {
    if (name === 'repair') interruption.abort();
    return true;
  };
  expect((await outage(oneDamaged).run({ approve }, { signal: interruption.signal })).summary).toBe(
    'interrupted stop3',
  );
});

it.each(['script', 'docker', 'kubernetes'] as const)(
  'with %s, is not verified after any operation has failed, and then finishes',
  async (supervisor) => {
    skipDelays();
    const sketches = [
      ...quorum,
      { ...follower, isIntact: false, isCopied: false, site: { ...sampleMember(3).site, supervisor } },
    ];
    const whole = outage(sketches);
    expect((await whole.run()).summary).toBe('verified stop3 copy3 mv3 start3');
    const { calls, changes } = whole.servers;
    // If only the last wait fails, the next collection rightly verifies the repair.
    for (const failing of new Set(calls.slice(0, calls.indexOf('start3') + 1))) {
      const { run, servers, incident } = outage(sketches);
      servers.intercept = (call) => (call === failing ? { exitCode: 255, output: '' } : undefined);
      const earlier = changes.filter((it) => calls.indexOf(it) < calls.indexOf(failing));
      expect([...new Set((await run()).summary.split(' ')), incident.state.isClosed], failing).toEqual([
        'failed',
        ...earlier,
        false,
      ]);
      servers.intercept = () => undefined;
      expect((await run()).summary, failing).toMatch(/^verified .*copy3 mv3 start3$/);
    }
  },
);

it.each([
  ['stop', 'declined', /stopped.*zk-3/],
  ['repair', 'declined stop3', /stopped.*zk-3/],
  ['start', 'declined stop3 mv3', /stopped.*zk-3.*zk-3/],
])(
  'lists what stays stopped or empty after a "no" to %s, and then finishes',
  async (phase, summary, text) => {
    const { run } = outage(oneDamaged);
    expect(await run({ approve: async ({ name }) => name !== phase })).toEqual({
      summary,
      text: expect.stringMatching(text),
    });
    expect(await run()).toEqual({
      summary: expect.stringMatching(/^verified/),
      text: expect.not.stringContaining('zk-3'),
    });
  },
);

it('names the next steps if the servers need no repair, and only then', async () => {
  expect(await outage([...quorum, follower]).run()).toEqual({
    summary: 'verified',
    text: expect.stringMatching(
      /was committed\. Every server would start again\. If clients still have a problem/,
    ),
  });
  expect((await outage(oneDamaged).run()).text).not.toContain('If clients still');
});

describe.each([
  ['without a repair', [...quorum, follower]],
  ['after a repair', oneDamaged],
])('%s', (_, sketches) => {
  const { unsafe, unknown } = obstaclesOfKind('configuration');
  const starting = (obstacles: Obstacles) => ({
    judgeStarts: async () => ['zk-1', 'zk-2'].map((name) => ({ name, obstacles })),
  });

  it('is not verified while a server would not start again', async () => {
    const { run, incident } = outage(sketches);
    const { summary, text } = await run({}, starting(unsafe('Write its myid.')));
    expect(text).toMatch(/^In service, but not safe to restart\. On zk-1, zk-2: Write its myid\./);
    expect([summary.split(' ')[0], text.includes('Verified'), incident.state.isClosed]).toEqual([
      'waiting',
      false,
      false,
    ]);
    expect((await run()).summary).toMatch(/^verified/);
  });

  it('names a start that cannot be judged', async () => {
    const { summary, text } = await outage(sketches).run({}, starting(unknown('No access.')));
    expect(summary).toMatch(/^verified/);
    expect(text).toMatch(/could not judge the next start of zk-1, zk-2\. No access\./);
    expect(text).not.toContain('would start again');
  });
});

it('stops if a completed repair leads to the same decision, also in the next command', async () => {
  const { run, examining } = outage([...quorum, { ...follower, isIntact: false }]);
  const members = sketchMembers([...quorum, { ...follower, isIntact: false }]);
  const repair = await chooseRepair(sampleSituation(members));
  const unchanged = examining(({ context }) => ({ context: { ...context, members }, repair }));
  const stopped = {
    summary: 'failed stop3 mv3 start3',
    text: expect.stringContaining('the same decision again'),
  };
  expect([await run({}, unchanged), await run({}, unchanged)]).toEqual([stopped, stopped]);
});

it('starts a server again in the next command, because that stops nothing', async () => {
  const { run, servers } = outage([...quorum, { zxid: 9 }]);
  const notSafe = {
    judgeStarts: async () => [{ name: 'zk-1', obstacles: obstaclesOfKind('host').unsafe('Full.') }],
  };
  expect((await run({}, notSafe)).summary).toBe('waiting start3');
  servers.running.delete(3);
  expect((await run()).summary).toBe('verified start3 start3');
});

it('shows each edited setting with both values, and names a temporary one in the result', async () => {
  const edit = { name: 'snapshot.trust.empty', before: undefined, after: 'true', isTemporary: true } as const;
  const advice = [{ text: 'Trust it.', command: 'edit', user: 'root', runOn: 'server', edit }] as const;
  const faults = [sampleFault({ affects: 'server', advice })];
  const { run } = outage([...quorum, { zxid: 9, faults, myid: 'wrong', storedId: 7 }]);
  const shown: unknown[] = [];
  const { text } = await run({ show: ({ summary }) => shown.push(...summary) });
  expect(shown.join(' ')).toMatch(
    /`snapshot.trust.empty` changes from no value to `true`.*`myid` changes from `7` to `3`/,
  );
  expect(text).toMatch(/^Verified.*added `snapshot.trust.empty=true` on zk-3\. Remove it/);
});

it('records the members with which a repair begins, for the verification', async () => {
  const { run, incident, examining } = outage(oneDamaged);
  const serverList = { id: 'list-a', roles: '1, 2, 3', lines: [] };
  await run(
    {},
    examining(({ context }) => ({ context: { ...context, serverList } })),
  );
  expect(decisionsOf(incident, {}).approvedRoles).toBe('1, 2, 3');
});

it('is not verified while a server fails the verification, or while advice remains', async () => {
  const { run, incident, examining, planning } = outage(oneDamaged);
  const text = expect.stringMatching(/Not verified.*Then repeat this command\.$/s);
  expect(
    await run(
      {},
      examining(() => ({ repair: null })),
    ),
  ).toEqual({ summary: 'blocked', text });
  expect(await run({}, planning({ kind: 'advice', actions: [] }))).toEqual({ summary: 'waiting', text });
  expect(incident.state.isClosed).toBe(false);
});

it('changes nothing with a blocked plan or an input of another ensemble', async () => {
  const { run, examining, planning } = outage(oneDamaged);
  expect((await run({}, planning({ kind: 'blocked' }))).summary).toBe('blocked');
  expect(
    (
      await run(
        {},
        examining(({ context }) => ({ context: { ...context, foreign: ['zk-9'] } })),
      )
    ).summary,
  ).toBe('blocked');
});

it('restarts only the leader if no server commits, and names a server that it could not test', async () => {
  const { run, servers } = outage([...quorum, follower]);
  const testCommit: RecoveryEnvironment['testCommit'] = async ({ name }) =>
    servers.changes.length === 0
      ? { kind: 'stalled' }
      : name === 'zk-2'
        ? { kind: 'untested', reason: 'No login.' }
        : { kind: 'committed' };
  expect(await run({}, { testCommit })).toEqual({
    summary: 'verified stop1 start1',
    text: expect.stringMatching(/zk-2.*No login/),
  });
});

it.each([
  ['first', false, ['first']],
  ['second', false, ['second']],
  ['yes', false, []],
  [null, false, []],
  ['first', true, []],
])(
  'records the answer %s only if it is the id of a choice (dry run: %s)',
  async (typed, isDryRun, confirmed) => {
    const { run, incident, planning } = outage(oneDamaged);
    const choices = ['first', 'second'].map((id) => ({ kind: 'discard', id, text: id }) as const);
    const acceptLoss = vi.fn().mockResolvedValueOnce(typed).mockResolvedValue(null);
    const { summary } = await run({ acceptLoss }, { ...planning({ confirm: 'first', choices }), isDryRun });
    expect([summary, incident.state.confirmed]).toEqual(['blocked', confirmed]);
  },
);

it('does not restart a server again that has not joined after its start', async () => {
  const { run, servers, examining } = outage([...quorum, { zxid: 9 }]);
  servers.intercept = (call) => (call === 'probe3' ? { exitCode: 0, output: '' } : undefined);
  const members = sketchMembers([...quorum, { zxid: 9, state: 'running' }]);
  const repair = await chooseRepair(sampleSituation(members));
  expect(
    (
      await run(
        {},
        examining(({ context }) => ({ context: { ...context, members }, repair })),
      )
    ).summary,
  ).toBe('failed stop3 start3');
});

it.each([
  [{ zxid: 9 }, {}, ['start3']],
  [{ zxid: 9 }, { verify: ['/backup'] }, ['', 'start3']],
  [{ zxid: 9, isIntact: false }, {}, ['', 'stop3,mv3,start3']],
])('acts on a partial collection only for a plain start (%j %j)', async (third, choices, expected) => {
  const { run, servers } = outage([...quorum, third]);
  const collected: string[] = [];
  const collect = async () => {
    collected.push(String(servers.changes));
    return [];
  };
  await run({}, { collect, choices, collectForStart: async () => true });
  expect(collected).toEqual(expected);
});

it.each<[string, Sketch, Partial<ChosenRepair>]>([
  ['restarts a running server', { zxid: 9, state: 'running' }, {}],
  ['is blocked', { zxid: 9 }, { kind: 'blocked' }],
])('collects from all servers before a plan that %s', async (_, third, changes) => {
  const { run, planning } = outage([...quorum, third]);
  const collect = vi.fn(async () => []);
  await run(
    { approve: async () => false },
    { ...planning(changes), collect, collectForStart: async () => true },
  );
  expect(collect).toHaveBeenCalledOnce();
});

it('makes no plan from an interrupted collection', async () => {
  const interruption = new AbortController();
  const { run, compared } = outage(oneDamaged);
  const collect = async () => {
    interruption.abort();
    return [];
  };
  expect([(await run({}, { collect, signal: interruption.signal })).summary, compared]).toEqual([
    'interrupted',
    [],
  ]);
});

it('gives up if every collection leads to another plan', async () => {
  const { run, examining, compared } = outage(oneDamaged, /probe1/);
  const changing = examining(({ repair }) => ({
    repair: { ...repair, decision: String(Math.min(compared.length, 20)) } as ChosenRepair,
  }));
  expect((await run({}, changing)).text).toContain('not repaired after 12 plans');
});

it('saves which server it has stopped', async () => {
  const { run, incident } = outage([...quorum, { ...follower, isIntact: false }]);
  await run({ approve: async ({ name }) => name === 'stop' });
  expect(incident.progress.value.servers.map(({ lastState }) => lastState)).toEqual([
    'serving',
    'serving',
    'stopped',
  ]);
});

it('restarts a follower that does not commit', async () => {
  const { run, servers } = outage([...quorum, follower]);
  const testCommit: RecoveryEnvironment['testCommit'] = async ({ name }) => ({
    kind: name === 'zk-3' && servers.changes.length === 0 ? 'stalled' : 'committed',
  });
  expect((await run({}, { testCommit })).summary).toBe('verified stop3 start3');
});

it.each([
  [{ omitted: [sampleMember(4)] }, /Verified.*except for the following.*zk-4/],
  [
    { earlier: { copies: [], discrepancies: [] }, givenUp: [{ from: 5, to: 6 }] },
    /^Verified.*except for the following.*0x5-0x6/,
  ],
])('names in its verdict what was given up (%#)', async (changes, verdict) => {
  const { run, examining } = outage([...quorum, follower]);
  const { text } = await run(
    {},
    examining(({ context }) => ({ context: { ...context, ...changes } })),
  );
  expect(text).toMatch(verdict);
});

it('stays open if the data is intact, but a person must correct something', async () => {
  const fault = sampleFault({ advice: [{ text: 'Free disk space.', command: null, runOn: 'server' }] });
  const { run, examining } = outage([...quorum, follower]);
  const repair: ChosenRepair = {
    decision: 'adviceInQuorum',
    confirmed: [],
    kind: 'advice',
    reasons: [],
    givenUp: [],
    confirm: null,
    actions: [{ kind: 'advice', fault, member: undefined }],
  };
  expect(
    await run(
      {},
      examining(() => ({ repair })),
    ),
  ).toEqual({
    summary: 'waiting',
    text: expect.stringContaining('Free disk space.'),
  });
});

it('continues after the id of a loss has been typed', async () => {
  const { run } = outage([{ zxid: 0 }, { zxid: 0 }, { zxid: 9 }]);
  expect((await run({ acceptLoss: async (id) => id })).summary).toBe('verified start3 start1 start2');
});

it('begins no repair of which only some steps need a server that was not named', async () => {
  const { run, hosts } = outage([{ zxid: 9 }, { zxid: 9 }, { zxid: 9 }]);
  for (const unnamed of hosts)
    expect((await run({}, { hosts: hosts.filter((it) => it !== unnamed) })).summary).toBe('blocked');
});

it('applies a choice of history only once, because its letter then means another history', async () => {
  const { run, incident, examining } = outage(oneDamaged);
  await run(
    {},
    examining(({ context }) => ({ context: { ...context, survivor: 'B' } })),
  );
  expect(incident.state.appliedSurvivor).toBe('B');
});

it('keeps the evidence after a loss that needs no step', async () => {
  const { run, incident, planning } = outage(oneDamaged);
  await run({}, planning({ actions: [] }));
  expect(incident.earlierPaths).toEqual([]);
  await run({}, planning({ actions: [], loss: { id: 'loss', texts: [], ranges: [] } }));
  expect(incident.earlierPaths).toEqual([expect.stringMatching(/zk-3$/)]);
});

it('groups the steps into phases in their order', () => {
  expect(
    phasesOf(['saveTree', 'check', 'stop', 'clear', 'start', 'wait', 'stop', 'start', 'collect']).join(' '),
  ).toBe('save stop stop repair start start rejoin rejoin verify');
});

describe('an incident', () => {
  it('is continued with any of its sources, until it is closed or replaced', () => {
    const parent = temporaryFolder();
    const first = open(parent);
    first.release();
    const second = open(parent, ['ssh://zk-2', 'ssh://zk-1']);
    second.release();
    const third = open(parent, ['ssh://zk-1'], true);
    third.update({ isClosed: true });
    expect(
      [second, third, open(parent)].map(({ folder }) => [first.folder, third.folder].indexOf(folder)),
    ).toEqual([0, 1, -1]);
  });

  it('of version 0.3.0 opens as a recovery, with all its decisions', () => {
    const stored = {
      earlier: { '5f0c1d2e3a4b': 'evidence-1/zk-3' },
      confirmed: ['stopped-3fa1c2'],
      givenUp: [{ from: 4_294_967_301, to: 4_294_967_302 }],
      sources: ['ssh://zk-1'],
      hosts: ['ssh://zk-1'],
      isClosed: false,
      choices: { survivor: 'A' },
      planned: null,
    };
    const folder = temporaryFolder();
    writeFileSync(join(folder, 'incident.json'), JSON.stringify({ version: 1, ...stored }));
    const opened = Incident.read(folder);
    expect(opened.ok && opened.value.state).toMatchObject({ ...stored, restart: null });
  });

  it('refuses a second run on its servers', () => {
    const parent = temporaryFolder();
    expect(open(parent).lockServers(['a', 'b']).ok).toBe(true);
    expect(() => open(parent)).toThrow('Another recovery');
    expect(open(parent, ['ssh://alias']).lockServers(['b']).ok).toBe(false);
  });

  it('is private, and is not replaced if its state is unreadable', { tags: ['posix'] }, () => {
    const parent = join(temporaryFolder(), 'incidents');
    const { folder } = open(parent);
    expect([parent, folder].map((path) => statSync(path).mode & 0o777)).toEqual([0o700, 0o700]);
    writeFileSync(join(folder, 'incident.json'), '{');
    expect(() => open(parent)).toThrow('Cannot read the incident');
  });
});

it('keeps a confirmed loss while it asks about a server list', async () => {
  const { run, incident, planning } = outage(oneDamaged);
  const { text } = await run({}, planning({ confirm: 'list-a', confirmed: ['loss'] }));
  expect([text, incident.state.confirmed]).toEqual([expect.stringContaining('this server list'), ['loss']]);
});

it.each([
  ['requests', oneDamaged, /^verified /],
  ['peers', oneDamaged, /^waiting /],
  ['requests', [...quorum, follower], /^waiting$/],
] as const)(
  'names a remaining fault of the %s, which ends only a completed repair',
  async (affects, sketches, summary) => {
    const { run, examining } = outage(sketches);
    const faults = [
      sampleFault({ affects, advice: [{ text: 'Raise the limit.', command: null, runOn: 'server' }] }),
    ];
    const advice = {
      kind: 'advice',
      decision: 'onlyAdvice',
      reasons: [],
      actions: [],
      confirm: null,
      givenUp: [],
      confirmed: [],
    } as const;
    const withFault = examining(({ repair, context }) =>
      repair ? {} : { repair: advice, context: { ...context, faults } },
    );
    expect(await run({}, withFault)).toEqual({
      summary: expect.stringMatching(summary),
      text: expect.stringContaining('Raise the limit.'),
    });
  },
);

describe('a server that has not loaded its files', () => {
  const fail = () => expect.fail('A session was opened.');
  const noSession = { testCommit: fail, probeAccess: fail };

  it('is left running if Muster finds it so, and nothing is changed', async () => {
    const shortfall = { served: { zxid: 0, znodes: 5 }, stored: { zxid: 9, znodes: 12 } };
    expect(
      await outage([{ ...quorum[0], files: { shortfall } }, ...oneDamaged.slice(1)]).run({}, noSession),
    ).toEqual({
      summary: 'failed',
      text: expect.stringMatching(
        /5 znodes at zxid 0x0.*12 znodes at zxid 0x9.*safe in \S*zk-3.*Stop zk-1.*zk-2 /,
      ),
    });
  });

  it('is stopped again with its new quorum, before the third server starts', async () => {
    const { run, servers } = outage([1, 2, 3].map(() => ({ zxid: 9, files: { znodes: 12 } })));
    servers.responses.set(2, 'Zxid: 0x9\nMode: leader\nNode count: 5\n');
    expect((await run({}, noSession)).summary).toBe('failed start1 start2 stop1 stop2');
  });
});

it('needs consent for the next stop after a restarted server has locked clients out', async () => {
  const damaged = { ...follower, isIntact: false };
  const { run, servers } = outage([...quorum, follower, damaged, damaged]);
  const probeAccess: RecoveryEnvironment['probeAccess'] = async ({ id }) =>
    ok(servers.changes.includes(`start${id}`) ? [] : [{ port: '2281', isSaved: false, stage: 'tls12' }]);
  const { summary, text } = await run({}, { probeAccess });
  expect([summary, (await run({}, { probeAccess })).summary]).toEqual(
    Array(2).fill('blocked stop4 mv4 start4'),
  );
  const choices = { confirm: [/--confirm (\w+)/.exec(text)?.[1] ?? ''] };
  expect((await run({}, { probeAccess, choices })).summary).toMatch(/^verified .* start5$/);
});

it('resynchronizes a server once, although the next plan differs', async () => {
  const sketches = [...quorum, { ...follower, isIntact: false }];
  const { run, examining, compared } = outage(sketches);
  const members = sketchMembers(sketches);
  const repair = await chooseRepair(sampleSituation(members));
  const changing = examining(({ context }) => ({
    context: { ...context, members },
    repair: { ...repair, kind: 'evidence', decision: String(compared.length) } as ChosenRepair,
  }));
  expect(await run({}, changing)).toEqual({
    summary: 'failed stop3 mv3 start3',
    text: expect.stringContaining('the log of zk-3'),
  });
});

describe('an edit that only a person can make', () => {
  const correctedList = { lines: ['server.1=a'], dynamicFile: '/conf/zoo.cfg.dynamic' };
  const editing = (site = sampleMember(2).site) => {
    const [own, other] = [sampleMember(2, { correctedList, site }), sampleMember(3, { correctedList })];
    return { later: act('writeServerList', site.supervisor === 'docker' ? [own] : [own, other]) };
  };

  it('comes with its path before the first stop, however often the command is repeated', async () => {
    const { run, planning } = outage(oneDamaged);
    for (const _ of [1, 2]) {
      const { summary, text } = await run({}, planning(editing()));
      expect(summary).toBe('waiting');
      expect(text).toMatch(/On zk-2: .*`\/conf\/zoo.cfg.dynamic`.*On zk-3: .*`\/conf\/zoo.cfg.dynamic`/);
    }
    expect((await run()).summary).toBe('verified stop3 mv3 start3');
  });

  it('is announced before a serving container is stopped', async () => {
    const { run, planning } = outage([...quorum, { ...follower, isIntact: false }]);
    const plan = planning(editing({ ...sampleMember(2).site, supervisor: 'docker' }));
    expect(await run({}, plan)).toEqual({
      summary: 'waiting',
      text: expect.stringMatching(/Prepare them now.*On zk-2: /),
    });
    expect((await run({}, plan)).summary).toMatch(/^verified stop3/);
  });
});

it('names the transactions that were left out, even if the run then fails', async () => {
  const proposals = { from: 10, to: 11, transactions: 2, writes: ['create /a'], endId: 'end-a', serverId: 3 };
  const branch = {
    ...proposals,
    doubt: null,
    isContinuation: false,
    isInOldFiles: false,
    lacksChanges: true,
  };
  const files = { paths: ['/evidence/zk-3'], branches: [branch] };
  const { run } = outage([...quorum, { zxid: 9, isIntact: false, files }], /start3/);
  const { summary, text } = await run();
  expect(summary).toMatch(/^failed stop3 mv3/);
  expect(text).toMatch(
    /2 transactions of zk-3 are left out \(0xa-0xb: create \/a\).*saved in \/evidence\/zk-3/,
  );
});
