/** The `backup` commands for a cluster that Muster does not run. */

import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import type { RemoteBackupList, TakenRemoteBackup } from '#api/recovery/backups.ts';
import { hexId } from '#base/ids.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { sizeText } from '#base/size-text.ts';
import { hostContext, stateFolder } from '#control/console-server/state-folder.ts';
import { tryFileOperation } from '#control/jobs/file-errors.ts';
import { findBackups } from '#features/production/outage/backups/backup-folders.ts';
import type { BackupRequest } from '#features/production/outage/backups/jobs.ts';
import { takeRemoteBackup } from '#features/production/outage/backups/worker/take-backup.ts';
import { checkSources, isHostSource, refusedSourceText } from '#features/production/outage/hosts/sources.ts';
import { backupErrors } from '#i18n/messages/backup.en.ts';
import { remoteBackupErrors } from '#i18n/messages/remote-backup.en.ts';
import { countText } from '../shared/count-text.ts';
import {
  type CliFailure,
  exitCodes,
  type FormatOptions,
  formatOf,
  printResult,
  reportFailure,
  showStatus,
  toCliFailure,
  usageFailure,
} from '../shared/outcome.ts';
import { selectConnection } from '../shared/select-connection.ts';
import { stopSignals } from '../shared/stop-signals.ts';
import { table } from '../shared/table.ts';
import { cliMessage, shown } from '../shared/wording.ts';

export interface RemoteBackupOptions extends FormatOptions {
  readonly connection?: string;
  readonly sudo?: boolean;
  readonly folder?: string;
  readonly keep?: number;
}

function selectCluster(
  named: readonly string[],
  options: RemoteBackupOptions,
): Result<Pick<BackupRequest, 'sources' | 'connection' | 'sudo'>, CliFailure> {
  const other = named.find((source) => !isHostSource(source));
  if (other !== undefined)
    return fail(
      usageFailure(
        `"${refusedSourceText(other)}" is not a server, such as ssh://HOST or docker://CONTAINER.`,
        cliMessage`Name the folder of a new backup with --folder. To convert a data directory, use \`muster backup import\`.`,
      ),
    );
  const checked = checkSources(named);
  if (!checked.ok) return fail(toCliFailure(checked.error));
  if (options.connection === undefined)
    return ok({ sources: named, connection: null, sudo: options.sudo === true });
  const saved = selectConnection(options, false);
  if (!saved.ok) return saved;
  const { id, name, hosts = [], sudo = false } = saved.value;
  return ok({
    sources: named.length > 0 ? named : hosts,
    connection: id === '' ? null : { id, name },
    sudo: options.sudo ?? sudo,
  });
}

export async function takeFromHosts(named: readonly string[], options: RemoteBackupOptions): Promise<void> {
  const format = formatOf(options);
  const cluster = selectCluster(named, options);
  if (!cluster.ok) return reportFailure(cluster.error, format);
  if (cluster.value.sources.length === 0)
    return reportFailure(toCliFailure(remoteBackupErrors.noHosts({ name: `${options.connection}` })), format);
  const { folder = null, keep = null } = options;
  const [signals, cancellation] = [stopSignals(), new AbortController()];
  void signals.requested.then(() => cancellation.abort());
  const taken = await takeRemoteBackup(
    { ...cluster.value, folder, keep, home: stateFolder(hostContext()) },
    { signal: cancellation.signal, onProgress: (text) => showStatus(shown(text)) },
  ).finally(signals.release);
  if (!taken.ok) return reportFailure(toCliFailure(taken.error), format);
  printResult(format, { human: takenText(taken.value), json: taken.value });
  if (taken.value.backup.incomplete !== undefined) process.exitCode = exitCodes.refused;
}

function takenText({
  backup,
  server,
  mode,
  snapshot,
  transactions,
  digest,
  removed,
  notes,
}: TakenRemoteBackup): string {
  return [
    `${backup.file}: ${countText(backup.znodes, 'znode')} up to ${hexId(backup.zxid)}, ${sizeText(backup.sizeBytes)}`,
    `Read from ${server} (${mode ?? 'not serving'}): ${snapshot} and ${countText(transactions, 'later transaction')}.`,
    digest === 'matches'
      ? "The file was read back, and its tree has the server's digest."
      : 'The file was read back. The server has logged no digest to compare it with.',
    backup.incomplete === undefined
      ? 'It has every write that was acknowledged before the backup began.'
      : 'Warning: It may lack acknowledged writes, so it is marked as incomplete.',
    ...notes,
    ...(removed.length === 0 ? [] : [`Deleted ${countText(removed.length, 'older backup')}.`]),
  ]
    .map(shown)
    .join('\n');
}

export async function knownBackups(
  named: readonly string[],
  options: RemoteBackupOptions,
): Promise<Result<RemoteBackupList, CliFailure>> {
  const cluster = selectCluster(named, options);
  if (!cluster.ok) return cluster;
  const { sources, connection } = cluster.value;
  const list = await tryFileOperation(() =>
    findBackups(stateFolder(hostContext()), [...sources, connection?.id ?? '']),
  );
  return list.ok ? list : fail(toCliFailure(list.error));
}

/** `location` is a file, or the name of one of the connection's backups. */
export async function findBackupFile(
  location: string,
  options: RemoteBackupOptions,
): Promise<Result<string, CliFailure>> {
  if (existsSync(location)) return ok(resolve(location));
  const list = await knownBackups([], options);
  if (!list.ok) return list;
  const found = list.value.backups.find(({ name }) => name === location);
  return found === undefined
    ? fail(toCliFailure(backupErrors.notFound({ backup: location })))
    : ok(found.file);
}

export async function listRemoteBackups(
  named: readonly string[],
  options: RemoteBackupOptions,
): Promise<void> {
  const list = await knownBackups(named, options);
  if (!list.ok) return reportFailure(list.error, formatOf(options));
  const rows = list.value.backups.map(({ zxid, znodes, sizeBytes, file }) => [
    hexId(zxid),
    String(znodes),
    sizeText(sizeBytes),
    file,
  ]);
  const lines = [
    rows.length === 0
      ? 'No backup of this cluster is known on this computer.'
      : table([['up to', 'znodes', 'size', 'backup'], ...rows]),
    ...list.value.unreadable.map(({ name, problem }) => `${name}: ${shown(problem)}`),
  ];
  printResult(formatOf(options), { human: lines.join('\n'), json: list.value });
}
