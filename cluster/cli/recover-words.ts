/** Forced recovery in words: what everyone holds, what a plan means, and what comes after it. */
import type {
  RecoveryOutcome,
  RecoveryPlan,
  RecoveryPreview,
  RecoverySurvey,
  SurveyedMember,
} from '../api/recovery.ts';
import { unreachable } from '../base/assert.ts';
import { hex, term, zxidOf } from '../base/ids.ts';
import { entryLines } from './entry-lines.ts';
import { failureLines } from './outcome.ts';
import { fittingTable } from './table.ts';

export function surveyText({ members, recommended }: RecoverySurvey): readonly string[] {
  const rows = members.map((member) => [String(member.member), ...cells(member)]);
  return [
    'What the members hold:',
    '',
    fittingTable(
      [['member', 'directory', 'term', 'last entry', 'zxid', 'digest', 'znodes', 'snapshots'], ...rows],
      ['snapshots', 'digest'],
    ),
    '',
    ...members.flatMap(notes),
    recommended === null
      ? 'No directory can be read that could carry the ensemble on. If all are gone for good: `muster refound`, from a backup.'
      : `Recommended survivor: member ${recommended}, whose last entry is furthest by term and index.`,
    '',
  ];
}

function cells({ directory, standing, olderCopy, runs }: SurveyedMember): readonly string[] {
  const lost = `${standing === 'lost' ? ', given up' : ''}${runs ? ', running' : ''}`;
  switch (directory.kind) {
    case 'absent':
    case 'empty':
    case 'unreadable':
      return [`${directory.kind}${lost}`];
    case 'foreign':
      return ['not the one that belongs here', ...logCells(directory)];
    case 'readable': {
      const { state, damage, snapshots } = directory;
      return [
        `${olderCopy ? 'older copy, ' : ''}${damage.length > 0 ? 'damaged' : 'whole'}${lost}`,
        ...logCells(directory),
        state === null ? '-' : hex(Number(state.zxid)),
        state?.digest ?? '-',
        String(state?.znodes ?? '-'),
        snapshots.map(({ index }) => index).join(' ') || '-',
      ];
    }
    default:
      return unreachable(directory);
  }
}

function logCells({
  term: newest,
  last,
}: {
  readonly term: number;
  readonly last: RecoveryPlan['appended'];
}): readonly string[] {
  return [String(newest), `${last.index} (term ${last.term})`];
}

function notes({ member, directory }: SurveyedMember): readonly string[] {
  const say = (text: string): string => `  member ${member}: ${text}`;
  if (directory.kind === 'unreadable') return [say(`${directory.error.what} (${directory.error.file})`)];
  if (directory.kind !== 'readable') return [];
  const { damage, fenced, votingBound, problem } = directory;
  return [
    ...damage.map(({ what, file, offset }) =>
      say(`${what} (${file}${offset === null ? '' : ` at byte ${offset}`})`),
    ),
    ...(votingBound === null ? [] : [say('it lost something that it had promised to keep')]),
    ...(fenced === null ? [] : [say(`it fenced itself: ${fenced}`)]),
    ...(problem === null ? [] : [say(`its store cannot be rebuilt: ${problem}`)]),
  ];
}

export interface Asked {
  /** The survivor that was asked for; null: none yet. */
  readonly survivor: number | null;
  /** The command line that goes on from here. */
  readonly command: (parts: string) => string;
}

export function planText(
  { plan, refusals, survey: { majority, recommended } }: RecoveryPreview,
  { survivor, command }: Asked,
): readonly string[] {
  if (plan !== null)
    return [
      ...planLines(plan),
      '',
      'Nothing was changed. To do it:',
      `  ${command(`--survivor ${plan.survivor} --confirm ${plan.id}`)}`,
    ];
  if (survivor !== null) {
    return [
      `Going on from member ${survivor} is refused:`,
      ...refusals.flatMap((refusal) => failureLines(refusal).map((line) => `  ${line}`)),
    ];
  }
  if (majority !== null) {
    return [
      `Nothing has to be recovered: ${majority.length} members can be started, and they are a majority.`,
      '  muster up',
    ];
  }
  return recommended === null
    ? []
    : [
        'Nothing was changed. To see what going on from it would mean:',
        `  ${command(`--survivor ${recommended}`)}`,
      ];
}

function planLines(plan: RecoveryPlan): readonly string[] {
  const { id, survivor, kept, committed, lost, unseen, appended, givenUp, seatsGivenUp } = plan;
  const indented = (lines: readonly string[]) => lines.map((line) => `             ${line}`);
  const entries = (range: NonNullable<RecoveryPlan['committed']>) =>
    indented(entryLines(range.entries.toReversed(), range.to - range.from + 1));
  return [
    `Plan ${id}: going on from member ${survivor} would`,
    `  keep       entries up to ${kept.last.index} of term ${kept.last.term}; ${committedText(kept.committedAtLeast)}`,
    ...(committed === null
      ? ['  commit     nothing that is not held by a majority already']
      : [
          `  commit     ${rangeText(committed)}, which no majority is seen to hold: their clients may not have been told`,
          ...entries(committed),
        ]),
    ...(plan.lostAtLeast === 0
      ? []
      : [
          `  lose       at least ${plan.lostAtLeast} committed ${plan.lostAtLeast === 1 ? 'entry' : 'entries'}, by the members' last reports`,
        ]),
    ...(lost.length === 0 && plan.lostAtLeast === 0
      ? ['  lose       nothing that any other directory can be seen to hold']
      : lost.flatMap((range) => [
          `  lose       ${rangeText(range)} of ${range.holder}, which may have been acknowledged`,
          ...entries(range),
        ])),
    ...(unseen.length === 0
      ? []
      : [
          `  not know   what ${named(unseen)} held: anything only they and others that are lost acknowledged is gone`,
        ]),
    `  append     entry ${appended.index} of term ${appended.term}: member ${survivor} is the only voter, every session ends, zxids go on above ${hex(zxidOf(term(appended.term), 0))}`,
    `  give up    the data directories of ${givenUp.length === 0 ? 'nobody' : named(givenUp)}: ${seatsGivenUp} seats can never come back`,
    ...plan.warnings.map((warning) => `  beware     ${warning}`),
    'Before it:',
    ...plan.preconditions.map(({ kind, what }) => `  ${kind.padEnd(12)}${what}`),
  ];
}

/** A member that found no majority since its start knows of no entry whether it is committed. */
function committedText(committedAtLeast: number): string {
  return committedAtLeast === 0
    ? 'of none it is known whether it is committed'
    : `up to ${committedAtLeast} they are known to be committed`;
}

function named(members: readonly number[]): string {
  return members.map((member) => `member ${member}`).join(', ');
}

function rangeText({ from, to }: { readonly from: number; readonly to: number }): string {
  return from === to ? `entry ${from}` : `entries ${from} to ${to}`;
}

/** What is to be run next, in order; `muster up` stays in the foreground. */
export function nextCommands(
  { lost, survivor }: Pick<RecoveryOutcome, 'lost' | 'survivor'>,
  {
    dataOption,
    elections,
    isUp,
  }: { readonly dataOption: string; readonly elections: 'automatic' | 'manual'; readonly isUp: boolean },
): readonly string[] {
  return [
    ...(isUp ? [] : [`muster up${dataOption}`]),
    // Nobody leads by itself then, not even the only voter.
    ...(elections === 'manual' ? [`muster campaign ${survivor}${dataOption}`] : []),
    ...lost.map((member) => `muster member replace ${member}${dataOption}`),
  ];
}

export function recoveredText(
  { survivor, lost, archive }: RecoveryOutcome,
  { next, isUp }: { readonly next: readonly string[]; readonly isUp: boolean },
): string {
  const others = lost.length === 0 ? '.' : ', one after the other.';
  const todo = isUp
    ? `Next: take the others in anew${others}`
    : `Next: start the ensemble and leave it running${lost.length === 0 ? '.' : `; then, in another terminal, take the others in anew${others}`}`;
  return [
    `Recovered from member ${survivor}. Its directory as it was is ${archive} in the data folder.`,
    ...(next.length === 0 ? [] : ['', todo, ...next.map((command) => `  ${command}`)]),
  ].join('\n');
}
