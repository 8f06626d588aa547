/** What policies decide by: the ensemble as everybody sees it, and what the autopilot has done so far. */
import type { AutopilotPolicy } from '../../api/autopilot.ts';
import type { BackupSchedule, BackupView } from '../../api/backups.ts';
import type { EnsembleView } from '../../api/ensemble.ts';
import type { Finding, HealthReason } from '../../api/health.ts';
import type { PageName } from '../../api/runbook.ts';
import type { DisplayText } from '../../base/i18n/message.ts';
import { agreedOf, isMajority } from '../membership/agreed.ts';

export type Act =
  /** `afterKill`: it was ended on purpose, and that says nothing about it. */
  | { readonly kind: 'start'; readonly member: number; readonly afterKill?: true }
  | { readonly kind: 'resume'; readonly member: number }
  | { readonly kind: 'restart'; readonly member: number }
  /** Leadership goes from `member` to another. */
  | { readonly kind: 'transfer'; readonly member: number; readonly to: number }
  | { readonly kind: 'replace'; readonly member: number }
  /** Goes on with the replacement that it began and that failed. */
  | { readonly kind: 'continue'; readonly member: number }
  /** They are served by others, or may come back. */
  | { readonly kind: 'sendClientsAway' | 'letClientsBack'; readonly member: number }
  /** Whether members without a quorum serve clients that may be read-only. */
  | { readonly kind: 'readOnly'; readonly member: null; readonly mode: 'on' | 'off' }
  | { readonly kind: 'scheduleBackups' | 'takeBackup' | 'verifyBackup'; readonly member: null };

export interface Deed {
  readonly policy: AutopilotPolicy;
  readonly act: Act;
  /** Wall milliseconds. */
  readonly atMs: number;
  /** When it was carried out, or had failed; null: it is under way. */
  readonly endedMs: number | null;
}

export interface Situation {
  readonly nowMs: number;
  readonly ensemble: Omit<EnsembleView, 'autopilot'>;
  /** Null: not looked at. */
  readonly backups: { readonly schedule: BackupSchedule; readonly newest: BackupView | null } | null;
  /** The autopilot turned read-only service on, and has yet to turn it off. */
  readonly readOnlyUntilRoom: boolean;
  /** Oldest first. */
  readonly deeds: readonly Deed[];
}

/** What a person has to decide on, or to do with their hands. */
export interface Need {
  readonly member: number | null;
  readonly what: DisplayText;
  readonly todo: DisplayText;
  readonly page: PageName;
  /** The trouble behind it. */
  readonly finding?: HealthReason;
}

export type Advice =
  | { readonly kind: 'act'; readonly act: Act; readonly why: DisplayText }
  | ({ readonly kind: 'ask' } & Need);

/** Depends on its input alone. */
export type Policy = (situation: Situation) => readonly Advice[];

type FindingOf<Kind extends Finding['kind']> = Extract<Finding, { readonly kind: Kind }>;

/** What health found, of these kinds. */
export function found<Kind extends Finding['kind']>(
  { ensemble }: Pick<Situation, 'ensemble'>,
  kinds: readonly Kind[],
): readonly FindingOf<Kind>[] {
  const wanted = new Set<string>(kinds);
  return ensemble.health.reasons.filter((finding): finding is FindingOf<Kind> => wanted.has(finding.kind));
}

/** What was done about a member before. */
export function deedsOf(
  { deeds }: Situation,
  { kind, member }: { readonly kind: Act['kind']; readonly member: number | null },
): readonly Deed[] {
  return deeds.filter(({ act }) => act.kind === kind && act.member === member);
}

/** Whether the voters that the leader hears are a majority without this one, too. */
export function bearsLossOf(member: number, { ensemble }: Situation): boolean {
  const agreed = agreedOf(ensemble);
  if (agreed === null) return false;
  return isMajority(agreed.membership, new Set([...agreed.heard].filter((id) => id !== member)));
}

/** A member that has worked for so long is well again: one that ends every few minutes is not. */
const wellAfterMs = 10 * 60_000;
/** One that was made anew has nothing left of what was wrong with its directory. */
const replacedAfterMs = 2 * 60_000;
/** How late a busy member may report how long it has been up. */
const reportAgeMaxMs = 5_000;
/** What was done longer ago says nothing about now. */
const deedsKeptMs = 3_600_000;

/** What is still worth remembering: a member that has been well for a while begins anew. */
export function remember({
  deeds,
  ensemble,
  nowMs,
}: Pick<Situation, 'deeds' | 'ensemble' | 'nowMs'>): readonly Deed[] {
  return deeds.filter(({ act, atMs }) => {
    const ageMs = nowMs - atMs;
    const upMs = uptimeMs(act.member, ensemble);
    const isWell = Math.min(ageMs, upMs) >= wellAfterMs;
    // Its process is newer than the deed: a replacement that is refused leaves the old one.
    const isNew = upMs >= replacedAfterMs && upMs < ageMs && isSound(act.member, ensemble);
    const isReplacement = act.kind === 'replace' || act.kind === 'continue';
    const isOver = (isReplacement && isNew) || (act.kind === 'start' && begins(act.member));
    return ageMs < deedsKeptMs && !isWell && !isOver;
  });

  /** Somebody else started it after the last start here: that is a new beginning. */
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

/** It votes, and nothing is wrong with it. */
function isSound(member: number | null, { members, health }: Situation['ensemble']): boolean {
  const votes = members.some(({ id, standing }) => id === member && standing === 'voter');
  return votes && !health.reasons.some((finding) => 'member' in finding && finding.member === member);
}
