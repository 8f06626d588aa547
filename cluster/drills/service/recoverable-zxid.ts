/** Determines which data is still recoverable once the injection has completed. */
import type { RecoveryScan } from '#api/recovery/recovery.ts';
import type { InvokeCommand } from '#app/execute.ts';
import type { Drill } from '#drills/drill-file.ts';
import type { Observation } from '#drills/observation.ts';
import { resolveVariables, type Variables } from '#drills/variables.ts';
import { LocalizedError } from '#i18n/error.ts';
import { drillsMessages } from '#i18n/messages/drills.en.ts';

/** The highest zxid on a survivor or in a backup, in decimal; null if the drill expects no loss. */
export async function findRecoverableZxid(
  { expectedLoss }: Drill,
  {
    variables,
    observation,
    send,
    scan,
  }: {
    readonly variables: Variables;
    readonly observation: Observation;
    readonly send: InvokeCommand;
    /** Null if the directories have not been read yet. */
    readonly scan: RecoveryScan | null;
  },
): Promise<string | null> {
  switch (expectedLoss.kind) {
    case 'none':
      return null;
    case 'survivors': {
      const members = expectedLoss.of.map((name) => Number(resolveVariables(name, variables, observation)));
      return maxZxid(zxidsOf(scan ?? (await scanDirectories(send)), members));
    }
    case 'backup':
      return maxZxid(await backupZxids(send));
  }
}

export async function scanDirectories(send: InvokeCommand): Promise<RecoveryScan> {
  const scan = await send('recovery.inspect', {});
  if (!scan.ok) throw new LocalizedError(drillsMessages.scanFailed({ reason: scan.error.what }));
  return scan.value;
}

function zxidsOf({ members }: RecoveryScan, survivors: readonly number[]): readonly string[] {
  return members.flatMap(({ member, directory }) =>
    survivors.includes(member) && 'state' in directory && directory.state !== null
      ? [directory.state.zxid]
      : [],
  );
}

async function backupZxids(send: InvokeCommand): Promise<readonly string[]> {
  const listed = await send('backup.list', {});
  if (!listed.ok) throw new LocalizedError(drillsMessages.listBackupsFailed({ reason: listed.error.what }));
  return listed.value.backups.map(({ zxid }) => zxid);
}

/** 0 for an empty list: nothing is recoverable. */
export function maxZxid(zxids: readonly string[]): string {
  return String(zxids.map(BigInt).reduce((a, b) => (a > b ? a : b), 0n));
}
