/** Runs the health rules and emits events when the ensemble's health or leader changes. */
import { type Health, lacksLeader, membersOf, reasonKey } from '../../api/health.ts';
import { reasonSentence } from '../../api/health-words.ts';
import { isToldElsewhere, pageOf } from '../../api/runbook.ts';
import type { NewEvent } from '../../supervisor/timeline.ts';
import { findingsOf, type Holdings, hold } from './calm.ts';
import { load, sessions } from './clients.ts';
import { clocks } from './clocks.ts';
import { conditions } from './conditions.ts';
import { deletions } from './deletions.ts';
import { disks } from './disks.ts';
import { divergence } from './divergence.ts';
import { elections } from './elections.ts';
import { type Seat, seated } from './judge.ts';
import { links } from './links.ts';
import { membership, removedMembers } from './membership.ts';
import { pace } from './pace.ts';
import { processes } from './processes.ts';
import { progress } from './progress.ts';
import { type Scene, type Seen, sceneOf } from './scene.ts';
import { sorted, verdictOf } from './verdict.ts';

interface Leader {
  readonly id: number;
  readonly term: number;
  readonly sinceMs: number;
}

/** Time for followers to report a new leader. Reports arrive every 200 ms. */
const confirmedMs = 1_000;
/** An ensemble that has not been healthy yet emits no `healthChanged` event for this long. */
const startedMs = 10_000;

export class EnsembleWatch {
  readonly #judges: readonly Seat[] = [
    seated(processes),
    conditions,
    seated(progress),
    links,
    seated(divergence),
    seated(disks),
    seated(clocks),
    seated(elections),
    seated(pace),
    load,
    seated(sessions),
    seated(deletions),
    membership,
    seated(removedMembers),
  ];
  #held: Holdings = new Map();
  #health: Health | null = null;
  #leader: Leader | null = null;
  #leaderlessSinceMs: number | null = null;
  #firstLookMs: number | null = null;
  #told: Told | null = null;

  /** The current health, with wall-clock timestamps. Does not update the monitor's state. */
  health(seen: Seen, wallMs: number): Health {
    const { sinceMs, reasons, ...health } = this.#judge(sceneOf(seen, wallMs)).health;
    const { clockSetMs } = seen;
    return {
      ...health,
      sinceMs: sinceMs + clockSetMs,
      reasons: reasons.map((reason) => ({ ...reason, sinceMs: reason.sinceMs + clockSetMs })),
    };
  }

  /** Records a sample and returns the resulting events in order. */
  look(seen: Seen, wallMs: number): readonly NewEvent[] {
    const scene = sceneOf(seen, wallMs);
    for (const judge of this.#judges) judge.look(scene);
    this.#firstLookMs ??= scene.nowMs;
    const aboutLeader = this.#lookForLeader(scene);
    const { health, held } = this.#judge(scene);
    this.#held = held;
    return [...aboutLeader, ...this.#lookAtHealth(health, scene.nowMs - this.#firstLookMs)];
  }

  #judge(scene: Scene): { readonly health: Health; readonly held: Holdings } {
    const { nowMs } = scene;
    const seen = this.#judges.flatMap((judge) => judge.reasons(scene));
    const isConfirmed = this.#leader === null || nowMs - this.#leader.sinceMs >= confirmedMs;
    const findings = findingsOf(hold(this.#held, seen, nowMs));
    const { outage, ...verdict } = verdictOf(scene, { findings, isConfirmed });
    const held = hold(this.#held, outage === null ? seen : [outage, ...seen], nowMs);
    const sinceMs = this.#health?.level === verdict.level ? this.#health.sinceMs : nowMs;
    return { health: { ...verdict, sinceMs, reasons: sorted(findingsOf(held)) }, held };
  }

  #lookForLeader({ leader: current, nowMs }: Scene): readonly NewEvent[] {
    const before = this.#leader;
    const leader = current === null ? null : { id: current.id, term: current.report.term, sinceMs: nowMs };
    if (leader?.id === before?.id && leader?.term === before?.term) return [];
    this.#leader = leader;
    if (leader === null) {
      this.#leaderlessSinceMs = nowMs;
      return [
        { kind: 'leaderLost', level: 'warn', member: before?.id ?? null, facts: { term: before?.term ?? 0 } },
      ];
    }
    const withoutMs = this.#leaderlessSinceMs === null ? null : nowMs - this.#leaderlessSinceMs;
    this.#leaderlessSinceMs = null;
    const facts = { term: leader.term, withoutLeaderMs: withoutMs, before: before?.id ?? null };
    return [{ kind: 'leaderElected', level: 'info', member: leader.id, facts }];
  }

  #lookAtHealth(health: Health, watchedMs: number): readonly NewEvent[] {
    const known = new Set(this.#health?.reasons.map(reasonKey));
    this.#health = health;
    const found = health.reasons
      .filter((reason) => !known.has(reasonKey(reason)) && !isToldElsewhere(reason))
      .map((reason): NewEvent => {
        const [member = null, ...others] = membersOf(reason);
        const facts = { trouble: reason.kind, reason: reasonSentence(reason), page: pageOf(reason) };
        const about = others.length === 0 ? member : null;
        return { kind: 'troubleFound', level: 'warn', member: about, facts, finding: reason };
      });
    return [...this.#tellHealth(health, watchedMs), ...found];
  }

  #tellHealth(health: Health, watchedMs: number): readonly NewEvent[] {
    const before = this.#told;
    const { level } = health;
    const isLeaderless = lacksLeader(health);
    if (level === before?.level && isLeaderless === before.isLeaderless) return [];
    if (before === null && level !== 'healthy' && watchedMs < startedMs) return [];
    this.#told = { level, isLeaderless };
    const facts = {
      level,
      before: before?.level ?? null,
      // Without a leader no member counts as working, so the numbers would be misleading.
      working: isLeaderless ? null : health.working,
      total: isLeaderless ? null : health.total,
    };
    return [{ kind: 'healthChanged', level: eventLevels[level], member: null, facts }];
  }
}

interface Told {
  readonly level: Health['level'];
  readonly isLeaderless: boolean;
}

const eventLevels = { healthy: 'info', degraded: 'warn', noQuorum: 'error', stopped: 'warn' } as const;
