// @module-tag slow-file
import { readdirSync } from 'node:fs';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { operationsOf } from '../repair-plan/operations.ts';
import { sampleFault } from '../repair-plan/testing/sample-situation.ts';
import type { Operator, RunnerEnvironment } from './environment.ts';
import { groupPhases } from './group-phases.ts';
import { runPhases } from './run-phases.ts';
import { StepRunner } from './step-runner.ts';
import { serving, simulatedRun, sketchPlan, skipDelays, stopped } from './testing/simulated-run.ts';

beforeEach(skipDelays);

const all = [serving, serving, serving];
const resynchronize = 'export stop3 copy3 clear3 start3 wait3 import1';
const ticking = (phase: string): Partial<Operator> => ({
  approve: async ({ name }) => name !== phase || 'ticked',
});

it.each([
  [
    'script',
    [
      'stop3 files zk: zkpids check_log_not_deleted',
      'mv3 files zk: zkpids check_myid check_data_files',
      'start3 files zk: zkpids check_myid check_data_files',
    ],
  ],
  [
    'docker',
    [
      'check3 server : check_log_not_deleted',
      'mv3 files : check_myid check_data_files',
      'check3 files : check_myid check_data_files',
    ],
  ],
] as const)('runs each check in its place with %s', async (supervisor, expected) => {
  const { servers, run } = simulatedRun(
    'stop3 clear3 start3',
    [serving, serving, { zxid: 9, state: 'running' }],
    { supervisor, user: 'zk' },
  );
  servers.intercept = (call) =>
    call === 'probe3' && servers.changes.length === 0 ? { exitCode: 0, output: '' } : undefined;
  await run();
  const checked = servers.scripts.flatMap(({ call, place, user = '', script }) => {
    const names = /checks\(\) \{.*?\n {2}\}/s.exec(script)?.[0].match(/zkpids|docker|check_\w+/g);
    return names ? `${call} ${place} ${user}: ${[...new Set(names)].join(' ')}` : [];
  });
  expect(checked).toEqual(expected);
});

it.each([
  ['cannot be run', 1, 0],
  ['cannot print its command', 2, 1],
])('stops no server whose start script %s', async (_, failingCheck, approvals) => {
  const expected = { flags: [], user: undefined, supervisor: undefined };
  const start = { failed: {}, freeBytes: undefined, process: undefined, expected };
  const { servers, run } = simulatedRun('stop3 start3', all, { start });
  const approve = vi.fn(async () => true);
  servers.intercept = () =>
    servers.calls.length === failingCheck ? { exitCode: 1, output: 'No Java.' } : undefined;
  expect(await run({ approve })).toMatch(/^waiting.*No Java/);
  expect([servers.changes, approve.mock.calls.length]).toEqual([[], approvals]);
});

it('does not change the files of a container that runs', async () => {
  const { servers, run } = simulatedRun('clear3', undefined, { supervisor: 'docker' });
  servers.running.add(3);
  expect([await run(), servers.changes]).toEqual([
    expect.stringContaining('failed: the server is stopped'),
    [],
  ]);
});

it('does not stop a server that the quorum needs, or whose peer was not named', async () => {
  const { servers, run } = simulatedRun('stop3', all);
  expect(await run({}, { hosts: servers.hosts.slice(1) })).toContain('also lists');
  servers.running.delete(2);
  expect([await run(), servers.changes]).toEqual([expect.stringMatching(/zk-2.* is serving/), []]);
});

it('asserts that each server of the plan is one host that can be repaired', async () => {
  const { servers, run } = simulatedRun('start3');
  for (const hosts of [
    servers.hosts.slice(0, 2),
    [...servers.hosts, ...servers.hosts],
    servers.hosts.map((it) => ({ ...it, refusal: 'No volume.' })),
  ])
    await expect(run({}, { hosts })).rejects.toThrow(/named every|one host|can be repaired/);
  expect(servers.changes).toEqual([]);
});

it('asserts that a change of files first checks that the server is stopped', async () => {
  const { actions, context } = sketchPlan('clear3');
  const unchecked = operationsOf(actions, context).map((it) => ({
    ...it,
    checks: it.checks.filter(({ kind }) => kind !== 'processStopped'),
  }));
  const runner = new StepRunner({} as RunnerEnvironment, unchecked);
  await expect(Promise.all(unchecked.map((it) => runner.run(it)))).rejects.toThrow('server is stopped');
});

it('asserts that no action is in two phases', async () => {
  const { actions, context } = sketchPlan('clear3');
  const phases = groupPhases(actions, context);
  await expect(runPhases([...phases, ...phases], context, {} as RunnerEnvironment)).rejects.toThrow(
    'another phase',
  );
});

it('does not repeat a check that has refused in a container', async () => {
  const { servers, run } = simulatedRun('stop3', all, { supervisor: 'docker' });
  const refusals = [{ exitCode: 3, output: 'The log was deleted.' }];
  servers.intercept = (call) => (call === 'check3' ? refusals.pop() : undefined);
  expect([await run(), servers.changes]).toEqual([expect.stringMatching(/not as expected.*deleted/), []]);
});

it('records the consent, the evidence and each finished action', async () => {
  const [{ incident, run, answer }, onDone] = [simulatedRun(`saveTree1 ${resynchronize}`), vi.fn()];
  answer('start3', 1, 'No Java.');
  expect(await run(ticking('stop'), { onDone })).toBe('failed A step has failed: “Start zk-3.” No Java.');
  expect(onDone.mock.calls.map(([{ kind }]) => kind).join(' ')).toBe('saveTree export stop copy clear');
  expect(incident.progress.setPhase.mock.calls.filter(([, state]) => state !== 'running').join(' ')).toBe(
    'save,done stop,ticked repair,done start,failed',
  );
  expect(incident.record).toHaveBeenCalledWith('decision', {
    phase: 'stop',
    isApproved: true,
    isTicked: true,
    confirmed: [],
  });
  expect(incident.record).toHaveBeenCalledWith('step', expect.objectContaining({ phase: 'start' }));
  expect(incident.keepEvidence).toHaveBeenCalled();
  expect(incident.update).toHaveBeenCalledWith({
    earlier: { 'before-next-zk-1.jsonl': 'before-next-zk-1.jsonl' },
  });
});

it('accepts neither the result of an earlier run nor that of a cancelled command', async () => {
  const { run, create, answer, servers } = simulatedRun('export start3');
  create('other.jsonl');
  answer('recover', 1);
  expect(await run()).toMatch(/^failed/);
  servers.intercept = () => ({ exitCode: null, output: String(create('other.jsonl')) });
  expect([await run(), servers.calls]).toEqual([expect.stringMatching(/^failed/), ['recover', 'recover']]);
});

it('keeps the evidence when it combines the copies, and sends the result as the input of the transfer', async () => {
  const { run, create, incident, servers } = simulatedRun('recover transfer3');
  create('evidence-1');
  expect(await run()).toBe('done');
  expect(readdirSync(incident.folder)).toContain('evidence-1');
  expect(String(servers.scripts.find(({ call }) => call === 'transfer3')?.input)).toMatch(
    /checksum,.*snapshot/,
  );
});

it('stops no server after an export that has written no file', async () => {
  const { run, servers } = simulatedRun('saveTree1 stop3', all);
  const result = await run({}, { runMuster: async () => ({ exitCode: 0, output: '' }) });
  expect([result, servers.changes]).toEqual([expect.stringContaining('is missing'), []]);
});

it('stops no server that could not start again', async () => {
  const start = {
    failed: { readOnly: '/data' },
    freeBytes: undefined,
    process: undefined,
    expected: undefined,
  };
  const { run, servers } = simulatedRun('stop3 start3 wait3', all, { start });
  expect([await run(), servers.calls]).toEqual([expect.stringMatching(/^waiting.*\/data/), []]);
});

describe('after a phase that a person has marked as done', () => {
  it.each([
    ['export start3', 'save', 'other.jsonl', ['start3']],
    ['copy3 start3', 'repair', 'before-next-zk-3.tar.gz', ['copy3', 'start3']],
  ])('%s needs its file', async (plan, phase, file, changes) => {
    const { servers, run, create } = simulatedRun(plan, all);
    expect([await run(ticking(phase)), servers.changes]).toEqual([expect.stringContaining('is missing'), []]);
    create(file);
    expect([await run(ticking(phase)), servers.changes]).toEqual(['done', changes]);
  });

  it.each([
    ['stop3', 'stop', all],
    ['start3 wait3', 'start', undefined],
  ])('checks the result of %s', async (plan, phase, sketches) => {
    expect(await simulatedRun(plan, sketches).run(ticking(phase))).toMatch(/^failed.*zk-3/);
  });
});

describe('a step that needs a person', () => {
  it.each([
    ['checkSpace3', 'space3', 'Enlarge', {}],
    ['writeServerList3', 'write3', 'server list', {}],
    ['stop3', 'write3', 'whatever started it', { supervisor: 'manual' }],
    ['start3', 'write3', 'usually started', { supervisor: 'manual' }],
  ] as const)('%s waits, and runs again after the answer', async (plan, call, text, site) => {
    const { servers, run, answer } = simulatedRun(plan, undefined, site);
    answer(call, 3);
    expect(await run()).toMatch(/^failed/);
    answer(call, 2, 'Denied.');
    expect(await run()).toMatch(new RegExp(`^waiting .*${text}.* Denied`));
    answer(call, 1);
    const request = async () => {
      answer(call, 0);
      return true;
    };
    expect([await run({ request }), servers.calls.filter((it) => it === call).length]).toEqual(['done', 4]);
  });

  it.each([
    ['stop3', 'stop,ticked', [true]],
    ['stop2 stop3', 'stop,shared', [false, true]],
    ['start3', 'start,ticked', [true]],
    ['checkSpace3', 'repair,done', [false]],
  ])('in %s is not recorded as done by Muster', async (plan, state, byHand) => {
    const { incident, servers, run, answer } = simulatedRun(plan, [stopped, stopped, stopped], {
      supervisor: 'manual',
    });
    answer(plan === 'checkSpace3' ? 'space3' : 'write3', 1);
    const request = async () => {
      servers.intercept = () => undefined;
      return true;
    };
    const onDone = vi.fn();
    expect(await run({ request }, { onDone })).toBe('done');
    expect(String(incident.progress.setPhase.mock.lastCall)).toBe(state);
    expect(onDone.mock.calls.map(([, how]) => how.isByHand)).toEqual(byHand);
  });

  it('is requested once, and only after its checks', async () => {
    const { run, answer } = simulatedRun('writeServerList3', undefined, { supervisor: 'docker' });
    const request = vi.fn().mockResolvedValueOnce(true);
    expect([await run(), await run({ request })]).toEqual([expect.stringMatching(/^waiting/), 'done']);
    answer('check3', 3);
    expect([await run({ request }), request.mock.calls.length]).toEqual([
      expect.stringMatching(/^failed/),
      1,
    ]);
  });

  it.each([
    [{}, 'server', 'script', 'waiting'],
    [{}, 'peers', 'script', 'done'],
    [{}, 'server', 'docker', 'done'],
    [{ user: undefined }, 'server', 'script', 'done'],
    [{ command: null }, 'server', 'script', 'done'],
    [{ command: 'chown zk DATA_DIR' }, 'server', 'script', 'done'],
  ] as const)('runs advice only if it is automatic: %j %s %s', async (step, affects, supervisor, outcome) => {
    const advice = [
      {
        text: 'Change the owner.',
        command: 'chown zk /data',
        runOn: 'server',
        user: 'root',
        ...step,
      } as const,
    ];
    const { run, answer } = simulatedRun('advice1', [{ faults: [sampleFault({ affects, advice })] }], {
      supervisor,
    });
    answer('write1', 1);
    expect((await run()).split(' ')[0]).toBe(outcome);
  });
});

it('shows a change with its old value first, and then its checks by name', async () => {
  const approve = vi.fn<Operator['approve']>(async () => false);
  await simulatedRun('writeMyid1', [{ zxid: 9, myid: 'wrong', storedId: 7 }]).run({ approve });
  expect(approve.mock.calls[0]?.[1]).toEqual([
    'Write the `myid` of zk-1.',
    '  Write the id 1 to `myid` in `dataDir`. `myid` now holds 7.',
    '    echo 1 > /data/myid',
    '  Checks: not yet done; the server is stopped; data files as planned.',
  ]);
});

it.each([
  ['start2 wait2 clear1 start1', 'Start zk-2. Move the data of zk-1 aside. Start zk-1.'],
  ['clear2 start2 wait2 clear1 start1', 'Move the data of zk-2, zk-1 aside. Start zk-2, zk-1.'],
])('describes %s in that order', (plan, text) => {
  const { actions, context } = sketchPlan(`start3 wait3 ${plan}`);
  expect(String(groupPhases(actions, context).at(-1)?.text)).toBe(`One server at a time: ${text}`);
});

it('does not say that it starts all servers if one is left out', () => {
  const { actions, context } = sketchPlan('start1 start2', [stopped, stopped, stopped]);
  const [members, omitted] = [context.members.slice(0, 2), context.members.slice(2)];
  expect(String(groupPhases(actions, { ...context, members, omitted })[0]?.text)).toBe('Start zk-1, zk-2.');
});

describe.each([
  ['script', 1],
  ['docker', null],
  ['kubernetes', 3],
] as const)('with the supervisor %s and the exit code %s', (supervisor, exitCode) => {
  describe.each([
    [resynchronize, all, 'recover stop3 copy3 mv3 start3 import'],
    ['saveTree1 checkSpace1 snapshot1', all, 'export force-snapshot'],
    [
      'stop1 recover purge1 checkSpace1 transfer1 install1 writeEpochs2 writeMyid2 moveFiles2 start1 start2 wait1 wait2',
      [stopped, stopped, stopped],
      'stop1 recover write1 transfer1 install1 write2 write2 mv2 start1 start2',
    ],
  ])('the plan %s', (plan, sketches, changes) => {
    const prepare = () => simulatedRun(plan, sketches, { supervisor });

    it('changes nothing after any call has failed', async () => {
      const whole = prepare();
      expect([await whole.run(), whole.servers.changes.join(' ')]).toEqual(['done', changes]);
      for (const [index, name] of whole.servers.calls.entries()) {
        // A repair continues without its marker, and without the progress of its snapshots.
        const readsProgress =
          plan.includes('snapshot') && name === 'forward1' && whole.servers.calls[index + 1] === name;
        if (name.startsWith('mark') || readsProgress) continue;
        const { servers, run } = prepare();
        let before: readonly string[] | undefined;
        // Only this call and its repetitions fail, so a run that went on would make its changes.
        servers.intercept = (call) => {
          const since = servers.calls.slice(index);
          if (
            call !== name ||
            since.length === 0 ||
            since.some((it) => it !== name && !it.startsWith('state'))
          )
            return undefined;
          before ??= [...servers.changes];
          return { exitCode, output: '' };
        };
        expect([await run(), servers.changes], `${name} at ${index}`).toEqual([
          expect.stringMatching(/^(failed|waiting)/),
          before,
        ]);
      }
    });

    it('makes no call after any phase is declined, or after an interruption', async () => {
      const { actions, context } = sketchPlan(plan, sketches);
      for (const phase of groupPhases(actions, context))
        for (const outcome of ['declined', 'interrupted']) {
          const [{ servers, run }, interruption] = [prepare(), new AbortController()];
          const approve: Operator['approve'] = async ({ name }) => {
            if (name !== phase.name) return true;
            servers.calls.length = 0;
            if (outcome === 'interrupted') interruption.abort();
            return outcome !== 'declined';
          };
          expect([
            (await run({ approve }, { signal: interruption.signal })).split(' ')[0],
            servers.calls,
          ]).toEqual([outcome, []]);
        }
    });
  });

  it('does not clear files that have changed since their copy', async () => {
    const { servers, run } = simulatedRun(resynchronize, all, { supervisor });
    servers.intercept = (call) =>
      call === 'checksum3' ? { exitCode: 0, output: `checksum=1${servers.calls.length}` } : undefined;
    expect([await run(), servers.changes.at(-1)]).toEqual([
      expect.stringMatching(/not as expected.*since the copy/),
      'copy3',
    ]);
  });
});
