/** Reads the data directories, and plans the recovery that remains if they cannot form a quorum. */

import { existsSync, lstatSync, readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import type { Outcome } from '#api/errors.ts';
import { isEnsembleServing } from '#api/findings/findings.ts';
import type { NextStep } from '#api/recovery/next-step.ts';
import type { RecoveryScan, ScannedMember, ServerDirectory } from '#api/recovery/recovery.ts';
import { startAgain } from '#api/recovery/start-again.ts';
import { hexId } from '#base/ids.ts';
import { majorityOf } from '#base/majority.ts';
import { ok } from '#base/result.ts';
import { isSystemError } from '#control/jobs/file-errors.ts';
import { memberFolders } from '#control/supervisor/data-folder.ts';
import type { ChangeEnvironment } from '#control/supervisor/environment.ts';
import type { DisplayText } from '#i18n/message.ts';
import { nextStepMessages as messages } from '#i18n/messages/next-step.en.ts';
import { BackupStore, formatClusterId } from '../backups/backup-store.ts';
import { versionFoldersOf } from '../recovery/known-server.ts';
import type { RecoveryService } from '../recovery/recovery-service.ts';
import type { Directory, Inspection } from './situation.ts';
import { call, step } from './steps.ts';

export interface InspectionSource extends Pick<ChangeEnvironment, 'ensembleStore' | 'memberProcesses'> {
  readonly recovery: RecoveryService;
}

/** The errors with which a member rejects the content of its data directory. */
const dataErrors: ReadonlySet<string | null> = new Set(['corrupt', 'missing', 'olderCopy', 'removedMember']);

export async function inspectDirectories(
  source: InspectionSource,
  ensemble: EnsembleView,
): Outcome<Inspection> {
  const scan = await source.recovery.scan();
  if (!scan.ok) return scan;
  const { members, majority } = scan.value;
  const directories = new Map(members.map((member) => [member.member, judgeDirectory(source, member)]));
  const usable = members.filter(
    ({ member, membership }) => membership === 'voter' && directories.get(member)?.state === 'usable',
  );
  const isZooKeeper = ensemble.engine === 'zookeeper';
  const hasQuorum = isZooKeeper ? usable.length >= majorityOf(ensemble.health.total) : majority !== null;
  if (hasQuorum || isEnsembleServing(ensemble)) return ok({ directories, hasQuorum, lastResort: null });
  const recovery = await (isZooKeeper ? planServerRecovery : planForcedRecovery)(source, scan.value);
  return ok({ directories, hasQuorum, lastResort: recovery ?? (await planRebuild(source)) });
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
export function unresolvedError({ ensembleStore, memberProcesses }: InspectionSource, id: number) {
  const member = memberProcesses.get(id);
  if (member?.state.kind !== 'crashed' || member.state.code === null) return null;
  return filesChangedAtMs(ensembleStore.path, id) > (member.crashedAtMs ?? 0) ? null : member.state;
}

function judgeDirectory(source: InspectionSource, scanned: ScannedMember): Directory {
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

/** Null if no member can be the survivor. */
async function planForcedRecovery(
  { recovery }: InspectionSource,
  { recommended: member }: RecoveryScan,
): Promise<NextStep | null> {
  if (member === null) return null;
  const previewed = await recovery.plan(member);
  if (!previewed.ok) return startAgain(messages.resetUnrecoverable({ problem: previewed.error.what }));
  const { plan, refusals } = previewed.value;
  if (plan === null) return startAgain(messages.resetUnrecoverable({ problem: refusals[0]?.what }));
  const count = Math.max(plan.lostAtLeast, ...plan.lost.map(({ from, to }) => to - from + 1));
  return step('recover', {
    member,
    title: messages.recover({ member }),
    why: messages.recoverWhy({ member }),
    preview: [
      messages.recoverKeeps({ member, index: plan.kept.last.index }),
      count > 0 ? messages.recoverLoses({ count }) : messages.recoverLosesUnknown,
      ...plan.warnings,
      messages.recoverRemoves({ members: plan.givenUp.join(', ') }),
    ],
    calls: [call('recovery.run', { plan: plan.id }, `recover --survivor ${member} --confirm ${plan.id}`)],
  });
}

/** Null if no server has a transaction. The survivor only selects the history: all files are combined. */
async function planServerRecovery(
  { recovery }: InspectionSource,
  { members }: RecoveryScan,
): Promise<NextStep | null> {
  const zxidOf = ({ directory }: ScannedMember) =>
    directory.kind === 'server' ? Number(directory.lastZxid ?? 0) : 0;
  for (const { member } of members.filter(zxidOf).toSorted((a, b) => zxidOf(b) - zxidOf(a))) {
    const previewed = await recovery.recoverServers(member, null);
    const plan = previewed.ok ? previewed.value.plan : null;
    if (plan === null) continue;
    return step('recover', {
      member,
      title: messages.recover({ member }),
      why: messages.recoverServersWhy({ member }),
      preview: [
        messages.installs({ znodes: plan.znodes, zxid: hexId(plan.zxid) }),
        ...(plan.isComplete ? [messages.nothingMissing] : plan.missing.map(({ what }) => what)),
        ...plan.warnings,
      ],
      calls: [
        call(
          'recovery.runServers',
          { survivor: member, plan: plan.id },
          `recover --survivor ${member} --confirm ${plan.id}`,
        ),
      ],
    });
  }
  return null;
}

/** Uses the newest backup of this ensemble that can be restored, or else the newest of another. */
async function planRebuild({ recovery, ensembleStore }: InspectionSource): Promise<NextStep> {
  const { backups } = await new BackupStore(ensembleStore.path).list();
  const isOwn = ({ cluster }: (typeof backups)[number]) =>
    Number(cluster === formatClusterId(ensembleStore.record));
  let problem: DisplayText | null = null;
  for (const { name: backup } of backups.toReversed().toSorted((a, b) => isOwn(b) - isOwn(a))) {
    const planned = await recovery.planRebuild({ backup, epoch: 'new' });
    if (!planned.ok) {
      problem ??= planned.error.what;
      continue;
    }
    const { plan, znodes, zxid } = planned.value;
    return step('rebuild', {
      title: messages.rebuild,
      why: messages.rebuildWhy,
      preview: [messages.installs({ znodes, zxid: hexId(zxid) }), messages.rebuildLoses({ backup })],
      calls: [
        call('recovery.rebuild', { backup, epoch: 'new', plan }, `rebuild ${backup} --confirm ${plan}`),
      ],
    });
  }
  return startAgain(problem === null ? messages.resetWithoutData : messages.resetUnrecoverable({ problem }));
}
