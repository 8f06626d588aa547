import { expect, it } from 'vitest';
import { minimalDrillFile } from '#drills/testing/sample.ts';
import { formatDrillProblem } from '#drills/validation/problem.ts';
import { readDrill, renamesInDrill } from '#drills/validation/read-drill.ts';

/** `<present|old>` marks a name with two spellings. */
const template = `
id: T01
title: Both spellings
mode: <manual|passive>
<sources|grounding>: [An incident]
ensemble: { safeguards: { <removedMembers|givenUpSeats>: 'off' } }
workload: { serverList: <static|first> }
<roles|cast>: { one: leader, two: follower }
preparation:
  - wait: { probe: <healthyVoters|working>, tolerance: 3 }
    <timeout|atMost>: 5s
  - { command: recovery.plan, with: { survivor: $one }, as: preview }
  - { command: member.start, with: { member: $preview.<scan|survey>.recommended } }
  - command: fault.inject
    with: { fault: { kind: <disruptApply|spoilApply>, <mode|how>: skip }, target: $two }
  - { command: fault.inject, with: { fault: { kind: deleteFiles, <files|what>: snapshots }, target: $two }, as: lost }
  - { command: znode.create, with: { path: /a, mode: persistent, data: $lost.request.fault.<files|what> } }
method:
  - fault: { kind: <addInvalidMember|misuseMembership>, <mode|how>: <duplicate|twice> }
    target: $one
    <duration|lasts>: 5s
  - fault: { kind: deleteFiles, <files|what>: snapshots, <stateAfter|leave>: down }
    target: $two
    <probability|chance>: 0.5
diagnosis:
  answer: { members: [$two], cause: <corruptLog|damagedLog> }
  <alsoAccepted|alsoRight>: [<clockSkew|clockWrong>]
unsafe:
  - { action: <deletedWithoutArchive|wipedWithoutArchive>, <penalty|weight>: 3, why: It loses data. }
expectedLoss: { kind: backup, <penalty|price>: 2 }
success:
  - { probe: <membership|standing>, with: { member: $two }, tolerance: { noneOf: [<creating|making>, <absent|gone>] } }
  - { probe: subtree, with: { path: /a }, tolerance: <deleted|gone> }
  - { probe: <findings|reasons>, tolerance: { excludes: <clockSkew|clockOff> } }
  - { probe: events, with: { kind: <rebuildFinished|refoundingFinished> }, tolerance: 1 }
  - { probe: faults, with: { kind: <tornWrite|tearTail> }, tolerance: 0 }
  - { probe: autopilot, with: { policy: <replaceDiverged|mendDiverged> }, tolerance: <idle|quiet> }
operators:
  <extraActions|spareChanges>: 1
  reference:
    - command: <component.repair|site.repair>
      with: { <component|what>: <removedMembers|strays> }
  wrong:
    - { name: idle, why: No action., steps: [], <expectedFindings|finds>: [<rebuiltWithoutNewEpoch|restoredWithoutBump>] }
autopilot: { policies: [<drainSlowDisk|leaveSickDisk>], outcome: <resolves|solves> }
overrides:
  raft:
    decoys: [{ fault: { kind: <oneWayPartition|cutOneWay> }, target: $two, <duration|lasts>: 1s }]
`;
const twoSpellings = /<([\w.]+)\|([\w.]+)>/g;
const [present, old] = ['$1', '$2'].map((name) => template.replaceAll(twoSpellings, name)) as [
  string,
  string,
];

function read(text: string) {
  const result = readDrill(text, 'my.yaml');
  return result.ok ? result.value : result.error.map(formatDrillProblem);
}

const readWith = (changes: object) => read(JSON.stringify({ ...minimalDrillFile, ...changes }));

it('reads both spellings of format 1 as the same drill', () => {
  expect(read(`format: 2${present}`)).toMatchObject({ format: 2, mode: 'manual', roles: { one: 'leader' } });
  expect(read(present)).toEqual(read(`format: 2${present}`));
  expect(read(old)).toEqual(read(present));
});

it('lists each old name with its line and its new name', () => {
  const renames = renamesInDrill(old, 'my.yaml').map(formatDrillProblem);
  expect(renames).toHaveLength([...template.matchAll(twoSpellings)].length);
  expect(renames[0]).toBe('my.yaml:4:1: mode: `passive` is now `manual`.');
  expect(renamesInDrill(present, 'my.yaml')).toEqual([]);
});

it('rejects each old name in format 2', () => {
  const accepted = [...template.matchAll(twoSpellings)].flatMap(({ index, 2: name }) => {
    const text = template.replaceAll(twoSpellings, (_, one, other, at) => (at === index ? other : one));
    return readDrill(`format: 2${text}`, 'my.yaml').ok ? name : [];
  });
  // The fields of a saved result are known only when the drill runs.
  expect(accepted).toEqual(['survey', 'what']);
});

it('leaves texts, variable names and znode values unchanged', () => {
  const check = { probe: 'znode', with: { path: '/a' }, tolerance: 'gone' };
  const roles = { ...minimalDrillFile.roles, atMost: 'any' };
  const texts = { id: 'zombie', title: 'passive', briefing: '$leader.words' };
  expect(readWith({ ...texts, roles, success: [check] })).toMatchObject({
    ...texts,
    roles,
    success: [check],
  });
});

it('rejects both names of one field', () => {
  expect(readWith({ grounding: [] })).toEqual([expect.stringContaining('grounding: Unknown field')]);
});

it('reports an error at the name that the file has', () => {
  const text =
    'id: a\nmethod:\n  - target: "1"\n    fault:\n      kind: misuseMembership\n      how: often\n';
  expect(read(text)).toContainEqual(
    expect.stringMatching(
      /^my\.yaml:6:7: method\[0\]\.fault\.how: .* Valid values: unreachable, duplicate\.$/,
    ),
  );
});

it('refuses a newer format without judging its fields', () => {
  expect(read('id: a\nformat: 3\nlater: true')).toEqual([
    expect.stringMatching(
      /^my\.yaml:2:1: format: .*a newer version of Muster wrote it in format 3, so upgrade/,
    ),
  ]);
});
