import { expect, it } from 'vitest';
import { drillFile } from './drill-file.ts';
import { commonEngine, drillOnEngine } from './engines.ts';
import { minimalDrillFile, sampleDrill } from './testing/sample.ts';
import { readDrill } from './validation/read-drill.ts';
import { resolveLocal } from './variables.ts';

const both = {
  ...minimalDrillFile,
  engines: ['raft', 'zookeeper'],
  hints: ['Common.'],
  autopilot: { policies: ['restartCrashed'], outcome: 'resolves' },
};

function problemsOf(file: object): readonly string[] {
  const result = readDrill(JSON.stringify(file, null, 1), 'test.yaml');
  return result.ok ? [] : result.error.map(({ path, reason }) => `${path}: ${reason}`);
}

it('replaces only the overridden fields, and only on their engine', () => {
  const drill = drillFile.parse({ ...both, overrides: { zookeeper: { limit: '20min', autopilot: null } } });
  expect(drillOnEngine(drill, 'zookeeper')).toMatchObject({
    engines: ['zookeeper'],
    limit: '20min',
    hints: ['Common.'],
    autopilot: undefined,
  });
  expect(drillOnEngine(drill)).toMatchObject({
    engines: ['raft'],
    limit: drill.limit,
    autopilot: both.autopilot,
  });
});

it('runs a file without engines on Raft, and a set of drills on an engine that they share', () => {
  const native = drillFile.parse({ ...minimalDrillFile, engines: ['zookeeper'] });
  expect(sampleDrill.engines).toEqual(['raft']);
  expect(commonEngine([drillFile.parse(both), sampleDrill])).toBe('raft');
  expect(commonEngine([drillFile.parse(both), native])).toBe('zookeeper');
});

it('reports a problem once, at the override or the common field that has it', () => {
  const success = [{ probe: 'helth', tolerance: 'healthy' }];
  expect(problemsOf({ ...both, success })).toEqual([expect.stringMatching(/^success\[0\]\.probe: /)]);
  expect(problemsOf({ ...both, overrides: { zookeeper: { success } } })).toEqual([
    expect.stringMatching(/^overrides\.zookeeper\.success\[0\]\.probe: /),
  ]);
});

it('rejects overrides for an unlisted engine, and steps that an engine cannot run', () => {
  expect(problemsOf({ ...minimalDrillFile, overrides: { zookeeper: {} } })).toEqual([
    'overrides.zookeeper: Add zookeeper to `engines`, or remove these overrides.',
  ]);
  expect(problemsOf({ ...both, operators: { reference: [{ command: 'change.continue' }] } })).toEqual([
    expect.stringMatching(/^operators\.reference\[0\]: This step cannot run on the zookeeper engine\. /),
  ]);
});

it('gives the texts of a drill the noun of ZooKeeper before their variables are inserted', () => {
  const briefing = { en: 'Member $lost has lost $path.', zh: '成员 $lost 丢失了 $path。' };
  const drill = drillOnEngine({ ...sampleDrill, title: 'A member', briefing }, 'zookeeper');
  const variables = new Map<string, unknown>([
    ['lost', 2],
    ['path', 'member one'],
  ]);
  expect([drill.title, resolveLocal(drill.briefing, variables, null)]).toEqual([
    'A member',
    { en: 'Server 2 has lost member one.', zh: '服务器 2 丢失了 member one。' },
  ]);
});
