import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { EngineName } from '#api/engine/engines.ts';
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import type { EnsembleEvent } from '#api/history/ensemble-event.ts';
import { emptyChange, emptyView } from '#app/testing/idle-ensemble.ts';
import { withProperty } from '#base/properties.ts';
import { fail, ok } from '#base/result.ts';
import { writeServerFile } from '#control/drivers/zookeeper/server-directory.ts';
import {
  follows,
  leads,
  paused,
  type SampleMember,
  sampleMembers,
  stopped,
} from '#control/supervisor/testing/sample-ensemble.ts';
import { NextStepService } from './next-step-service.ts';
import { patienceMs } from './rules.ts';
import { serverFolder } from './testing/server-folder.ts';

const readable = { kind: 'readable', last: { term: 2, index: 9 }, state: {}, fenced: null };
const intact = { kind: 'server', lastZxid: '9', snapshots: [], damage: [] };
const absent = { kind: 'absent' };
const notServing: SampleMember = { report: { serving: false } };

beforeEach(() => vi.useFakeTimers({ toFake: ['performance'] }));
afterEach(() => vi.useRealTimers());

/** A service for three members. Tests modify `state` to simulate failures. */
function sampleService(engine: EngineName = 'raft', { hidesFaults = false } = {}) {
  const { ensembleStore, directory, configuration } = serverFolder();
  const usable: object = engine === 'zookeeper' ? intact : readable;
  const state = {
    members: [follows, follows, leads],
    findings: [] as object[],
    view: {} as Partial<EnsembleView>,
    /** Null makes the inspection fail. */
    directories: [usable, usable, usable] as object[] | null,
    /** What the supervisor knows of the process of member 1. */
    process: {} as object,
    refusals: [] as object[],
    isClosing: false,
    inspections: 0,
  };
  const running = () => state.members.filter(({ process }) => process === undefined).length;
  function view(): EnsembleView {
    const isWhole =
      state.findings.length === 0 && state.members.every((it) => it === follows || it === leads);
    const level = running() < 2 ? 'noQuorum' : isWhole ? 'healthy' : 'degraded';
    const leader = level === 'noQuorum' ? null : 3;
    const members = sampleMembers(state.members.map((it) => ({ ...it, report: { leader, ...it.report } })));
    const health = {
      ...emptyView.health,
      level,
      total: 3,
      reasons: state.findings,
    } as EnsembleView['health'];
    return { ...emptyView, engine, members, leader, health, ...state.view };
  }
  async function scan() {
    state.inspections += 1;
    if (state.directories === null) return fail({ what: 'The job failed.' });
    const members = state.directories.map((it, index) => ({
      member: index + 1,
      membership: 'voter',
      folder: '/absent',
      directory: it,
    }));
    const hasMajority = state.directories.filter((it) => it === usable).length >= 2;
    return ok({ members, majority: hasMajority ? [] : null, recommended: null });
  }
  const processOf = (id: number) => {
    const isDown = state.members[id - 1] === stopped;
    return { isDown, launches: 1, state: { kind: 'stopped' }, report: null, ...(id === 1 && state.process) };
  };
  const tasks: unknown[] = [];
  const faults = { open: [] as object[], injecting: [] as object[] };
  const recovery = { scan, isRunning: false };
  const service = new NextStepService({
    view,
    faults,
    recovery,
    hidesFaults,
    ensembleStore: Object.assign(ensembleStore, { engine }),
    isClosing: () => state.isClosing,
    memberProcesses: { get: processOf, misconfigurationOf: () => null },
    changes: { plan: () => ok({ refusals: state.refusals }) },
    backgroundTasks: { run: (task: () => unknown) => tasks.push(task()) },
  } as unknown as ConstructorParameters<typeof NextStepService>[0]);
  /** Waits for any pending inspection, and returns the applicable steps. */
  async function steps(): Promise<string[]> {
    service.update();
    service.applicable();
    await Promise.all(tasks);
    return service.applicable().map(({ kind, member }) => (member === null ? kind : `${kind} ${member}`));
  }
  const addEvent = (kind: string, member = 1) => service.addEvent({ kind, member } as EnsembleEvent);
  return { state, service, steps, addEvent, faults, recovery, ensembleStore, directory, configuration };
}

function faultOn(member: number, kind: string, entry: object = {}) {
  const record = { request: { fault: { kind } }, members: [member] };
  return { record, peers: null, mended: [], owed: [], ...entry };
}

describe('the next step', () => {
  it('is nothing in a healthy ensemble, whose directories are not read', async () => {
    const { state, service, steps } = sampleService();
    expect(await steps()).toEqual([]);
    expect([service.next(), state.inspections]).toEqual([null, 0]);
  });

  it.each<[string, (sample: ReturnType<typeof sampleService>) => unknown]>([
    ['Muster is closing', ({ state }) => Object.assign(state, { isClosing: true })],
    ['a recovery is running', ({ recovery }) => Object.assign(recovery, { isRunning: true })],
    ['a fault is being injected', ({ faults }) => faults.injecting.push({})],
    ['the ensemble is being created', (it) => Object.assign(it.ensembleStore.record, { state: 'creating' })],
  ])('is to wait while %s', async (_, change) => {
    const sample = sampleService();
    sample.state.members[0] = stopped;
    expect(await sample.steps()).toEqual(['start 1']);
    change(sample);
    expect(await sample.steps()).toEqual(['wait']);
  });

  it('gets beyond the inspection while the log of a leader grows although nobody is served', async () => {
    const { state, service, steps } = sampleService();
    state.view = { settings: { ...emptyView.settings, elections: 'manual' } };
    state.members = [stopped, stopped, { report: { role: 'leader', last: 10 } }];
    expect(await steps()).toContain('start 1');
    state.members[2] = { report: { role: 'leader', last: 11 } };
    expect(service.next()).toMatchObject({ kind: 'start', member: 1 });
  });

  it('names the leader last', async () => {
    const { state, steps } = sampleService();
    state.members = [paused, paused, paused];
    state.view = { leader: 1 };
    expect(await steps()).toEqual(['resume 2', 'resume 3', 'resume 1']);
  });

  it.each([
    ['running', 'voter', 'wait'],
    ['failed', 'joining', 'finishChange 1'],
    ['failed', 'voter', 'start 1'],
    ['abandoned', 'joining', 'start 1'],
    ['done', 'joining', 'start 1'],
  ] as const)(
    'after a change that is %s, for a stopped %s member, is %s',
    async (change, membership, step) => {
      const { state, steps } = sampleService();
      state.members[0] = { ...stopped, membership };
      state.process = { isDown: true };
      state.view = { change: { ...emptyChange, state: change } };
      expect((await steps())[0]).toBe(step);
    },
  );

  it('replaces a member without data only if the leader would accept that', async () => {
    const { state, steps } = sampleService();
    state.members[0] = stopped;
    state.directories = [absent, readable, readable];
    expect(await steps()).toEqual(['replace 1']);
    state.refusals = [{}];
    expect(await steps()).toEqual(['wait']);
  });

  it('resynchronizes a ZooKeeper server only while the others are a working quorum', async () => {
    const { state, steps } = sampleService('zookeeper');
    state.findings = [{ kind: 'memberFenced', member: 1 }];
    expect(await steps()).toEqual(['resynchronize 1']);
    for (const other of [notServing, { membership: 'learner' } as const, { report: { leader: 1 } }]) {
      state.members[1] = other;
      expect(await steps()).not.toContain('resynchronize 1');
    }
  });
});

describe('a member that does not work', () => {
  it('is restarted once it has applied nothing for a while, and replaced after two starts', async () => {
    const { state, steps, addEvent } = sampleService();
    await steps();
    state.members[0] = notServing;
    vi.advanceTimersByTime(patienceMs - 1);
    expect(await steps()).toEqual(['wait', 'wait']);
    vi.advanceTimersByTime(1);
    expect(await steps()).toEqual(['restart 1']);
    addEvent('leaderElected');
    addEvent('memberStarted', 2);
    addEvent('memberStopped');
    addEvent('memberStarted');
    expect((await steps())[0]).toBe('wait');
    vi.advanceTimersByTime(patienceMs);
    expect(await steps()).toEqual(['restart 1']);
    addEvent('memberStarted');
    vi.advanceTimersByTime(patienceMs);
    expect(await steps()).toEqual(['replace 1']);
  });

  it('is left alone while it catches up', async () => {
    const { state, steps } = sampleService();
    await steps();
    vi.advanceTimersByTime(patienceMs);
    state.members[0] = { report: { serving: false, applied: 1_000_000 } };
    expect((await steps())[0]).toBe('wait');
  });

  it('is not replaced for the starts before the ensemble was last healthy', async () => {
    const { state, steps, addEvent } = sampleService();
    addEvent('memberStarted');
    addEvent('memberStarted');
    await steps();
    state.findings = [{ kind: 'memberLagging', member: 1 }];
    vi.advanceTimersByTime(patienceMs);
    expect(await steps()).toEqual(['restart 1']);
  });
});

describe('an injected fault', () => {
  it.each<[string, object, string[]]>([
    ['on a disk', faultOn(1, 'slowDisk'), ['repair 1']],
    ['on a disk that was repaired', faultOn(1, 'slowDisk', { mended: [1] }), []],
    ['on the disk of a removed member', faultOn(4, 'slowDisk'), []],
    ['in a process', faultOn(1, 'starve'), ['restart 1']],
    ['in a process that has exited since', faultOn(1, 'starve', { mended: [1] }), []],
    ['of clients that run', faultOn(1, 'load', { owed: [{ kind: 'endLoad', member: 1 }] }), ['repair 1']],
    ['of clients that have stopped', faultOn(1, 'load'), []],
  ])('%s gives its step', async (_, fault, expected) => {
    const { faults, steps } = sampleService();
    faults.open = [fault];
    expect(await steps()).toEqual(expected);
  });

  it('leaves the znodes of a stopped load until there is a quorum', async () => {
    const { state, faults, steps } = sampleService();
    faults.open = [faultOn(1, 'load', { owed: [{ kind: 'clearLoad', member: 1 }] })];
    expect(await steps()).toEqual(['repair 1']);
    state.members = [stopped, stopped, leads];
    expect(await steps()).toEqual(['start 1', 'start 2']);
  });

  it("is corrected in zoo.cfg, where the operator's own edit stays unless the server has failed", async () => {
    const { state, faults, steps, directory, configuration: before } = sampleService('zookeeper');
    const after = withProperty(before, 'tickTime', '1');
    writeServerFile(directory.configurationFile, after);
    expect(await steps()).toEqual([]);
    state.findings = [{ kind: 'diskSlow', member: 1 }];
    expect(await steps()).not.toContain('correct 1');
    state.findings = [{ kind: 'clientsRefused', member: 1 }];
    expect(await steps()).toEqual(['correct 1']);
    state.findings = [];
    const owed = [{ kind: 'configurationFile', member: 1, file: 'conf/zoo.cfg', before, after }];
    faults.open = [faultOn(1, 'kill', { owed })];
    expect(await steps()).toEqual(['correct 1']);
  });
});

describe('a drill', () => {
  const hidden = { hidesFaults: true };

  it.each<[string, EngineName, object[], string[]]>([
    ['a crash', 'raft', [faultOn(1, 'kill')], ['start 1']],
    ['a faulty process', 'raft', [faultOn(2, 'starve')], ['start 1']],
    ['a faulty disk', 'raft', [faultOn(1, 'kill'), faultOn(2, 'slowDisk')], []],
    ['a wrong setting', 'raft', [faultOn(2, 'kill', { owed: [{ kind: 'correct', member: 2 }] })], []],
    ['a crash', 'zookeeper', [faultOn(1, 'kill')], []],
  ])('with %s on %s gets no step that reveals it', async (_, engine, open, expected) => {
    const { state, faults, steps } = sampleService(engine, hidden);
    state.members[0] = stopped;
    faults.open = open;
    expect(await steps()).toEqual(expected);
  });

  it.each([
    [{}, ['resume 1']],
    [hidden, []],
  ])('with %o names a process that was suspended from outside: %o', async (options, expected) => {
    const { state, steps } = sampleService('raft', options);
    state.process = { isSuspendedExternally: true };
    expect(await steps()).toEqual(expected);
  });

  it.each([
    [{}, ['reset']],
    [hidden, []],
  ])('with %o offers to start again without any data: %o', async (options, expected) => {
    const { state, steps } = sampleService('raft', options);
    state.members = [stopped, stopped, stopped];
    state.directories = [absent, absent, absent];
    expect(await steps()).toEqual(expected);
  });
});

describe('the inspection of the data directories', () => {
  it('runs once at a time, and is kept while members are started on usable directories', async () => {
    const { state, service, steps } = sampleService();
    state.members = [stopped, stopped, leads];
    expect([service.next()?.kind, service.next()?.kind]).toEqual(['inspect', 'inspect']);
    expect(await steps()).toEqual(['start 1', 'start 2']);
    state.members[0] = follows;
    state.process = { launches: 2 };
    expect([await steps(), state.inspections]).toEqual([['start 2'], 1]);
  });

  it.each<[string, (sample: ReturnType<typeof sampleService>) => unknown]>([
    ['its files were deleted', ({ directory }) => rmSync(directory.path, { recursive: true })],
    ['it has started and exited', ({ state }) => Object.assign(state, { process: { launches: 2 } })],
  ])('is repeated before a member is started, if %s', async (_, change) => {
    const sample = sampleService();
    sample.state.members[0] = stopped;
    expect(await sample.steps()).toEqual(['start 1']);
    change(sample);
    sample.state.directories = [absent, readable, readable];
    expect(sample.service.next()?.kind).toBe('inspect');
    expect(await sample.steps()).toEqual(['replace 1']);
  });

  it('is repeated if a member has restarted without some of its entries', async () => {
    const { state, steps } = sampleService();
    state.members[1] = stopped;
    await steps();
    state.process = { launches: 2 };
    state.members[0] = { report: { repairing: true } };
    await steps();
    expect(state.inspections).toBe(2);
  });

  it('is repeated if a running member reports a problem of its directory', async () => {
    const { state, steps } = sampleService();
    state.members[1] = stopped;
    await steps();
    state.findings = [{ kind: 'memberFenced', member: 1 }];
    await steps();
    expect(state.inspections).toBe(2);
  });

  it.each([
    ['cannot', [absent, absent, absent], 2],
    ['can', [readable, readable, readable], 1],
  ])('follows the backups if the directories %s form a quorum', async (_, directories, inspections) => {
    const { state, steps, ensembleStore } = sampleService();
    Object.assign(state, { members: [stopped, stopped, stopped], directories });
    await steps();
    await steps();
    writeServerFile(join(ensembleStore.path, 'backups/2026-01-01T000000.000Z-1.gz'), '');
    await steps();
    expect(state.inspections).toBe(inspections);
  });

  it('names its obstacle if it fails, and is repeated five seconds later', async () => {
    const { state, steps } = sampleService();
    state.members[0] = stopped;
    state.directories = null;
    expect(await steps()).toEqual(['obstacle']);
    state.directories = [readable, readable, readable];
    vi.advanceTimersByTime(4_999);
    expect(await steps()).toEqual(['obstacle']);
    vi.advanceTimersByTime(1);
    expect(await steps()).toEqual(['start 1']);
  });
});
