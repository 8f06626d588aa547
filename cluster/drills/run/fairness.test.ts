import { describe, expect, it } from 'vitest';
import { type Diagnosis, type OperatorAction, textIn } from '#api/drills/drills.ts';
import { ZnodeChanges } from '../actions/znode-changes.ts';
import { drillFile } from '../drill-file.ts';
import { evaluateRun } from '../scoring/evaluate-run.ts';
import { RunHarness } from '../testing/run-harness.ts';
import {
  injectedAtMs,
  minimalDrillFile,
  observationWith,
  recordWith,
  unsafeRestart,
} from '../testing/sample.ts';
import { gradeDiagnosis } from './grade-diagnosis.ts';
import type { RunRequest } from './plan.ts';

const misconfigured = { members: ['2'], cause: 'misconfiguration', settings: ['initLimit'] };

function duringIncident(changes: object, request: Partial<RunRequest> = { unassisted: true }) {
  const harness = new RunHarness({ limit: '10min', ...changes }, 'person', request);
  while (harness.run.injection.injectedAtMs === null) harness.observe('healthy');
  harness.observe('degraded', 6_000);
  const diagnose = (diagnosis: Diagnosis) =>
    harness.run.step({ kind: 'diagnosed', nowMs: harness.nowMs, diagnosis });
  const updates = () => harness.view().updates.map((text) => textIn(text, 'en'));
  return { harness, diagnose, updates };
}

function grade(diagnosis: object, submitted: Diagnosis) {
  const expected = drillFile.parse({ ...minimalDrillFile, diagnosis }).diagnosis;
  return gradeDiagnosis(submitted, { expected, variables: new Map(), observation: observationWith() });
}

describe('a diagnosis', () => {
  it.each<[string, object, Diagnosis]>([
    [
      'no member for all members',
      { members: ['1', '2', '3'], cause: 'zxidBehindClients' },
      { members: [], cause: 'zxidBehindClients' },
    ],
    [
      'all members for no member',
      { members: [], cause: 'overload' },
      { members: [3, 2, 1], cause: 'overload' },
    ],
    [
      'the other side of a partition',
      { members: ['1'], cause: 'partition' },
      { members: [2, 3], cause: 'partition' },
    ],
    ['an equivalent cause', { members: ['1'], cause: 'writesLost' }, { members: [1], cause: 'corruptLog' }],
  ])('may name %s', (_name, answer, submitted) => {
    expect(grade({ answer }, submitted)).toEqual({ right: true, partly: false });
  });

  it.each([
    ['initLimit', 'initlimit=1', true],
    ['initLimit', '`initLimit` in conf/zoo.cfg', true],
    ['initLimit', 'syncLimit initLimit', false],
    ['jute.maxbuffer', '-Djute.maxbuffer=65536', true],
    ['myid', 'data/myid', true],
    ['server.N', 'server.4', true],
    ['server.N', 'extra server.4 and server.5 lines', true],
    ['server.N', 'the server list is too long', true],
    ['initLimit', 'on server 2, the init limit is too low.', true],
    ['-Xmx', 'Xmx64m', true],
    ['dataDir', 'dataLogDir', false],
  ])('compares the setting %s with "%s"', (name, setting, isSettingRight) => {
    const answer = { ...misconfigured, settings: [name] };
    expect(grade({ answer }, { members: [2], cause: 'misconfiguration', setting })).toMatchObject({
      isSettingRight,
    });
  });

  it('charges nothing for a consequence, which does not make a repair free either', () => {
    const { harness, diagnose } = duringIncident({
      diagnosis: { answer: { members: ['2'], cause: 'staleQuorum' } },
    });
    diagnose({ members: [3], cause: 'divergence' });
    expect(harness.view()).toMatchObject({
      guessesLeft: 3,
      diagnoses: [{ isConsequence: true }],
      repairPrices: { other: 10 },
    });
    diagnose({ members: [3], cause: 'processTerminated' });
    expect(harness.view().guessesLeft).toBe(2);
  });

  it('uses no attempt for a secondary fault', () => {
    const secondary = [{ members: ['2'], cause: 'slowLinks' }];
    const { harness, diagnose } = duringIncident({ diagnosis: { answer: misconfigured, secondary } });
    for (let count = 0; count < 4; count += 1) diagnose({ members: [2], cause: 'slowLinks' });
    expect(harness.view()).toMatchObject({
      guessesLeft: 3,
      diagnoses: [{ right: false, isSecondary: true }],
    });
  });

  it('earns three points for the setting', () => {
    const drill = drillFile.parse({ ...minimalDrillFile, diagnosis: { answer: misconfigured } });
    const total = (isSettingRight: boolean) => {
      const diagnoses = recordWith().diagnoses.map((submitted) => ({ ...submitted, isSettingRight }));
      return evaluateRun(recordWith({ drill, diagnoses })).score.total;
    };
    expect(total(true) - total(false)).toBe(3);
  });
});

describe('the score of actions', () => {
  const action = (command: string, changes: Partial<OperatorAction> = {}): OperatorAction => ({
    ...unsafeRestart(injectedAtMs + 8_000),
    command,
    members: [1],
    disturbed: [],
    unsafe: [],
    ...changes,
  });
  const total = (...actions: OperatorAction[]) => evaluateRun(recordWith({ actions })).score.total;

  it('counts a stop and a start as one restart, and a copy as nothing', () => {
    expect(total(action('member.stop'), action('shell.copyDatabase'), action('member.start'))).toBe(total());
    expect(total(action('member.start'), action('member.start'))).toBe(total() - 1);
  });

  it('extends the par for detection by the time that an unassisted operator waits for the alert', () => {
    const late = recordWith({ unassisted: true, alarmedAtMs: injectedAtMs + 40_000 });
    expect(evaluateRun(late).par.detectMs).toBe(45_000);
  });

  it('gives full marks for a declaration right after a late alert', () => {
    const late = recordWith({
      unassisted: true,
      alarmedAtMs: injectedAtMs + 6_000,
      declaredAtMs: [injectedAtMs + 7_000],
    });
    expect(evaluateRun(late).score.parts[2]?.reasons[0]).toMatchObject({ kind: 'detectionTime', points: 7 });
  });

  it('keeps a doubled par below the time limit', () => {
    const drill = drillFile.parse({ ...minimalDrillFile, limit: '15min', par: { recover: '8min' } });
    expect(evaluateRun(recordWith({ drill, unassisted: true })).par.recoverMs).toBe(12 * 60_000);
  });

  it('deducts the price of a repair', () => {
    expect(total(action('component.repair', { price: 10 }))).toBe(total() - 10);
  });
});

describe('an unassisted run', () => {
  it('charges for repairs until the diagnosis shows that the fault is known', () => {
    const { harness, diagnose } = duringIncident({ diagnosis: { answer: misconfigured } });
    expect(harness.view().repairPrices).toEqual({ configuration: 10, other: 10, withoutTarget: 10 });
    diagnose({ members: [2], cause: 'misconfiguration' });
    expect(harness.view()).toMatchObject({
      needsSetting: true,
      repairPrices: { configuration: 10, other: 0 },
    });
    diagnose({ members: [2], cause: 'misconfiguration', setting: 'initLimit' });
    expect(harness.view()).toMatchObject({
      needsSetting: false,
      repairPrices: { configuration: 0, other: 0 },
    });
    expect(duringIncident({}, {}).harness.view().repairPrices).toEqual({
      configuration: 0,
      other: 0,
      withoutTarget: 0,
    });
  });

  it('names an unsafe action at once, with a reason that does not reveal the cause', () => {
    const { harness } = duringIncident({});
    harness.changes = { actions: [unsafeRestart(harness.nowMs)] };
    expect(textIn(harness.view().failureDetail ?? '', 'en')).toMatch(
      /restart member 2\. .*too few for a quorum/,
    );
  });

  const unfinished = {
    alertClears: [{ probe: 'health', tolerance: 'healthy' }],
    success: [{ probe: 'znode', with: { path: '/flag' }, tolerance: 'off' }],
  };

  it('resolves the alert with its condition, and then says what is still wrong', () => {
    const { harness, updates } = duringIncident(unfinished);
    expect(harness.view().isAlertResolved).toBe(false);
    harness.observe('healthy', 3_000);
    expect(harness.view()).toMatchObject({ isAlertResolved: true, updates: [] });
    harness.observe('healthy', 40_000);
    expect(updates()).toEqual([
      'The incident is still open. This condition is not met: The data that applications depend on is correct.',
    ]);
    harness.observe('degraded');
    expect(harness.view().isAlertResolved).toBe(false);
  });

  it("prefers the drill's own follow-up", () => {
    const followUps = [{ unless: unfinished.success[0], text: 'A release went out.' }];
    const { harness, updates } = duringIncident({ ...unfinished, followUps });
    harness.observe('healthy', 20_000);
    expect(updates()).toEqual(['A release went out.']);
  });
});

it('gives a surprise its own handover notes only during the investigation', () => {
  const changes = { presentsAs: ['noQuorum'], handover: 'Patching is under way.' };
  const { harness, updates } = duringIncident(changes, { surprise: true });
  expect(JSON.stringify(harness.view())).not.toMatch(/Patching|Writes pause/);
  harness.observe('degraded', 30_000);
  expect(updates()).toEqual(['The previous shift adds: Patching is under way.']);
});

it('does not repeat a note that the shared handover contains', () => {
  const changes = {
    presentsAs: ['noQuorum'],
    handover: 'After an outage, check the data of a member before you start it.',
  };
  const { harness, updates } = duringIncident(changes, { surprise: true });
  harness.observe('degraded', 30_000);
  expect(updates()).toEqual([]);
});

const flagIsOff = { probe: 'znode', with: { path: '/flag' }, tolerance: 'off' };
const setFlag = { command: 'znode.set', with: { path: '/flag', data: { utf8: 'off' }, version: -1 } };

it.each([
  ['decides the drill', { success: [flagIsOff] }],
  ['the reference solution writes', { operators: { reference: [setFlag, { wait: flagIsOff }] } }],
])('reports a write with a client to a znode that %s, but not one by a command', (_name, fields) => {
  const changes = new ZnodeChanges(drillFile.parse({ ...minimalDrillFile, ...fields }));
  const scan = (value: string, nowMs: number, lastCommandAtMs: number) =>
    changes.scan(observationWith({ nowMs, znodes: new Map([['/flag', value]]) }), lastCommandAtMs);
  expect([scan('off', 10_000, 0), scan('on', 11_000, 10_500), scan('on', 30_000, 10_500)]).toEqual([
    [],
    [],
    [],
  ]);
  expect(scan('off', 31_000, 10_500)).toEqual([{ command: 'shell.setZnode', input: { path: '/flag' } }]);
});
