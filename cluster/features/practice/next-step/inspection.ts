/** Reads the data directories, and judges whether they can form a quorum. */

import { existsSync, lstatSync, readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import type { Outcome } from '#api/errors.ts';
import { isEnsembleServing } from '#api/findings/findings.ts';
import type { ScannedMember, ServerDirectory } from '#api/recovery/recovery.ts';
import { majorityOf } from '#base/majority.ts';
import { ok } from '#base/result.ts';
import { isSystemError } from '#control/jobs/file-errors.ts';
import { memberFolders } from '#control/supervisor/data-folder.ts';
import type { ChangeEnvironment } from '#control/supervisor/environment.ts';
import type { DisplayText } from '#i18n/message.ts';
import { nextStepMessages as messages } from '#i18n/messages/next-step.en.ts';
import { versionFoldersOf } from '../recovery/known-server.ts';
import { type LastResortSource, planLastResort } from './last-resort.ts';
import type { Directory, Inspection } from './situation.ts';

export type DirectorySource = Pick<LastResortSource, 'recovery'> &
  Pick<ChangeEnvironment, 'ensembleStore' | 'memberProcesses'>;
export type InspectionSource = DirectorySource & LastResortSource;

/** The errors with which a member rejects the content of its data directory. */
const dataErrors: ReadonlySet<string | null> = new Set(['corrupt', 'missing', 'olderCopy', 'removedMember']);

export async function inspectDirectories(
  source: InspectionSource,
  ensemble: EnsembleView,
): Outcome<Inspection> {
  const judged = await judgeDirectories(source, ensemble);
  if (!judged.ok) return judged;
  const { scan, ...inspection } = judged.value;
  if (inspection.hasQuorum || isEnsembleServing(ensemble)) return ok({ ...inspection, lastResort: null });
  const lastResort = await planLastResort(source, scan);
  return lastResort.ok
    ? ok({ ...inspection, lastResort: lastResort.value.step, decide: lastResort.value.decide })
    : lastResort;
}

export async function judgeDirectories(source: DirectorySource, { engine, health }: EnsembleView) {
  const scan = await source.recovery.scan();
  if (!scan.ok) return scan;
  const { members, majority } = scan.value;
  const directories = new Map(members.map((member) => [member.member, judgeDirectory(source, member)]));
  const usable = members.filter(
    ({ member, membership }) => membership === 'voter' && directories.get(member)?.state === 'usable',
  );
  const hasQuorum = engine === 'zookeeper' ? usable.length >= majorityOf(health.total) : majority !== null;
  return ok({ scan: scan.value, directories, hasQuorum });
}

/** Changes whenever a file of the member's data or configuration does. */
export function filesChangedAtMs(dataFolder: string, id: number): number {
  const directory = dirname(memberFolders(dataFolder, id).data);
  const namesIn = (folder: string, recursive: boolean) => {
    try {
      return readdirSync(folder, { recursive, encoding: 'utf8' });
    } catch (failure) {
      // The inspection reports a folder that is missing or unreadable.
      if (isSystemError(failure)) return [];
      throw failure;
    }
  };
  return namesIn(directory, false)
    .filter((name) => /^(data|conf$)/.test(name))
    .flatMap((name) => [name, ...namesIn(join(directory, name), true).map((file) => join(name, file))])
    .reduce(
      (latest, name) =>
        Math.max(latest, lstatSync(join(directory, name), { throwIfNoEntry: false })?.ctimeMs ?? 0),
      0,
    );
}

/** The error of the member's last exit, unless its files have changed since. */
export function unresolvedError({ ensembleStore, memberProcesses }: DirectorySource, id: number) {
  const member = memberProcesses.get(id);
  if (member?.state.kind !== 'crashed' || member.state.code === null) return null;
  return filesChangedAtMs(ensembleStore.path, id) > (member.crashedAtMs ?? 0) ? null : member.state;
}

function judgeDirectory(source: DirectorySource, scanned: ScannedMember): Directory {
  const { member, directory } = scanned;
  const { engine, path } = source.ensembleStore;
  const own = dirname(memberFolders(path, member).data);
  const folders =
    engine === 'zookeeper' ? versionFoldersOf(path, member).filter((it) => existsSync(join(own, it))) : [];
  const position: Directory['position'] =
    directory.kind === 'readable'
      ? [directory.last.term, directory.last.index]
      : [directory.kind === 'server' ? Number(directory.lastZxid ?? 0) : 0, 0];
  const error = unresolvedError(source, member);
  const isEmpty = engine === 'zookeeper' && (directory.kind === 'absent' || directory.kind === 'empty');
  const problem =
    (isEmpty ? null : directoryProblem(scanned)) ??
    (dataErrors.has(error?.code ?? null) ? messages.directoryRejected({ member }) : null);
  if (problem !== null) return { state: 'unusable', problem, position, folders };
  const isOutdated =
    directory.kind === 'server' && (directory.isOutdated === true || endsBeforeSnapshot(directory));
  return { state: isEmpty ? 'empty' : isOutdated ? 'outdated' : 'usable', problem, position, folders };
}

function directoryProblem({ member, directory, olderCopy, membership }: ScannedMember): DisplayText | null {
  if (membership === 'lost') return messages.directoryUnusable({ member });
  switch (directory.kind) {
    case 'absent':
    case 'empty':
      return messages.directoryMissing({ member });
    case 'unreadable':
      return messages.directoryDamaged({ member });
    case 'foreign':
      return messages.directoryUnusable({ member });
    case 'server':
      return loadsAllTransactions(directory) ? null : messages.directoryDamaged({ member });
    case 'readable':
      if (directory.state === null) return messages.directoryDamaged({ member });
      return olderCopy || directory.fenced !== null ? messages.directoryUnusable({ member }) : null;
  }
}

/** A killed server can leave an incomplete snapshot. ZooKeeper then loads an earlier one and replays the logs. */
function loadsAllTransactions({ damage, snapshots, start, lastZxid }: ServerDirectory): boolean {
  const loadsWholeTree = start?.refusedBy === 'none' && start.isConsistent && start.zxid === lastZxid;
  return damage.every(
    ({ file }) => file === 'myid' || (loadsWholeTree && snapshots.some((snapshot) => snapshot.file === file)),
  );
}

/** A damaged snapshot from a leader may have held transactions that no other file of the server has. */
function endsBeforeSnapshot({ snapshots, lastZxid }: ServerDirectory): boolean {
  return snapshots.some(({ zxid }) => Number(zxid) > Number(lastZxid));
}
