/**
 * Plans the ways to continue when the data directories cannot form a quorum: a forced recovery, and a rebuild from a
 * backup. A way that cannot be examined fails the whole plan, so that it never leads to one that loses more.
 */

import { access, constants, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import type { ApiError, Outcome } from '#api/errors.ts';
import type { BackupView } from '#api/recovery/backups.ts';
import type { LostWrites } from '#api/recovery/lost-writes.ts';
import type { Decision, NextStep, RemainingCopy } from '#api/recovery/next-step.ts';
import { directoryState, type RecoveryScan, type ScannedMember } from '#api/recovery/recovery.ts';
import { startAgain } from '#api/recovery/start-again.ts';
import { fail, ok } from '#base/result.ts';
import { isSystemError, tryFileOperation } from '#control/jobs/file-errors.ts';
import type { ChangeEnvironment } from '#control/supervisor/environment.ts';
import { errorText } from '#i18n/error.ts';
import type { DisplayText } from '#i18n/message.ts';
import { nextStepMessages as messages, nextStepErrors } from '#i18n/messages/next-step.en.ts';
import { BackupStore, formatClusterId } from '../backups/backup-store.ts';
import { stateOfBackup } from '../backups/kept-state.ts';
import type { KeptState, LossRecord } from '../client-history/histories.ts';
import { stateOfMember } from '../recovery/forced-recovery.ts';
import type { RecoveryService } from '../recovery/recovery-service.ts';
import { call, obstacle, step } from './steps.ts';

export interface LastResortSource extends Pick<ChangeEnvironment, 'ensembleStore'> {
  readonly recovery: RecoveryService;
  readonly losses: Pick<LossRecord, 'preview' | 'isOwn'>;
}

/** The console polls the next step, so its list is short. */
const nextStepOperationsMax = 20;

/** These errors say that a directory could not be read, and not that its content is damaged. */
const readErrors: readonly string[] = ['disk', 'noSpace', 'otherFormat'];

/** `zxid` is the last transaction that it keeps of this ensemble. */
interface Choice {
  readonly step: NextStep;
  readonly zxid: number;
}

/** The forced recovery, or else why it was refused. */
interface Recovery {
  readonly survivor: Choice | null;
  readonly refusals: readonly DisplayText[];
}

/** The choices, the one that keeps the most first, and why the others were refused. */
interface Choices {
  readonly steps: readonly NextStep[];
  readonly backup: BackupView | null;
  readonly refusals: readonly DisplayText[];
}

export interface LastResort {
  readonly step: NextStep;
  /** Adds the other choices, without reading the data directories again. */
  decide(): Outcome<Decision>;
}

export async function planLastResort(source: LastResortSource, scan: RecoveryScan): Outcome<LastResort> {
  const recovery = await planRecovery(source, scan);
  if (!recovery.ok) return recovery;
  const planned = await addRebuild(source, recovery.value, { needsAll: false });
  if (!planned.ok) return planned;
  const decide = async () => {
    const all =
      planned.value.backup === null ? await addRebuild(source, recovery.value, { needsAll: true }) : planned;
    return all.ok ? ok(compareCopies(source, scan, all.value)) : all;
  };
  return ok({ step: firstStep(planned.value), decide });
}

function firstStep({ steps: [first], refusals: [problem] }: Choices): NextStep {
  if (first !== undefined) return { ...first, lostWrites: first.lostWrites && shortened(first.lostWrites) };
  return problem === undefined
    ? startAgain(messages.resetWithoutData)
    : obstacle(messages.examineCopies, messages.examineCopiesWhy({ problem }));
}

function compareCopies(source: LastResortSource, scan: RecoveryScan, { steps, backup }: Choices): Decision {
  const lacksOf = (kept: KeptState) => {
    const { count, doubt } = source.losses.preview(kept);
    return { count, doubt };
  };
  const copies = scan.members.map((scanned): RemainingCopy => {
    const { member, directory } = scanned;
    const state = directoryState(directory);
    // The damage in a ZooKeeper server's files can precede its last transaction.
    const isReadable = directory.kind === 'readable' ? directory.state !== null : state === 'intact';
    return { member, backup: null, state, lacks: isReadable ? lacksOf(stateOfMember(scan, member)) : null };
  });
  if (backup !== null) {
    const lacks = lacksOf(stateOfBackup(backup, source.ensembleStore));
    copies.push({
      member: null,
      backup: { name: backup.name, takenAtMs: backup.takenAtMs },
      state: 'intact',
      lacks,
    });
  }
  return { copies, choices: [...steps] };
}

function shortened({ operations, omitted, ...loss }: LostWrites): LostWrites {
  const first = operations.slice(0, nextStepOperationsMax);
  return { ...loss, operations: first, omitted: omitted + operations.length - first.length };
}

async function planRecovery(source: LastResortSource, scan: RecoveryScan): Outcome<Recovery> {
  for (const scanned of scan.members) {
    const problem = await readProblem(scanned);
    if (problem !== null) return fail(nextStepErrors.directoryUnknown({ member: scanned.member, problem }));
  }
  const refusals: DisplayText[] = [];
  const isZooKeeper = source.ensembleStore.engine === 'zookeeper';
  const recovery = await (isZooKeeper ? planServerRecovery : planForcedRecovery)(source, scan, refusals);
  return recovery.ok ? ok({ survivor: recovery.value, refusals }) : recovery;
}

/** Planning a rebuild reads the whole backup. Without `needsAll`, only a backup that keeps more is read. */
async function addRebuild(
  source: LastResortSource,
  { survivor, refusals: earlier }: Recovery,
  { needsAll }: { readonly needsAll: boolean },
): Outcome<Choices> {
  const refusals = [...earlier];
  const listed = await tryFileOperation(() => new BackupStore(source.ensembleStore.path).list());
  if (!listed.ok) return listed;
  refusals.push(
    ...listed.value.unreadable.map(({ name, problem }) => messages.backupUnreadable({ name, problem })),
  );
  const ownZxid = ({ cluster, zxid }: BackupView) =>
    source.losses.isOwn({ cluster, present: formatClusterId(source.ensembleStore.record) })
      ? Number(zxid)
      : 0;
  const steps = survivor === null ? [] : [survivor.step];
  // The backups of this ensemble come first, and among them the newest.
  const backups = listed.value.backups
    .toReversed()
    .toSorted((a, b) => Math.sign(ownZxid(b)) - Math.sign(ownZxid(a)));
  for (const backup of backups) {
    const keepsMore = survivor === null || ownZxid(backup) > survivor.zxid;
    if (!keepsMore && !needsAll) break;
    const rebuild = await planRebuild(source, backup, { hasSurvivor: survivor !== null, keepsMore });
    if (rebuild.ok)
      return ok({
        steps: keepsMore ? [rebuild.value, ...steps] : [...steps, rebuild.value],
        backup,
        refusals,
      });
    if (!isRefusal(rebuild.error)) return rebuild;
    refusals.push(rebuild.error.what);
  }
  return ok({ steps, backup: null, refusals });
}

/** Why the content of a directory is unknown, or null. An inspection takes a file that it may not read for a damaged one. */
async function readProblem({ directory, folder, membership }: ScannedMember): Promise<DisplayText | null> {
  if (membership === 'lost') return null;
  if (directory.kind === 'unreadable' && readErrors.includes(directory.error.code))
    return directory.error.what;
  try {
    for (const name of await readdir(folder, { recursive: true }))
      await access(join(folder, name), constants.R_OK);
    return null;
  } catch (failure) {
    if (!isSystemError(failure)) throw failure;
    // The directory may be missing, and a running member deletes old files.
    return failure.code === 'ENOENT' || failure.code === 'ENOTDIR' ? null : errorText(failure);
  }
}

/** A refusal rests on the content of the files. A job that has failed or was cancelled says nothing about them. */
const isRefusal = ({ code, facts }: ApiError): boolean => code === 'refused' && !('job' in facts);

/** Null if no member can be the survivor. */
async function planForcedRecovery(
  { recovery }: LastResortSource,
  scan: RecoveryScan,
  refusals: DisplayText[],
): Outcome<Choice | null> {
  const member = scan.recommended;
  if (member === null) return ok(null);
  const previewed = await recovery.plan(member, scan);
  if (!previewed.ok) return previewed;
  const { plan } = previewed.value;
  refusals.push(...previewed.value.refusals.map(({ what }) => what));
  if (plan === null) return ok(null);
  const count = Math.max(plan.lostAtLeast, ...plan.lost.map(({ from, to }) => to - from + 1));
  const isListComplete = plan.lostWrites?.doubt === null;
  const choice = step('recover', {
    member,
    title: messages.recover({ member }),
    why: messages.recoverWhy({ member }),
    lostWrites: plan.lostWrites,
    preview: [
      ...(count > 0 && !isListComplete ? [messages.recoverLoses({ count })] : []),
      messages.recoverKeeps({ member, members: plan.givenUp.join(', ') }),
      ...plan.warnings,
    ],
    calls: [call('recovery.run', { plan: plan.id }, `recover --survivor ${member} --confirm ${plan.id}`)],
  });
  return ok({ step: choice, zxid: stateOfMember(previewed.value.scan, member).zxid });
}

/** Null if no server has a transaction. The survivor only selects the history: all files are combined. */
async function planServerRecovery(
  { recovery }: LastResortSource,
  scan: RecoveryScan,
  refusals: DisplayText[],
): Outcome<Choice | null> {
  const zxidOf = ({ member }: ScannedMember) => stateOfMember(scan, member).zxid;
  for (const { member } of scan.members.filter(zxidOf).toSorted((a, b) => zxidOf(b) - zxidOf(a))) {
    const previewed = await recovery.recoverServers(member, null);
    if (!previewed.ok && !isRefusal(previewed.error)) return previewed;
    if (!previewed.ok) refusals.push(previewed.error.what);
    if (!previewed.ok || previewed.value.plan === null) continue;
    const { plan, lostWrites } = previewed.value;
    const isListComplete = lostWrites?.doubt === null;
    const command = `recover --survivor ${member} --confirm ${plan.id}`;
    const choice = step('recover', {
      member,
      title: messages.recover({ member }),
      why: messages.recoverServersWhy({ member }),
      lostWrites,
      preview: [
        messages.recoverServersKeeps({ member, znodes: plan.znodes }),
        plan.sessions === 'kept' ? messages.sessionsKept : messages.sessionsExpire,
        ...plan.missing.map(({ what }) => what),
        // A complete list names the writes that this warning can only suspect.
        ...plan.warningDetails.flatMap(({ kind, what }) =>
          kind === 'olderThanSeen' && isListComplete ? [] : what,
        ),
      ],
      calls: [call('recovery.runServers', { survivor: member, plan: plan.id }, command)],
    });
    return ok({ step: choice, zxid: Number(plan.zxid) });
  }
  return ok(null);
}

async function planRebuild(
  { recovery }: LastResortSource,
  { name: backup }: BackupView,
  { hasSurvivor, keepsMore }: { readonly hasSurvivor: boolean; readonly keepsMore: boolean },
): Outcome<NextStep> {
  const request = { backup, epoch: 'new', ...(hasSurvivor && { discardSurvivor: true }) } as const;
  const planned = await recovery.planRebuild(request);
  if (!planned.ok) return planned;
  const { plan, znodes, lostWrites } = planned.value;
  const comparison = keepsMore ? messages.rebuildNewerWhy : messages.rebuildOlderWhy;
  const command = `rebuild ${backup}${hasSurvivor ? ' --discard-survivor' : ''} --confirm ${plan}`;
  return ok(
    step('rebuild', {
      title: messages.rebuild,
      why: hasSurvivor ? comparison : messages.rebuildWhy,
      lostWrites,
      preview: [messages.rebuildKeeps({ znodes })],
      calls: [call('recovery.rebuild', { ...request, plan }, command)],
    }),
  );
}
