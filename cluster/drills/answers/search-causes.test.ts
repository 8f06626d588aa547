import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { causeLabels } from '#api/drills/cause-labels.ts';
import { textIn } from '#api/drills/drills.ts';
import { equivalentCauses, incidentCause, isPlannedWork } from '#api/drills/incident-causes.ts';
import { englishLessons } from '../course/lessons.en.ts';
import { lessonsBefore } from '../course/lessons.ts';
import { chineseLessons } from '../course/lessons.zh.ts';
import type { Drill } from '../drill-file.ts';
import { readDrill } from '../validation/read-drill.ts';
import { searchCauses } from './search-causes.ts';

const search = (text: string) => searchCauses(text, incidentCause.options);

it.each([
  ['4 listens on the wrong peer port', 'misconfiguration'],
  ['the leader 3 crashed with uncommitted proposals in its log', 'processTerminated'],
  ['2 crashed because it ran out of space', 'diskFull'],
  ['2 hung, not crashed', 'processPaused'],
  ['long GC on the leader', 'processPaused'],
  ["1 can't reach the others", 'partition'],
  ['the quorum has the wrong history', 'staleQuorum'],
  ['empty majority', 'directoryLost'],
  ['flaky cable', 'unreliableLinks'],
  ['somebody ran rmr on /config', 'deletedByClient'],
  ['thundering herd', 'overload'],
  ['heap too small', 'outOfMemory'],
  ['initLimit is too low', 'misconfiguration'],
  ['processTerminated', 'processTerminated'],
  ['enosp', 'diskFull'],
  ['进程崩溃', 'processTerminated'],
  ['3号机器宕机了', 'processTerminated'],
  ['leader挂了', 'processTerminated'],
  ['硬盘满了导致崩溃', 'diskFull'],
  ['磁盘很慢', 'diskSlow'],
  ['网络延迟很高', 'slowLinks'],
  ['端口配错了', 'misconfiguration'],
  ['内存溢出', 'outOfMemory'],
  ['事务日志坏了', 'corruptLog'],
  ['有人误删了节点', 'deletedByClient'],
  ['时间不对', 'clockSkew'],
  ['连接太多', 'tooManyConnections'],
  ['DNS有问题', 'unresolvableHost'],
])('puts the cause of "%s" first', (text, cause) => {
  expect(search(text)[0]).toBe(cause);
});

it('puts each cause first for its label, and lists it while the label is typed', () => {
  for (const cause of incidentCause.options)
    for (const label of Object.values(causeLabels[cause])) {
      expect(search(label)[0], label).toBe(cause);
      expect(search(label.slice(0, 4)), label).toContain(cause);
    }
});

it('lists only offered causes, and none for unknown words', () => {
  expect(searchCauses('slow disk', ['slowLinks', 'overload'])).toEqual(['slowLinks']);
  expect(['gremlins', '2', '(*', ''].flatMap(search)).toEqual([]);
});

/** The texts of a drill, of which one must lead to its cause. */
const sources: Record<string, (drill: Drill, language: 'en' | 'zh') => readonly string[]> = {
  'the steps of its fault': ({ method }, language) => method.map(({ name = '' }) => textIn(name, language)),
  'its briefing and its lesson': ({ briefing, lesson = '' }, language) =>
    [briefing, lesson].flatMap((text) => sentencesOf(textIn(text, language))),
  'the lesson that the course teaches first': ({ id }, language) =>
    lessonsBefore(id).flatMap((name) => {
      const { title, paragraphs } = (language === 'en' ? englishLessons : chineseLessons)[name];
      return [title, ...paragraphs.flatMap(sentencesOf)];
    }),
};

const sentencesOf = (text: string) => text.split(/(?<=\.)\s+|(?<=。)/);

it.each(Object.entries(sources))(
  "lists a drill's cause among the first three for %s",
  { tags: ['slow'] },
  (_, textsOf) => {
    const folder = join(import.meta.dirname, '../catalogue');
    const misses = readdirSync(folder).flatMap((name) => {
      const read = readDrill(readFileSync(join(folder, name), 'utf8'), name);
      if (!read.ok) return [`${name} is invalid`];
      const { answer, alsoAccepted } = read.value.diagnosis;
      if (isPlannedWork(answer)) return [];
      const accepted = [answer.cause, ...(equivalentCauses[answer.cause] ?? []), ...alsoAccepted];
      const finds = (text: string) =>
        search(text.replaceAll(/\$\w+/g, '2'))
          .slice(0, 3)
          .some((found) => accepted.includes(found));
      return (['en', 'zh'] as const).flatMap((language) => {
        const texts = textsOf(read.value, language);
        return texts.length === 0 || texts.some(finds) ? [] : [`${name} ${answer.cause}: ${texts.join(' ')}`];
      });
    });
    expect(misses).toEqual([]);
  },
);
