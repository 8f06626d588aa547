// Checks the routine's tree, and writes its runbook pages.
import stringWidth from 'string-width';
import { expect, it } from 'vitest';
import { routineScript } from '#api/runbook/routine-script.ts';
import { englishCaptions } from './lessons.en.ts';
import { chineseCaptions } from './lessons.zh.ts';
import { englishRoutine } from './routine.en.ts';
import {
  type Answers,
  branchFor,
  type InstructionName,
  instructions,
  type Leaf,
  prunedTree,
  type Question,
  type RoutineTexts,
  rareCases,
  rareNames,
  routine,
  tree,
} from './routine.ts';
import { chineseRoutine } from './routine.zh.ts';
import { type TaughtCommand, taughtCommands } from './taught-commands.ts';
import { hasReached } from './tracks.ts';

const values: { readonly [Name in keyof Answers]: readonly Answers[Name][] } = {
  leaders: ['none', 'one', 'other'],
  hasFailed: ['yes', 'no'],
  isOnLeader: ['yes', 'no', 'unknown', 'other'],
  hasKeptRunning: ['yes', 'other'],
  isNewestComplete: ['yes', 'unknown', 'other'],
};
const everyCombination = Object.entries(values).reduce(
  (partial, [name, options]) => partial.flatMap((it) => options.map((value) => ({ ...it, [name]: value }))),
  [{} as Answers],
);

const leafFor = (answers: Answers, node: Question | Leaf = tree): Leaf =>
  'leaf' in node ? node : leafFor(answers, branchFor(node, answers[node.question]));

const leavesOf = (node: Question | Leaf): readonly string[] =>
  'leaf' in node ? [node.leaf] : node.branches.flatMap(([, next]) => leavesOf(next));

it('reaches every leaf', () => {
  expect(new Set(everyCombination.map((it) => leafFor(it).leaf))).toEqual(
    new Set(Object.keys(englishRoutine.leaves)),
  );
});

it('starts or clears a failed server without a decision only if another is known to have its writes', () => {
  for (const answers of everyCombination) {
    const { leaders, hasFailed, isOnLeader, isNewestComplete } = answers;
    const isCovered = {
      one: hasFailed === 'no' || isOnLeader === 'yes',
      none: isNewestComplete === 'yes',
      other: false,
    };
    const { lines, afterDecision } = leafFor(answers);
    expect(
      lines.some((name) => instructions[name].command !== undefined),
      JSON.stringify(answers),
    ).toBe(isCovered[leaders]);
    expect(lines.some((name) => name.startsWith('decide'))).toBe(afterDecision !== undefined);
  }
});

it.each([englishRoutine, chineseRoutine])('names the leaf that follows each decision', (texts) => {
  for (const { lines, afterDecision } of everyCombination.map((it) => leafFor(it)))
    if (afterDecision !== undefined) {
      const [title] = texts.leaves[afterDecision.leaf].split(/[.。，]/);
      expect(lines.map((name) => texts.instructions[name]).join()).toContain(title);
    }
});

it.each([
  ['Z01', ['rejoin', 'rejoinUnconfirmed', 'compare']],
  ['Z25', ['healthy', 'rejoin', 'rejoinUnconfirmed', 'compare']],
  ['Z23', ['healthy', 'rejoin', 'rejoinUnconfirmed', 'newestFirst', 'majorityFirst', 'compare']],
  ['Z02', leavesOf(tree)],
])('shows in %s the leaves that the course has reached', (drill, leaves) => {
  expect(leavesOf(prunedTree(hasReached(drill)))).toEqual(leaves);
});

it('names the server of every command, and uses only functions that the script defines', () => {
  for (const { on, command } of Object.values(instructions))
    expect(on === undefined).toBe(command === undefined);
  for (const [name] of JSON.stringify([taughtCommands, englishRoutine, chineseRoutine]).matchAll(
    /zk_[a-z]+/g,
  ))
    expect(routineScript.text).toContain(`${name}() `);
});

/** The terminal indents a block by four columns. */
const columnsMax = 76;

interface Language {
  readonly texts: RoutineTexts;
  readonly captions: typeof englishCaptions;
  readonly colon: string;
  readonly space: string;
}

const block = (text: string) => `\`\`\`text\n${text.trimEnd()}\n\`\`\``;
const plain = (text: string) => text.replaceAll('`', '');

function commandLines(names: readonly TaughtCommand[], { captions }: Language): readonly string[] {
  const width = Math.max(...names.map((name) => taughtCommands[name].length));
  return names.map((name) => `${taughtCommands[name].padEnd(width)}  # ${plain(captions[name])}`);
}

function instructionText(name: InstructionName, { texts, space }: Language): string {
  const { on, command } = instructions[name];
  return [on && texts.places[on], texts.instructions[name], command && `\`${taughtCommands[command]}\``]
    .filter((part) => part !== undefined)
    .join(space);
}

function wrapped(text: string, width: number, first = ''): string[] {
  const lines = [first];
  // A line can end after any Chinese character, but neither before its punctuation nor within code.
  for (const [word] of text.matchAll(
    / ?`[^`]+`[,.:?，。：、？]?| ?\p{Script=Han}[，。：、？”]?| ?[^\s`\p{Script=Han}]+/gu,
  ))
    if (stringWidth(lines.at(-1) + plain(word)) > width)
      lines.push(' '.repeat(first.length) + plain(word).trimStart());
    else lines.push(lines.pop() + plain(word));
  return lines;
}

function treeLines(node: Question | Leaf, label: string, language: Language, width: number): string[] {
  const { texts, colon } = language;
  const own = wrapped(
    label + ('leaf' in node ? texts.leaves[node.leaf] : texts.questions[node.question]),
    width,
  );
  if ('leaf' in node)
    return [
      ...own,
      ...node.lines.flatMap((name, at) => wrapped(instructionText(name, language), width, `${at + 1}. `)),
    ];
  const asked = node.lines.flatMap((name) => wrapped(instructionText(name, language), width - 2));
  const branches = node.branches.flatMap(([answer, next], index) => {
    const [first, rest] = index === node.branches.length - 1 ? ['└─ ', '   '] : ['├─ ', '│  '];
    const below = treeLines(next, texts.answers[answer] + colon, language, width - rest.length);
    return below.map((line, at) => ((at === 0 ? first : rest) + line).trimEnd());
  });
  return [...own, ...asked.map((line) => `│ ${line}`), ...branches];
}

function routinePage(language: Language): string {
  const { title, introduction, setUp, settings, steps } = language.texts;
  const sections = routine.flatMap(({ name, commands }, index) => [
    `## ${index + 1}. ${steps[name].title}`,
    steps[name].note,
    block(
      (name === 'repair' ? treeLines(tree, '', language, columnsMax) : commandLines(commands, language)).join(
        '\n',
      ),
    ),
  ]);
  const top = [
    introduction,
    `## ${setUp.title}`,
    setUp.note,
    block(`. ./${routineScript.fileName}`),
    settings,
  ];
  return `${[`# ${title}`, ...top, ...sections].join('\n\n')}\n`;
}

function rarePage(language: Language): string {
  const { title, introduction, cases, otherwise } = language.texts.rare;
  const sections = rareNames.flatMap((name) => [
    `## ${cases[name].title}`,
    cases[name].note,
    rareCases[name].lines.map((line, at) => `${at + 1}. ${instructionText(line, language)}`).join('\n'),
  ]);
  return `${[`# ${title}`, introduction, ...sections, `## ${otherwise.title}`, otherwise.note].join('\n\n')}\n`;
}

const english = { texts: englishRoutine, captions: englishCaptions, colon: ': ', space: ' ' };
const chinese = { texts: chineseRoutine, captions: chineseCaptions, colon: '：', space: '' };

it.each([
  ['../../features/shared/runbook', english],
  ['../../../renderer/i18n/runbook', chinese],
])('prints the routine in %s', async (folder, language) => {
  await expect(routinePage(language)).toMatchFileSnapshot(`${folder}/zookeeper-routine.md`);
  await expect(rarePage(language)).toMatchFileSnapshot(`${folder}/zookeeper-rare-repairs.md`);
});
