/** `force-snapshot`: makes running Apache servers write their tree to disk. */

import type { Command } from 'commander';
import { transactionsForSnapshots } from '#base/forced-snapshots.ts';
import { hexId } from '#base/ids.ts';
import { paddingTransactionsMax } from '#base/limits.ts';
import { ok } from '#base/result.ts';
import { integerParser } from '../shared/option-values.ts';
import { formatOf, printResult, reportFailure, showStatus, usageFailure } from '../shared/outcome.ts';
import { type TreeOptions, withTree, withTreeOptions } from '../shared/tree-job.ts';
import { muster } from '../shared/wording.ts';

const help = () => `
ZooKeeper starts a snapshot and a new transaction log after at most snapCount transactions. This command
sends enough transactions for two snapshots, and changes no znode. Use it if the files of a running server
were deleted. The folder version-2 must exist and have room for both snapshots, or the server exits.

Example:
  $ ${muster()} force-snapshot --connection zk-1:2181 --allow-writes zk-1:2181`;

export function addForceSnapshotCommand(program: Command): void {
  withTreeOptions(program.command('force-snapshot'), { writes: true })
    .description('make running ZooKeeper servers write a snapshot')
    .option(
      '--snap-count <count>',
      'the snapCount of the servers',
      integerParser({ min: 2, max: 2 ** 31 - 1 }),
      100_000,
    )
    .addHelpText('after', help())
    .action(forceSnapshot);
}

async function forceSnapshot(options: TreeOptions & { readonly snapCount: number }): Promise<void> {
  if (options.connection === undefined)
    return reportFailure(
      usageFailure('No cluster was specified.', 'Name it with --connection.'),
      formatOf(options),
    );
  const transactions = transactionsForSnapshots(options.snapCount);
  await withTree(
    options,
    async ({ send }) => {
      let zxid = '0';
      for (let done = 0; done < transactions; done += paddingTransactionsMax) {
        showStatus(`Sending: ${done} of ${transactions} transactions`);
        const sent = await send('tree.padLog', {
          count: Math.min(paddingTransactionsMax, transactions - done),
        });
        showStatus(null);
        if (!sent.ok) return sent;
        zxid = sent.value.zxid;
      }
      printResult(formatOf(options), {
        human: `Sent ${transactions} transactions, up to zxid ${hexId(zxid)}. A client cannot see the snapshots, so check the files with \`${muster()} collect --with-data\` and \`${muster()} diagnose\` before you stop a server.`,
        json: { transactions, zxid },
      });
      return ok(null);
    },
    { writes: true },
  );
}
