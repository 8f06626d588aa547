/** Formats the directory scan, plan and result of a forced quorum recovery. */

import type { EngineTerms } from '#api/engine/engine-terms.ts';
import type { Decision } from '#api/recovery/next-step.ts';
import type {
  RecoveryOutcome,
  RecoveryPlan,
  RecoveryPreview,
  RecoveryScan,
  ScannedMember,
} from '#api/recovery/recovery.ts';
import { unreachable } from '#base/assert.ts';
import { hex, term, zxidOf } from '#base/ids.ts';
import { entryLines } from '../log/entry-lines.ts';
import { countText } from '../shared/count-text.ts';
import { failureLines } from '../shared/outcome.ts';
import { fitTable } from '../shared/table.ts';
import { muster, shown } from '../shared/wording.ts';
import { hasLostLines, noRecordLine, wouldLoseLines } from './lost-writes-text.ts';

export function scanText(
  { members, recommended, unassisted }: RecoveryScan,
  terms: EngineTerms,
): readonly string[] {
  const rows = members.map((member) => [String(member.member), ...cells(member, terms)]);
  return [
    'Data directories:',
    '',
    fitTable(
      [['member', 'directory', terms.term, 'last entry', 'zxid', 'digest', 'znodes', 'snapshots'], ...rows],
      ['snapshots', 'digest'],
    ),
    '',
    ...members.flatMap(notes),
    unassisted
      ? 'Unassisted drill: no recommendation. `--survivor N` previews a forced recovery.'
      : recommended === null
        ? `No data directory is usable. If all are permanently lost, run \`${muster()} rebuild\` with a backup.`
        : `Recommended survivor: member ${recommended}, which has the most up-to-date log.`,
    '',
  ];
}

function cells(
  { directory, membership, olderCopy, runs }: ScannedMember,
  terms: EngineTerms,
): readonly string[] {
  const lost = `${membership === 'lost' ? ', fenced' : ''}${runs ? ', running' : ''}`;
  switch (directory.kind) {
    case 'absent':
    case 'empty':
    case 'unreadable':
    case 'server':
      return [`${directory.kind}${lost}`];
    case 'foreign':
      return ['identity mismatch', ...logCells(directory, terms)];
    case 'readable': {
      const { state, damage, snapshots } = directory;
      return [
        `${olderCopy ? 'older copy, ' : ''}${damage.length > 0 ? 'damaged' : 'intact'}${lost}`,
        ...logCells(directory, terms),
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

function logCells(
  { term: newest, last }: { readonly term: number; readonly last: RecoveryPlan['appended'] },
  terms: EngineTerms,
): readonly string[] {
  return [String(newest), `${last.index} (${terms.term} ${last.term})`];
}

function notes({ member, directory }: ScannedMember): readonly string[] {
  const note = (text: string): string => `  member ${member}: ${text}`;
  if (directory.kind === 'unreadable')
    return [note(`${shown(directory.error.what)} (${directory.error.file})`)];
  if (directory.kind !== 'readable') return [];
  const { damage, fenced, votingBound, problem } = directory;
  return [
    ...damage.map(({ what, file, offset }) =>
      note(`${shown(what)} (${file}${offset === null ? '' : ` at byte ${offset}`})`),
    ),
    ...(votingBound === null ? [] : [note('lost data that it may have acknowledged')]),
    ...(fenced === null ? [] : [note(`fenced itself: ${shown(fenced)}`)]),
    ...(problem === null ? [] : [note(`cannot rebuild the store: ${shown(problem)}`)]),
  ];
}

export interface PlanTextOptions {
  /** Null if --survivor was omitted. */
  readonly survivor: number | null;
  /** Appended to the suggested commands. */
  readonly dataOption: string;
  readonly terms: EngineTerms;
}

export function planText(
  { plan, refusals, scan: { majority, recommended } }: RecoveryPreview,
  { survivor, dataOption, terms }: PlanTextOptions,
): readonly string[] {
  const command = (parts: string) => `${muster()} recover${dataOption} ${parts}`;
  if (plan !== null)
    return [
      ...planLines(plan, terms),
      '',
      ...(plan.lostWrites === undefined ? [noRecordLine] : wouldLoseLines(plan.lostWrites)),
      '',
      'Nothing was changed. To apply the plan:',
      `  ${command(`--survivor ${plan.survivor} --confirm ${plan.id}`)}`,
    ];
  if (survivor !== null) {
    return [
      `Cannot recover from member ${survivor}:`,
      ...refusals.flatMap((refusal) => failureLines(refusal).map((line) => `  ${line}`)),
    ];
  }
  if (majority !== null) {
    return [
      `No recovery is needed: ${majority.length} members can start and form a quorum.`,
      `  ${muster()} up${dataOption}`,
    ];
  }
  return recommended === null
    ? []
    : [
        'Nothing was changed. To preview a recovery from this member:',
        `  ${command(`--survivor ${recommended}`)}`,
      ];
}

/** The ways to continue, the one that keeps the most first. */
export function choiceLines(choices: Decision['choices'], dataOption: string): readonly string[] {
  return choices.flatMap(({ title, why, preview, lostWrites, calls }, index) => [
    `Choice ${index + 1}${index === 0 ? ' (recommended)' : ''}: ${shown(title)}`,
    ...[
      ...[why, ...preview].map(shown),
      ...wouldLoseLines(lostWrites),
      ...calls.map(
        ({ command }) => `${muster()} ${command.replace(' --confirm', () => `${dataOption} --confirm`)}`,
      ),
    ].map((line) => `  ${line}`),
    '',
  ]);
}

function planLines(plan: RecoveryPlan, terms: EngineTerms): readonly string[] {
  const { id, survivor, kept, committed, lost, unseen, appended, givenUp, removedIncarnations } = plan;
  const indented = (lines: readonly string[]) => lines.map((line) => `             ${line}`);
  const entries = (range: NonNullable<RecoveryPlan['committed']>) =>
    indented(entryLines(range.entries.toReversed(), range.to - range.from + 1, terms.term));
  const lostEntries = countText(plan.lostAtLeast, `${terms.committed} entry`, `${terms.committed} entries`);
  return [
    `Plan ${id}: force quorum recovery from member ${survivor}`,
    `  keep       entries up to ${kept.last.index} of ${terms.term} ${kept.last.term}; ${committedText(kept.committedAtLeast, terms)}`,
    ...(committed === null
      ? ['  commit     no entries beyond those already on a majority']
      : [
          `  commit     ${rangeText(committed)}, not found on a majority and possibly never acknowledged`,
          ...entries(committed),
        ]),
    ...(plan.lostAtLeast === 0
      ? []
      : [
          `  lose       at least ${lostEntries} missing from this log, according to the members' last reports`,
        ]),
    ...(lost.length === 0 && plan.lostAtLeast === 0
      ? ['  lose       no entries found in other readable directories']
      : lost.flatMap((range) => [
          `  lose       ${rangeText(range)} of ${range.holder}, which may have been acknowledged`,
          ...entries(range),
        ])),
    ...(unseen.length === 0
      ? []
      : [`  unknown    data of ${memberList(unseen)}: writes stored only on lost members are lost`]),
    `  append     entry ${appended.index} of ${terms.term} ${appended.term}: member ${survivor} becomes the only voter, ` +
      `all sessions expire, zxids continue above ${hex(zxidOf(term(appended.term), 0))}`,
    `  fence      ${givenUp.length === 0 ? 'no members' : memberList(givenUp)}: ${removedIncarnations} incarnations can never rejoin`,
    ...plan.warnings.map((warning) => `  warning    ${shown(warning)}`),
    'Preconditions:',
    ...plan.preconditions.map(({ kind, what }) => `  ${kind.padEnd(12)}${shown(what)}`),
  ];
}

/** A member that has not reached a quorum since it started does not know the commit index. */
function committedText(committedAtLeast: number, { commit, index, committed }: EngineTerms): string {
  return committedAtLeast === 0
    ? `the ${commit} ${index} is unknown`
    : `of those, ${committed} at least up to ${committedAtLeast}`;
}

function memberList(members: readonly number[]): string {
  return members.map((member) => `member ${member}`).join(', ');
}

function rangeText({ from, to }: { readonly from: number; readonly to: number }): string {
  return from === to ? `entry ${from}` : `entries ${from} to ${to}`;
}

/** The commands to run after the recovery, in order. */
export function nextCommands(
  { lost, survivor }: Pick<RecoveryOutcome, 'lost' | 'survivor'>,
  {
    dataOption,
    elections,
    isUp,
  }: { readonly dataOption: string; readonly elections: 'automatic' | 'manual'; readonly isUp: boolean },
): readonly string[] {
  return [
    ...(isUp ? [] : [`${muster()} up${dataOption}`]),
    // With manual elections, even a sole voter must be told to campaign.
    ...(elections === 'manual' ? [`${muster()} campaign ${survivor}${dataOption}`] : []),
    ...lost.map((member) => `${muster()} member replace ${member}${dataOption}`),
  ];
}

export function recoveredText(
  { survivor, lost, archive, lostWrites }: RecoveryOutcome,
  { next, isUp }: { readonly next: readonly string[]; readonly isUp: boolean },
): string {
  const others = lost.length === 0 ? '.' : ' one at a time.';
  const todo = isUp
    ? `Next: replace the lost members${others}`
    : `Next: start the ensemble${lost.length === 0 ? '.' : `; then, in another terminal, replace the lost members${others}`}`;
  return [
    `Recovered from member ${survivor}. Its original data directory was copied to ${archive} in the data folder.`,
    ...hasLostLines(lostWrites),
    ...(next.length === 0 ? [] : ['', todo, ...next.map((command) => `  ${command}`)]),
  ].join('\n');
}
