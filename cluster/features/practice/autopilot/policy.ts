/** The policy interface, and queries on its input: the ensemble view and the autopilot's action history. */
import type { AutopilotPolicy } from '#api/ensemble/autopilot.ts';
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import type { Finding, HealthReason } from '#api/findings/health.ts';
import type { BackupSchedule, BackupView } from '#api/recovery/backups.ts';
import type { NextStep } from '#api/recovery/next-step.ts';
import type { PageName } from '#api/runbook/runbook.ts';
import type { DisplayText } from '#i18n/message.ts';
import { isMajority, leaderViewOf } from '../membership/leader-view.ts';

export type Action =
  /** `afterKill`: the member was killed deliberately, so this start does not indicate a crash loop. */
  | { readonly kind: 'start'; readonly member: number; readonly afterKill?: true }
  | { readonly kind: 'resume'; readonly member: number }
  | { readonly kind: 'restart'; readonly member: number }
  | { readonly kind: 'transfer'; readonly member: number; readonly to: number }
  | { readonly kind: 'replace'; readonly member: number }
  /** Resumes a failed or interrupted replacement. */
  | { readonly kind: 'continue'; readonly member: number }
  /** Starts or stops draining the member's clients. */
  | { readonly kind: 'sendClientsAway' | 'letClientsBack'; readonly member: number }
  /** Sets whether members without a quorum serve read-only clients. */
  | { readonly kind: 'readOnly'; readonly member: null; readonly mode: 'on' | 'off' }
  | { readonly kind: 'scheduleBackups' | 'takeBackup' | 'verifyBackup'; readonly member: null };

export interface ActionRecord {
  readonly policy: AutopilotPolicy;
  readonly action: Action;
  /** Wall-clock time when passed to a policy. */
  readonly atMs: number;
  /** Null while the action is running. */
  readonly endedMs: number | null;
}

export interface PolicyContext {
  readonly nowMs: number;
  readonly ensemble: Omit<EnsembleView, 'autopilot'>;
  /** The steps of the repair that the operator sees, the next one first. */
  readonly steps: readonly NextStep[];
  /** The steps that the members need, whatever the operator must repair first. */
  readonly memberSteps: readonly NextStep[];
  /** Null if the backups have not been listed. */
  readonly backups: { readonly schedule: BackupSchedule; readonly newest: BackupView | null } | null;
  /** The autopilot enabled read-only mode and must disable it once disk space is available. */
  readonly readOnlyUntilRoom: boolean;
  /** Oldest first. */
  readonly history: readonly ActionRecord[];
}

/** A problem that requires an operator. */
export interface Escalation {
  readonly member: number | null;
  readonly what: DisplayText;
  readonly todo: DisplayText;
  readonly page: PageName;
  readonly finding?: HealthReason;
}

export type Advice =
  | { readonly kind: 'act'; readonly action: Action; readonly why: DisplayText }
  | ({ readonly kind: 'escalate' } & Escalation);

/** Must be a pure function. */
export type Policy = (context: PolicyContext) => readonly Advice[];

type FindingOf<Kind extends Finding['kind']> = Extract<Finding, { readonly kind: Kind }>;

export function findingsOfKind<Kind extends Finding['kind']>(
  { ensemble }: Pick<PolicyContext, 'ensemble'>,
  kinds: readonly Kind[],
): readonly FindingOf<Kind>[] {
  const kindSet = new Set<string>(kinds);
  return ensemble.health.reasons.filter((finding): finding is FindingOf<Kind> => kindSet.has(finding.kind));
}

export function pastActions(
  { history }: PolicyContext,
  { kind, member }: { readonly kind: Action['kind']; readonly member: number | null },
): readonly ActionRecord[] {
  return history.filter(({ action }) => action.kind === kind && action.member === member);
}

/** Whether the leader would still reach a majority of the voters without this member. */
export function hasQuorumWithout(member: number, { ensemble }: PolicyContext): boolean {
  const leaderView = leaderViewOf(ensemble);
  if (leaderView === null) return false;
  return isMajority(leaderView.membership, new Set([...leaderView.reachable].filter((id) => id !== member)));
}

/** Uptime after which a member counts as recovered. Long enough to detect crashes minutes apart. */
const recoveredAfterMs = 10 * 60_000;
/** A replaced member counts as recovered sooner, because it has a new data directory. */
const replacedAfterMs = 2 * 60_000;
/** How stale the uptime reported by a busy member can be. */
const reportAgeMaxMs = 5_000;
const historyRetentionMs = 3_600_000;

/** Drops old actions and those of recovered members, which resets their retry limits. */
export function pruneHistory({
  history,
  ensemble,
  nowMs,
}: Pick<PolicyContext, 'history' | 'ensemble' | 'nowMs'>): readonly ActionRecord[] {
  return history.filter(({ action, atMs }) => {
    const ageMs = nowMs - atMs;
    const upMs = uptimeMs(action.member, ensemble);
    const hasRecovered = Math.min(ageMs, upMs) >= recoveredAfterMs;
    // The process must be newer than the action: a rejected replacement leaves the old process running.
    const isReplaced = upMs >= replacedAfterMs && upMs < ageMs && isHealthyVoter(action.member, ensemble);
    const isReplacement = action.kind === 'replace' || action.kind === 'continue';
    const isObsolete =
      (isReplacement && isReplaced) || (action.kind === 'start' && wasStartedManually(action.member));
    return ageMs < historyRetentionMs && !hasRecovered && !isObsolete;
  });

  /** Whether the process is newer than the autopilot's last start of this member. */
  function wasStartedManually(member: number): boolean {
    const endedMs =
      history.findLast(({ action }) => action.kind === 'start' && action.member === member)?.endedMs ?? null;
    const upMs = uptimeMs(member, ensemble);
    return endedMs !== null && upMs > 0 && upMs + reportAgeMaxMs < nowMs - endedMs;
  }
}

function uptimeMs(member: number | null, { members }: PolicyContext['ensemble']): number {
  const view = members.find(({ id }) => id === member);
  return view?.process.kind === 'up' ? (view.report?.uptimeMs ?? 0) : 0;
}

function isHealthyVoter(member: number | null, { members, health }: PolicyContext['ensemble']): boolean {
  const isVoter = members.some(({ id, membership }) => id === member && membership === 'voter');
  return isVoter && !health.reasons.some((finding) => 'member' in finding && finding.member === member);
}
