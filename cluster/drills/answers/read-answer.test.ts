import { expect, it } from 'vitest';
import { causeLabels } from '#api/drills/cause-labels.ts';
import { readAnswer } from './read-answer.ts';
import { ambiguousSettings } from './setting-names.ts';

it.each([
  ['3 crashed', [3], 'processTerminated'],
  ['member 2 was killed', [2], 'processTerminated'],
  ["1 and 3 aren't running", [1, 3], 'processTerminated'],
  ['1,3 Partition', [1, 3], 'partition'],
  ['2 corruptlog', [2], 'corruptLog'],
  ['none overload', [], 'overload'],
  ['the disk of server 2 is slow', [2], 'diskSlow'],
  ['2 crashed because it ran out of space', [2], 'diskFull'],
  ['2 hung, not crashed', [2], 'processPaused'],
  ['1 2 one-way partition', [1, 2], 'oneWayLink'],
  ["2 can't resolve its peers", [2], 'unresolvableHost'],
  ['someone deleted the transaction logs', [], 'filesDeleted'],
  ['1,2 restored from old disk images', [1, 2], 'oldBackup'],
  ['1 extra server.4 and server.5 lines', [1], 'misconfiguration'],
  ['an app is writing a value bigger than jute.maxbuffer', [], 'requestTooLarge'],
  ['the switch cut it off from the others', [], 'partition'],
  ['the leader 3 crashed with uncommitted proposals in its log', [3], 'processTerminated'],
  ['followers 1 and 2 are down', [1, 2], 'processTerminated'],
  ['成员1、3的磁盘已满', [1, 3], 'diskFull'],
  ['2 崩溃', [2], 'processTerminated'],
  ['dataDir and dataLogDir are swapped', [], 'misconfiguration'],
])('reads "%s"', (sentence, members, cause) => {
  expect(readAnswer(sentence)).toMatchObject({ members, causes: [cause], isVague: false });
});

it('reads the label of every cause, in both languages', () => {
  for (const [cause, labels] of Object.entries(causeLabels))
    for (const label of Object.values(labels)) expect(readAnswer(`2 ${label}`).causes).toEqual([cause]);
});

it.each([
  ['2 corrupt', ['corruptLog', 'corruptSnapshot']],
  ['2 slow', ['slowLinks', 'diskSlow']],
  ['2 crashed or paused', ['processTerminated', 'processPaused']],
  ['2 disk full, clock skew, overload', ['diskFull', 'clockSkew', 'overload']],
  ['2 diskSlow diskFull', ['diskFull', 'diskSlow']],
  ['2 gremlins', []],
])('does not choose a cause for "%s"', (sentence, causes) => {
  expect(readAnswer(sentence).causes).toEqual(causes);
});

it('does not take a denial for an answer', () => {
  expect(readAnswer('2 has not crashed').isVague).toBe(true);
});

it('asks back about several settings, unless the answer has them all', () => {
  expect(ambiguousSettings('ticktime initLimit myid', ['initLimit'])).toEqual([
    'tickTime',
    'initLimit',
    'myid',
  ]);
  expect(ambiguousSettings('dataDir and dataLogDir', ['dataDir', 'dataLogDir'])).toEqual([]);
});
