/** `recover --from`: compares copies of ZooKeeper's data directories, and writes a recovered one. */

import { resolve } from 'node:path';
import type { CopiesComparison } from '#api/outage/data-copies.ts';
import { hexId } from '#base/ids.ts';
import { ok } from '#base/result.ts';
import { quoteArgument } from '#control/console-server/invocation.ts';
import { withRemoval } from '#control/jobs/temporary-folder.ts';
import { writeForInstallation } from '#features/production/outage/file-browser/worker/manual-installation.ts';
import { type Comparison, compareCopies } from '#features/shared/copies/compare-copies.ts';
import { exportBranches } from '#features/shared/copies/export-branch.ts';
import { listLosses } from '#features/shared/copies/list-losses.ts';
import { serverLinesOf } from '#features/shared/copies/relate-histories.ts';
import { scanPaths } from '#features/shared/copies/scan-copies.ts';
import {
  checkOutput,
  checkOutside,
  confirmedPlan,
  incompleteFolder,
} from '#features/shared/copies/write-recovered.ts';
import { type FileOptions, selectionOf } from '../shared/file-options.ts';
import { withScanner } from '../shared/open-files.ts';
import { exitCodes, formatOf, printLine, printResult } from '../shared/outcome.ts';
import { muster } from '../shared/wording.ts';
import { fitTerminal } from '../shared/wrap.ts';
import { comparisonText, exportedText, stepsText } from './copies-text.ts';

export interface CopiesOptions extends Omit<FileOptions, 'dir'> {
  readonly from?: readonly string[];
  readonly out?: string;
  /** The text of `/zookeeper/config`. */
  readonly serverList?: string;
  readonly closeSessions?: boolean;
  readonly export?: string;
  readonly confirm?: string;
  readonly dryRun?: boolean;
}

const withoutServerList =
  'Without `--server-list ZOO_CFG`, the directory names no servers, and its first leader gives clients an empty `/zookeeper/config`.';

export function recoverCopies(options: CopiesOptions): Promise<void> {
  const { from = [], logs = [], serverList = '' } = options;
  const paths = [...from, ...logs].map((path) => resolve(path));
  const toWrite = (path: string | undefined) =>
    path === undefined || options.dryRun ? undefined : resolve(path);
  const targets = { out: toWrite(options.out), exportFile: toWrite(options.export) };
  return withScanner(options, async (reading) => {
    if (targets.out !== undefined) checkOutput(targets.out, paths);
    if (targets.exportFile !== undefined) checkOutside(targets.exportFile, paths);
    const selection = selectionOf(options);
    const scan = await scanPaths(paths, { ...reading, needsLatestTree: selection.limit === null });
    const comparison = await compareCopies(scan, { ...selection, closesSessions: options.closeSessions });
    const { view } = comparison;
    // Both are read first, because writing the directory changes the tree of the comparison.
    const dropsList = serverList === '' && serverLinesOf(comparison.tree.imported.tree).length > 0;
    const losses = await listLosses(comparison);
    const { exported, written } = await writeTargets(comparison, targets, options);

    const human = [comparisonText(view, losses), ...exported.map(exportedText)].join('\n\n');
    printResult(formatOf(options), { human, json: { ...view, losses, exported, written } });
    if (!options.json) {
      const next = written === null ? nextStep(view, options, exported.length > 0) : stepsText(written);
      // Commands are not wrapped, so that they can be copied.
      printLine(`\n${next}`);
      if (dropsList) printLine(fitTerminal(`\n${withoutServerList}`, process.stdout));
    }
    if (!view.plan?.isComplete) process.exitCode = exitCodes.refused;
    return ok(null);
  });
}

/**
 * Without `--confirm`, this writes the directory only if nothing is missing, and the export only if all input was read.
 * A wrong id is refused before anything is written.
 */
async function writeTargets(
  comparison: Comparison,
  { out, exportFile }: Readonly<Record<'out' | 'exportFile', string | undefined>>,
  { confirm: id, serverList = '' }: CopiesOptions,
) {
  const { plan, copies } = comparison.view;
  const isConfirmed = id !== undefined;
  const isAllRead = copies.every(({ state }) => state !== 'unknown');
  if (isConfirmed && (out !== undefined || !isAllRead)) confirmedPlan(comparison, id);
  const exported =
    exportFile !== undefined && (isAllRead || isConfirmed)
      ? await exportBranches(comparison, exportFile)
      : [];
  if (out === undefined || plan === null || !(plan.isComplete || isConfirmed))
    return { exported, written: null };
  const written = await withRemoval(incompleteFolder(out), () =>
    writeForInstallation(comparison, plan, { out, serverList }),
  );
  return { exported, written };
}

/** The command with the same input and the same point in time, and with these further arguments. */
function commandWith(options: CopiesOptions, further: readonly string[]): string {
  const { from = [], logs = [] } = options;
  const { limit } = selectionOf(options);
  const point = limit && [
    limit.isInclusive ? '--up-to' : '--before',
    limit.at.kind === 'zxid' ? hexId(limit.at.zxid) : new Date(limit.at.timeMs).toISOString(),
  ];
  const words = ['--from', ...from, ...logs, ...(point ?? []), ...further];
  return `  ${muster()} recover ${words.map((word) => quoteArgument(word)).join(' ')}`;
}

function nextStep(
  { plan, histories, copies }: CopiesComparison,
  options: CopiesOptions,
  isExported: boolean,
): string {
  if (plan === null) {
    const main = histories.find(({ relation }) => relation === 'main')?.id ?? '';
    const reason = copies.length === 1 ? 'ZooKeeper loads' : 'loses the fewest writes';
    return `Nothing was written. Choose the history to keep. This keeps ${main}, which ${reason}, and exports the rest:
${commandWith(options, ['--survivor', main, '--export', 'other-history.jsonl'])}`;
  }
  const { survivor } = selectionOf(options);
  const kept = [
    ...(survivor === null ? [] : ['--survivor', survivor]),
    ...(options.export === undefined || isExported || plan.isComplete ? [] : ['--export', options.export]),
    ...(options.serverList ? ['--server-list', options.serverList.replaceAll('\n', ',')] : []),
    ...(options.closeSessions ? ['--close-sessions'] : []),
    ...['--out', options.out ?? 'recovered'],
  ];
  if (plan.isComplete) return `To write the data directory:\n${commandWith(options, kept)}`;
  return `No data directory was written. Add any other copy or backup that you have. To accept this result:
${commandWith(options, [...kept, '--confirm', plan.id])}`;
}
