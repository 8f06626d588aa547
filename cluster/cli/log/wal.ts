/** `wal inspect|verify|export`: read-only access to data directories. */

import type { Command } from 'commander';
import { type EngineTerms, engineTerms } from '#api/engine/engine-terms.ts';
import { byImplementation } from '#api/engine/engines.ts';
import { withTemporaryFolder } from '#control/jobs/temporary-folder.ts';
import type { Moment } from '#zookeeper-files/input/configured-directories.ts';
import { parseMember } from '../member/members.ts';
import { parseLogIndex } from '../shared/ids.ts';
import { withFolderOptions } from '../shared/offline-folder.ts';
import { collect, parsePositiveInteger } from '../shared/option-values.ts';
import { formatOf, reportFailure, usageFailure } from '../shared/outcome.ts';
import { cliMessage, muster } from '../shared/wording.ts';
import { embeddedWal } from './wal-embedded.ts';
import {
  type ExportOptions,
  selectTargets,
  type Target,
  type WalCommands,
  type WalOptions,
} from './wal-targets.ts';
import { zooKeeperWal } from './wal-zookeeper.ts';

const engines = byImplementation<WalCommands>({ embedded: embeddedWal, zookeeper: zooKeeperWal });

export function addWalCommands(program: Command): void {
  const command = program.command('wal').description('inspect data directories (read-only)');
  walCommand(command, 'inspect')
    .description('show the log, snapshots, term, ballot or epochs, membership and any corruption')
    .argument('[member]', 'member id (default: all members)', parseMember)
    .addHelpText('after', `\nExample:\n  $ ${muster()} wal inspect 2`)
    .action((member: number | undefined, options: WalOptions) =>
      withTargets(member, options, (wal, targets, terms) => wal.inspect(targets, options, terms)),
    );
  walCommand(command, 'verify')
    .description('verify all files and report what the next start will do')
    .argument('[member]', 'member id (default: all members)', parseMember)
    .addHelpText(
      'after',
      `\nExit code 1 unless every data directory is intact.\n\nExample:\n  $ ${muster()} wal verify`,
    )
    .action((member: number | undefined, options: WalOptions) =>
      withTargets(member, { ...options, when: 'nextStart' }, (wal, targets) => wal.verify(targets, options)),
    );
  walCommand(command, 'export')
    .description('print decoded log entries as JSON lines')
    .argument('[member]', 'member id', parseMember)
    .option('--from <index>', 'first index, or zxid on the ZooKeeper engine', parseLogIndex, 1)
    .option('--count <count>', 'number of entries (default: all)', parsePositiveInteger)
    .addHelpText('after', `\nExample:\n  $ ${muster()} wal export 2 --from 100 --count 10`)
    .action((member: number | undefined, options: ExportOptions) =>
      withTargets(member, options, (wal, [target, ...others]) =>
        target === undefined || others.length > 0
          ? reportFailure(memberRequired, formatOf(options))
          : wal.export(target, options),
      ),
    );
}

function walCommand(parent: Command, name: string): Command {
  return withFolderOptions(parent.command(name))
    .option(
      '--dir <path>',
      "read this data directory, or an archive of ZooKeeper's; can be repeated",
      collect,
    )
    .option('--logs <folder>', "for each --dir: ZooKeeper's dataLogDir, if it differs from dataDir", collect);
}

/** Runs `action` on the selected data directories. */
async function withTargets(
  member: number | undefined,
  options: WalOptions & { readonly when?: Moment },
  action: (wal: WalCommands, targets: readonly Target[], terms: EngineTerms) => void | Promise<void>,
): Promise<void> {
  await withTemporaryFolder(async (folder) => {
    const selected = await selectTargets(member ?? null, options, options.when ?? 'now', folder);
    if (!selected.ok) return reportFailure(selected.error, formatOf(options));
    const { engine, targets, release } = selected.value;
    try {
      await action(engines[engine], targets, engineTerms[engine]);
    } finally {
      release();
    }
  });
}

const memberRequired = usageFailure(
  "Only one member's log can be exported at a time.",
  cliMessage`Specify a member: \`muster wal export 1\`, or one --dir.`,
);
