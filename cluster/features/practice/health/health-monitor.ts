/** Runs the health rules and emits events when the ensemble's health or leader changes. */
import type { EngineName } from '#api/engine/engines.ts';
import { defaultEngine } from '#api/engine/engines.ts';
import {
  findingText,
  isReportedElsewhere,
  lacksLeader,
  membersOf,
  reasonKey,
  runbookPageOf,
} from '#api/findings/findings.ts';
import type { Health } from '#api/findings/health.ts';
import type { NewEvent } from '#control/supervisor/event-history.ts';
import { buildHealthContext, type HealthContext, type ObservedState } from './context.ts';
import { reportedFindings, type TrackedFindings, trackFindings } from './debounce.ts';
import type { RuleInstance } from './rule.ts';
import { createRules } from './rules.ts';
import { sortBySeverity, summarizeHealth } from './summary.ts';

interface Leader {
  readonly id: number;
  readonly term: number;
  readonly sinceMs: number;
}

/** Time for followers to report a new leader. Reports arrive every 200 ms. */
const leaderGraceMs = 1_000;
/** An ensemble that has not been healthy yet emits no `healthChanged` event for this long. */
const startupGraceMs = 10_000;

export class HealthMonitor {
  readonly #engine: EngineName;
  readonly #rules: readonly RuleInstance[];
  #tracked: TrackedFindings = new Map();
  #health: Health | null = null;
  /** The last sample and its result, so that `health` does not run the rules on it again. */
  #sample: { readonly observed: ObservedState; readonly wallMs: number; readonly health: Health } | null =
    null;
  #leader: Leader | null = null;
  /** The previous leader, while there is none. */
  #lost: { readonly leader: Leader | null; readonly atMs: number } | null = null;
  #firstSampleMs: number | null = null;
  #lastEmitted: EmittedHealth | null = null;

  constructor(engine = defaultEngine) {
    this.#engine = engine;
    this.#rules = createRules(engine);
  }

  /** The current health, with wall-clock timestamps. Does not update the monitor's state. */
  health(observed: ObservedState, wallMs: number): Health {
    const sample = this.#sample;
    const { sinceMs, reasons, ...health } =
      sample?.observed === observed && sample.wallMs === wallMs
        ? sample.health
        : this.#evaluate(buildHealthContext(observed, wallMs)).health;
    const { clockShiftMs } = observed;
    return {
      ...health,
      sinceMs: sinceMs + clockShiftMs,
      reasons: reasons.map((reason) => ({ ...reason, sinceMs: reason.sinceMs + clockShiftMs })),
    };
  }

  /** Records a sample and returns the resulting events in order. */
  update(observed: ObservedState, wallMs: number): readonly NewEvent[] {
    const context = buildHealthContext(observed, wallMs);
    for (const rule of this.#rules) rule.update(context);
    this.#firstSampleMs ??= context.nowMs;
    const leaderEvents = this.#trackLeader(context);
    const { health, tracked } = this.#evaluate(context);
    this.#tracked = tracked;
    this.#sample = { observed, wallMs, health };
    return [...leaderEvents, ...this.#trackHealth(health, context.nowMs - this.#firstSampleMs)];
  }

  #evaluate(context: HealthContext): { readonly health: Health; readonly tracked: TrackedFindings } {
    const { nowMs } = context;
    const reasons = this.#rules.flatMap((rule) => rule.reasons(context));
    const known = this.#leader;
    // `health` can see a new leader before `update` has recorded it.
    const isKnown =
      known !== null && known.id === context.leader?.id && known.term === context.leader.report.term;
    const isConfirmed = isKnown && nowMs - known.sinceMs >= leaderGraceMs;
    const findings = reportedFindings(trackFindings(this.#tracked, reasons, nowMs));
    const { outage, ...verdict } = summarizeHealth(context, { findings, isConfirmed });
    const tracked = trackFindings(this.#tracked, outage === null ? reasons : [outage, ...reasons], nowMs);
    const sinceMs = this.#health?.level === verdict.level ? this.#health.sinceMs : nowMs;
    return { health: { ...verdict, sinceMs, reasons: sortBySeverity(reportedFindings(tracked)) }, tracked };
  }

  #trackLeader(context: HealthContext): readonly NewEvent[] {
    const { leader: current, nowMs } = context;
    const before = this.#leader;
    if (current === null && before !== null && isOnlyUnresponsive(before, context)) return [];
    const leader = current === null ? null : { id: current.id, term: current.report.term, sinceMs: nowMs };
    if (leader?.id === before?.id && leader?.term === before?.term) return [];
    this.#leader = leader;
    if (leader === null) {
      this.#lost = { leader: before, atMs: nowMs };
      return [
        { kind: 'leaderLost', level: 'warn', member: before?.id ?? null, facts: { term: before?.term ?? 0 } },
      ];
    }
    const lost = this.#lost;
    this.#lost = null;
    const withoutLeaderMs = lost === null ? null : nowMs - lost.atMs;
    const isResumed = lost?.leader?.id === leader.id && lost.leader.term === leader.term;
    const facts = { term: leader.term, withoutLeaderMs, before: before?.id ?? null };
    return [{ kind: isResumed ? 'leaderResumed' : 'leaderElected', level: 'info', member: leader.id, facts }];
  }

  #trackHealth(health: Health, elapsedMs: number): readonly NewEvent[] {
    const previous = new Set(this.#health?.reasons.map(reasonKey));
    this.#health = health;
    const findingEvents = health.reasons
      .filter((reason) => !previous.has(reasonKey(reason)) && !isReportedElsewhere(reason))
      .map((reason): NewEvent => {
        const [member = null, ...others] = membersOf(reason);
        const facts = {
          finding: reason.kind,
          reason: findingText(reason, this.#engine),
          page: runbookPageOf(reason, this.#engine),
        };
        const subject = others.length === 0 ? member : null;
        return { kind: 'alertRaised', level: 'warn', member: subject, facts, finding: reason };
      });
    return [...this.#levelEvents(health, elapsedMs), ...findingEvents];
  }

  #levelEvents(health: Health, elapsedMs: number): readonly NewEvent[] {
    const before = this.#lastEmitted;
    const { level, unresponsive } = health;
    const isUnknown = unresponsive !== undefined;
    const isLeaderless = lacksLeader(health);
    // The followers have yet to report a new leader. "No leader" would contradict the event of its election.
    if (isLeaderless && this.#leader !== null) return [];
    if (level === before?.level && isLeaderless === before.isLeaderless && isUnknown === before.isUnknown)
      return [];
    if (before === null && level !== 'healthy' && elapsedMs < startupGraceMs) return [];
    this.#lastEmitted = { level, isLeaderless, isUnknown };
    const facts = {
      level,
      before: before?.level ?? null,
      // Without a leader no member counts as working, so the numbers would be misleading.
      working: isLeaderless ? null : health.working,
      total: isLeaderless ? null : health.total,
      ...(isUnknown && { unresponsive }),
    };
    return [{ kind: 'healthChanged', level: eventLevels[level], member: null, facts }];
  }
}

/** Missing reports, which are a finding of their own, are no evidence that the leader has lost its role. */
function isOnlyUnresponsive({ id }: Leader, { members, reporting }: HealthContext): boolean {
  return reporting.length === 0 && members.some((member) => member.id === id && member.process.kind === 'up');
}

interface EmittedHealth {
  readonly level: Health['level'];
  readonly isLeaderless: boolean;
  readonly isUnknown: boolean;
}

const eventLevels = { healthy: 'info', degraded: 'warn', noQuorum: 'error', stopped: 'warn' } as const;
