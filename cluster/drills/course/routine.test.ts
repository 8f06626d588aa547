// Checks the routine's table, and writes its runbook pages.
import { expect, it } from 'vitest';
import { englishCaptions } from './lessons.en.ts';
import { chineseCaptions } from './lessons.zh.ts';
import { englishRoutine } from './routine.en.ts';
import { type Findings, type RoutineTexts, repairCommands, repairFor, repairs, routine } from './routine.ts';
import { chineseRoutine } from './routine.zh.ts';
import { type TaughtCommand, taughtCommands } from './taught-commands.ts';

const both = [false, true];
const values: { readonly [Name in keyof Findings]: readonly Findings[Name][] } = {
  leaders: ['none', 'one', 'several'],
  search: ['found', 'unreadable', 'purged', 'missing', 'different'],
  areAllServing: both,
  isReferenceCorrupt: both,
  refusesClients: both,
  doListsAgree: both,
  hasKeptRunning: both,
};
const everyCombination = Object.entries(values).reduce(
  (partial, [name, options]) => partial.flatMap((it) => options.map((value) => ({ ...it, [name]: value }))),
  [{} as Findings],
);

it('reaches every row, and words each condition as one', () => {
  expect(new Set(everyCombination.map(repairFor))).toEqual(new Set(repairs.map(({ name }) => name)));
  for (const { name } of repairs) {
    expect(englishRoutine.repairs[name].condition).toMatch(/^If [^.]+$/);
    expect(chineseRoutine.repairs[name].condition).toMatch(/^如果[^。]+$/);
  }
});

it('lets a failed server follow another only if that one is known to have its committed writes', () => {
  for (const findings of everyCombination) {
    const { leaders, search, doListsAgree, hasKeptRunning } = findings;
    const isSameQuorum = leaders === 'one' && doListsAgree && hasKeptRunning;
    const isCovered = search === 'found' || (isSameQuorum && search !== 'different');
    if (!isCovered)
      expect(['quorumHasAll', 'unreadable', 'purged', 'uncommitted', 'noQuorum']).not.toContain(
        repairFor(findings),
      );
  }
});

it('gives up a single quorum only if its clients have seen what it lacks', () => {
  for (const findings of everyCombination.filter((it) => repairFor(it) === 'staleQuorum'))
    expect(findings).toMatchObject({ refusesClients: true, search: expect.not.stringMatching('found') });
});

function printedPage(texts: RoutineTexts, captions: typeof englishCaptions, colon: string): string {
  // A shell continues a command after a line that ends with a pipe or a semicolon.
  const folded = (command: string) =>
    command.length <= 76 ? command : command.replace(/; do |; done| \| (?=awk)|(?<=') \| (?=head)/g, fold);
  const block = (names: readonly TaughtCommand[]) => [
    '```text',
    ...names.flatMap((name) => [`# ${captions[name].replaceAll('`', '')}`, folded(taughtCommands[name])]),
    '```',
  ];
  const cases = repairs.map(({ name }) => {
    const { condition, action } = texts.repairs[name];
    return `* **${condition}**${colon}${action}`;
  });
  const sections = routine.flatMap(({ name, commands }, index) => [
    `## ${index + 1}. ${texts.steps[name].title}`,
    texts.steps[name].note,
    ...(name === 'repair' ? [cases.join('\n')] : []),
    block(name === 'repair' ? repairCommands : commands).join('\n'),
  ]);
  return `${[`# ${texts.title}`, texts.introduction, ...sections].join('\n\n')}\n`;
}

const fold = (separator: string): string =>
  separator === '; done' ? ';\ndone' : `${separator.trimEnd()}\n  `;

it.each([
  ['../../features/shared/runbook', printedPage(englishRoutine, englishCaptions, ': ')],
  ['../../../renderer/i18n/runbook', printedPage(chineseRoutine, chineseCaptions, '：')],
])('prints the routine in %s', async (folder, page) => {
  await expect(page).toMatchFileSnapshot(`${folder}/zookeeper-routine.md`);
});
