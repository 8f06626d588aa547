/** The policy interface, and queries on its input: the ensemble view and the autopilot's action history. */
import type { AutopilotPolicy } from '../../api/autopilot.ts';
import type { BackupSchedule, BackupView } from '../../api/backups.ts';
import type { EnsembleView } from '../../api/ensemble.ts';
import type { Finding, HealthReason } from '../../api/health.ts';
import type { PageName } from '../../api/runbook.ts';
import type { DisplayText } from '../../base/i18n/message.ts';
import { agreedOf, isMajority } from '../membership/agreed.ts';

export type Act =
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

export interface Deed {
  readonly policy: AutopilotPolicy;
  readonly act: Act;
  /** Wall-clock time when passed to a policy. */
  readonly atMs: number;
  /** Null while the action is running. */
  readonly endedMs: number | null;
}

export interface Situation {
  readonly nowMs: number;
  readonly ensemble: Omit<EnsembleView, 'autopilot'>;
  /** Null if the backups have not been listed. */
  readonly backups: { readonly schedule: BackupSchedule; readonly newest: BackupView | null } | null;
  /** The autopilot enabled read-only mode and must disable it once disk space is available. */
  readonly readOnlyUntilRoom: boolean;
  /** Oldest first. */
  readonly deeds: readonly Deed[];
}

/** A problem that requires an operator. */
export interface Need {
  readonly member: number | null;
  readonly what: DisplayText;
  readonly todo: DisplayText;
  readonly page: PageName;
  readonly finding?: HealthReason;
}

export type Advice =
  | { readonly kind: 'act'; readonly act: Act; readonly why: DisplayText }
  | ({ readonly kind: 'ask' } & Need);

/** Must be a pure function. */
export type Policy = (situation: Situation) => readonly Advice[];

type FindingOf<Kind extends Finding['kind']> = Extract<Finding, { readonly kind: Kind }>;

export function found<Kind extends Finding['kind']>(
  { ensemble }: Pick<Situation, 'ensemble'>,
  kinds: readonly Kind[],
): readonly FindingOf<Kind>[] {
  const wanted = new Set<string>(kinds);
  return ensemble.health.reasons.filter((finding): finding is FindingOf<Kind> => wanted.has(finding.kind));
}

export function deedsOf(
  { deeds }: Situation,
  { kind, member }: { readonly kind: Act['kind']; readonly member: number | null },
): readonly Deed[] {
  return deeds.filter(({ act }) => act.kind === kind && act.member === member);
}

/** Whether the leader would still reach a majority of the voters without this member. */
export function bearsLossOf(member: number, { ensemble }: Situation): boolean {
  const agreed = agreedOf(ensemble);
  if (agreed === null) return false;
  return isMajority(agreed.membership, new Set([...agreed.heard].filter((id) => id !== member)));
}

/** Uptime after which a member counts as recovered. Long enough to detect crashes minutes apart. */
const wellAfterMs = 10 * 60_000;
/** A replaced member counts as recovered sooner, because it has a new data directory. */
const replacedAfterMs = 2 * 60_000;
/** How stale the uptime reported by a busy member can be. */
const reportAgeMaxMs = 5_000;
const deedsKeptMs = 3_600_000;

/** Drops old actions and those of recovered members, which resets their retry limits. */
export function remember({
  deeds,
  ensemble,
  nowMs,
}: Pick<Situation, 'deeds' | 'ensemble' | 'nowMs'>): readonly Deed[] {
  return deeds.filter(({ act, atMs }) => {
    const ageMs = nowMs - atMs;
    const upMs = uptimeMs(act.member, ensemble);
    const isWell = Math.min(ageMs, upMs) >= wellAfterMs;
    // The process must be newer than the action: a rejected replacement leaves the old process running.
    const isNew = upMs >= replacedAfterMs && upMs < ageMs && isSound(act.member, ensemble);
    const isReplacement = act.kind === 'replace' || act.kind === 'continue';
    const isOver = (isReplacement && isNew) || (act.kind === 'start' && begins(act.member));
    return ageMs < deedsKeptMs && !isWell && !isOver;
  });

  /** Whether the process is newer than the autopilot's last start of this member. */
  function begins(member: number): boolean {
    const endedMs =
      deeds.findLast(({ act }) => act.kind === 'start' && act.member === member)?.endedMs ?? null;
    const upMs = uptimeMs(member, ensemble);
    return endedMs !== null && upMs > 0 && upMs + reportAgeMaxMs < nowMs - endedMs;
  }
}

function uptimeMs(member: number | null, { members }: Situation['ensemble']): number {
  const view = members.find(({ id }) => id === member);
  return view?.process.kind === 'up' ? (view.report?.uptimeMs ?? 0) : 0;
}

function isSound(member: number | null, { members, health }: Situation['ensemble']): boolean {
  const votes = members.some(({ id, standing }) => id === member && standing === 'voter');
  return votes && !health.reasons.some((finding) => 'member' in finding && finding.member === member);
}
