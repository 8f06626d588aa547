/** The arguments of the `muster` commands that a plan runs on the operator's computer. */

import { escapeControls, shellQuote } from '#base/command-text.ts';
import { transactionsForSnapshots } from '#base/forced-snapshots.ts';
import { recoveredFolder } from '../actions.ts';
import type { Member, Recovery, RepairSituation } from '../situation.ts';

export const musterCommand = (words: readonly string[]): string =>
  ['muster', ...words.map((word) => shellQuote(escapeControls(word)))].join(' ');

export const savedTreeFile = ({ site }: Member, folder: string): string =>
  `before-${folder}-${site.name}.jsonl`;

const forWriting = (connection: string) => ['--connection', connection, '--allow-writes', connection];

export const exportArguments = (file: string, connection: string) => [
  'export',
  '/',
  file,
  '--replace',
  '--connection',
  connection,
];

/** The choice of the import has named the versions that are too high, so `--keep-versions` need not ask again. */
export const importArguments = (file: string, connection: string) => [
  'import',
  file,
  ...forWriting(connection),
  '--existing',
  'unchanged',
  '--keep-versions',
];

const snapCountOf = ({ members }: RepairSituation) => Math.max(...members.map(({ snapCount }) => snapCount));

/** What `force-snapshot` sends with `snapshotArguments`. */
export const forcedTransactions = (situation: RepairSituation): number =>
  transactionsForSnapshots(snapCountOf(situation));

export const snapshotArguments = (situation: RepairSituation, connection: string) => [
  'force-snapshot',
  ...forWriting(connection),
  '--snap-count',
  String(snapCountOf(situation)),
];

/** `recover` exits with 1 even after a confirmed loss, so only `result` shows its success. Null if it has nothing to write. */
export function recoverArguments(
  kind: 'recover' | 'export',
  recovery: Recovery,
  { confirmed }: RepairSituation,
) {
  const { plan, inputs, survivor, exportFile, branches, serverList, closesSessions } = recovery;
  const folder = recoveredFolder(recovery);
  const typed = confirmed.find((id) => id === plan.id);
  const output = [
    ...(serverList ? ['--server-list', serverList] : []),
    ...(closesSessions ? ['--close-sessions'] : []),
    ...['--out', folder, ...(typed === undefined ? [] : ['--confirm', typed])],
  ];
  const words = [
    'recover',
    '--from',
    ...inputs.map((path) => path.replace(/^-/, './-')),
    ...(survivor === null ? [] : ['--survivor', survivor]),
    ...(branches.length === 0 ? [] : ['--export', exportFile]),
    ...(kind === 'export' ? [] : output),
  ];
  const result = kind === 'export' ? branches.at(-1)?.file : `${folder}/version-2`;
  return result === undefined ? null : { words, result };
}
