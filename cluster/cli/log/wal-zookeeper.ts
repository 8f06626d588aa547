/** `wal inspect|verify|export` for the data directories of Apache ZooKeeper. */

import { isSystemError } from '#control/jobs/file-errors.ts';
import { scanServer } from '#features/shared/server-scan/worker/server-scan.ts';
import { incompleteWarning } from '#features/shared/tree-files/incomplete-tree.ts';
import { errorText } from '#i18n/error.ts';
import { recordView } from '#zookeeper-files/log/record-view.ts';
import { ServerLogReader } from '#zookeeper-files/log/server-log.ts';
import {
  exitCodes,
  formatOf,
  markIncomplete,
  printLine,
  printResult,
  reportFailure,
  showStatus,
} from '../shared/outcome.ts';
import { conditionOf, fileTable, problemLines, startLines } from '../shared/server-files-text.ts';
import { muster, shown } from '../shared/wording.ts';
import { type Target, title, type WalCommands, type WalOptions } from './wal-targets.ts';

export const zooKeeperWal: WalCommands = {
  inspect: (targets, options) => scan(targets, options, 'inspect'),
  verify: (targets, options) => scan(targets, options, 'verify'),

  async export({ server: _, resolved, ...target }, { from, count = Number.POSITIVE_INFINITY, ...options }) {
    markIncomplete(resolved?.unread.map(incompleteWarning) ?? []);
    const entries: unknown[] = [];
    let written = 0;
    try {
      const log = await new ServerLogReader().read(resolved?.logs ?? target.logs ?? target.folder);
      for await (const record of log.records(from, 'newer')) {
        const entry = { ...recordView(record, Number.POSITIVE_INFINITY), change: record.txn?.change ?? null };
        const line = JSON.stringify(entry, encodeField);
        if (options.json === true) entries.push(JSON.parse(line));
        else printLine(line);
        written += 1;
        if (written === count) break;
      }
    } catch (failure) {
      if (!isSystemError(failure)) throw failure;
      const error = {
        code: 'unreadable',
        what: errorText(failure),
        meaning: '',
        todo: 'Check the permissions.',
      };
      reportFailure({ ...error, exit: exitCodes.refused, facts: {} }, formatOf(options));
      return;
    }
    if (options.json === true) printResult('json', { human: '', json: { ...target, entries } });
  },
};

/** Reads the field from its object, because `JSON.stringify` converts a Buffer before it calls a replacer. */
function encodeField(this: Record<string, unknown>, name: string, value: unknown): unknown {
  const field = this[name];
  if (field instanceof Uint8Array) return Buffer.from(field).toString('base64');
  return name === 'problem' ? String(field) : value;
}

async function scan(
  targets: readonly Target[],
  options: WalOptions,
  command: 'inspect' | 'verify',
): Promise<void> {
  const results = [];
  for (const { server, resolved, ...target } of targets) {
    showStatus(`Checking ${results.length + 1} of ${targets.length}`);
    const holds = await scanServer(
      resolved ?? { data: target.folder, logs: target.logs ?? target.folder },
      server ?? { id: target.member },
    );
    const unread = resolved?.unread ?? [];
    results.push({
      ...target,
      unread,
      isWhole: unread.length === 0 && conditionOf(holds) === 'intact',
      holds,
    });
  }
  const sections = results.map(({ holds, unread, ...target }) => [
    `${title(target)}: ${unread.length > 0 ? 'unknown' : conditionOf(holds)}`,
    ...(target.pendingSettings === undefined
      ? []
      : [
          `  Checked with the changes to zoo.cfg that take effect at the next start: ${target.pendingSettings.join(', ')}`,
        ]),
    ...(command === 'inspect' && holds.kind === 'server' ? [fileTable(holds)] : []),
    ...[...unread, ...problemLines(holds), ...(unread.length > 0 ? [] : startLines(holds))].map(
      (line) => `  ${shown(line)}`,
    ),
  ]);
  if (options.dir !== undefined && targets.length > 1)
    sections.push([
      `Each directory was checked by itself. \`${muster()} recover --from\` compares their transactions.`,
    ]);
  printResult(formatOf(options), {
    human: sections.map((lines) => lines.join('\n')).join('\n\n'),
    json: { directories: results },
  });
  if (
    results.some(({ isWhole, holds, unread }) =>
      command === 'verify' ? !isWhole : unread.length > 0 || holds.kind !== 'server',
    )
  )
    process.exitCode = exitCodes.refused;
}
