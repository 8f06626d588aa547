/**
 * Automatic recovery. Evaluates the enabled policies twice a second and runs their actions through the same
 * operations that an operator uses. Anything that could lose quorum or data is escalated to the operator. All
 * policies are disabled by default.
 */
import { type AutopilotPolicy, type AutopilotView, autopilotPolicy } from '../../api/autopilot.ts';
import type { ApiError } from '../../api/errors.ts';
import { errorText } from '../../base/i18n/error.ts';
import type { DisplayText } from '../../base/i18n/message.ts';
import { autopilotMessages } from '../../base/i18n/messages/autopilot.en.ts';
import { fail, ok, type Result } from '../../base/result.ts';
import { closing, notRecorded } from '../../supervisor/failures.ts';
import type { NewEvent } from '../../supervisor/timeline.ts';
import { conflict } from './conflict.ts';
import { needsOf } from './needs.ts';
import { actText, carryOut, type Operations } from './operations.ts';
import { backups } from './policies/backups.ts';
import { leaveSickDisk, readOnlyWhenFull } from './policies/disks.ts';
import { restartCrashed, restartStalled, resumePaused } from './policies/processes.ts';
import { mendDiverged, replaceLost } from './policies/replacements.ts';
import { applySettings } from './policies/settings.ts';
import {
  type Act,
  type Advice,
  type Deed,
  type Need,
  type Policy,
  remember,
  type Situation,
} from './situation.ts';

const lookPeriodMs = 500;
/** Listing backups reads their headers from disk, so it is done less often. */
const backupsPeriodMs = 30_000;

const policies = {
  restartCrashed,
  replaceLost,
  leaveSickDisk,
  readOnlyWhenFull,
  backups,
  mendDiverged,
  resumePaused,
  restartStalled,
  applySettings,
} as const satisfies Record<AutopilotPolicy, Policy>;

export interface AutopilotOptions extends Operations {
  readonly event: (event: NewEvent) => void;
  readonly changed: () => void;
}

type Last = AutopilotView['policies'][number]['last'];

export class Autopilot {
  readonly #options: AutopilotOptions;
  readonly #last = new Map<AutopilotPolicy, Last>();
  readonly #underWay = new Set<Act>();
  /** Timestamps use `performance.now`, so that clock adjustments do not affect backoff. */
  #deeds: readonly Deed[] = [];
  #needs: AutopilotView['needsPerson'] = [];
  #backups: Situation['backups'] = null;
  #backupsReadMs = Number.NEGATIVE_INFINITY;
  #timer: NodeJS.Timeout | null = null;

  constructor(options: AutopilotOptions) {
    this.#options = options;
    this.#keepLooking();
  }

  get view(): AutopilotView {
    const on = this.#on;
    return {
      policies: autopilotPolicy.options.map((policy) => ({
        policy,
        on: on.has(policy),
        last: this.#last.get(policy) ?? null,
      })),
      needsPerson: this.#needs,
    };
  }

  /** Enables or disables one policy, or all if `policy` is null. Persisted in the data folder. */
  set({
    policy,
    on,
  }: {
    readonly policy: AutopilotPolicy | null;
    readonly on: boolean;
  }): Result<AutopilotView, ApiError> {
    const { ensembleStore, event, changed, isClosing } = this.#options;
    if (isClosing()) return fail(closing());
    const before = this.#on;
    const autopilot = autopilotPolicy.options.filter((one) =>
      policy === null || one === policy ? on : before.has(one),
    );
    if (autopilot.length === before.size && autopilot.every((one) => before.has(one))) return ok(this.view);
    const saved = ensembleStore.update({ autopilot });
    if (!saved.ok) return fail(notRecorded(saved.error));
    const settings = `autopilot ${autopilot.length === 0 ? 'off' : autopilot.join(', ')}`;
    event({ kind: 'settingsChanged', level: 'info', member: null, facts: { settings } });
    this.#keepLooking();
    changed();
    return ok(this.view);
  }

  /** Stops polling. Running actions are not cancelled. */
  close(): void {
    if (this.#timer !== null) clearInterval(this.#timer);
  }

  get #on(): ReadonlySet<AutopilotPolicy> {
    return new Set(this.#options.ensembleStore.record.autopilot);
  }

  #keepLooking(): void {
    this.close();
    this.#timer = this.#on.size === 0 ? null : setInterval(() => this.#look(), lookPeriodMs);
    if (this.#timer === null) this.#needs = [];
  }

  #look(): void {
    const { view, isClosing, ensembleStore } = this.#options;
    if (isClosing()) return;
    const [nowMs, steadyMs] = [Date.now(), performance.now()];
    const ensemble = view();
    this.#deeds = remember({ ensemble, deeds: this.#deeds, nowMs: steadyMs });
    const situation: Situation = {
      ...{ ensemble, nowMs, backups: this.#backups },
      deeds: this.#deeds.map((deed) => ({
        ...deed,
        atMs: nowMs - (steadyMs - deed.atMs),
        endedMs: deed.endedMs === null ? null : nowMs - (steadyMs - deed.endedMs),
      })),
      readOnlyUntilRoom: ensembleStore.record.readOnlyUntilRoom === true,
    };
    if (this.#on.has('backups') && steadyMs - this.#backupsReadMs > backupsPeriodMs)
      void this.#readBackups(steadyMs);
    const needs: Need[] = [];
    for (const policy of this.#on) {
      for (const advice of policies[policy](situation)) {
        if (advice.kind === 'ask') needs.push(advice);
        else if (![...this.#underWay].some((act) => conflict(act, advice.act)))
          void this.#follow(policy, advice);
      }
    }
    this.#askFor([...needs, ...needsOf(situation, this.#on)], situation.nowMs);
  }

  async #follow(policy: AutopilotPolicy, { act, why }: Extract<Advice, { kind: 'act' }>): Promise<void> {
    const atMs = Date.now();
    const tell = (level: NewEvent['level'], reason: DisplayText): void => {
      this.#last.set(policy, { atMs, act: act.kind, member: act.member, what: actText(act), why: reason });
      const facts = { policy, act: act.kind, reason };
      this.#options.event({ kind: 'autopilotActed', level, member: act.member, facts });
      this.#options.changed();
    };
    const deed: Deed = { policy, act, atMs: performance.now(), endedMs: null };
    this.#deeds = [...this.#deeds, deed];
    this.#underWay.add(act);
    tell('info', why);
    // An action can throw a system error, for example on a full disk.
    const outcome = await carryOut(this.#options, act).catch((failure: unknown) =>
      fail({ what: errorText(failure) }),
    );
    this.#underWay.delete(act);
    this.#deeds = this.#deeds.map((one) => (one === deed ? { ...deed, endedMs: performance.now() } : one));
    if (!outcome.ok && !this.#options.isClosing())
      tell('warn', autopilotMessages.actionFailed({ reason: outcome.error.what }));
  }

  async #readBackups(steadyMs: number): Promise<void> {
    this.#backupsReadMs = steadyMs;
    const [list, schedule] = await Promise.all([
      this.#options.backups.list(),
      this.#options.backups.schedule(null),
    ]);
    const known = list.ok && schedule.ok;
    this.#backups = known ? { schedule: schedule.value, newest: list.value.backups.at(-1) ?? null } : null;
  }

  #askFor(needs: readonly Need[], nowMs: number): void {
    const known = new Map(this.#needs.map((need) => [`${need.page} ${need.member}`, need]));
    const asked = new Map<string, AutopilotView['needsPerson'][number]>();
    for (const { member, what, todo, page, finding } of needs) {
      const key = `${page} ${member}`;
      const sinceMs = known.get(key)?.sinceMs ?? nowMs;
      const about = finding === undefined ? {} : { finding };
      if (!asked.has(key)) asked.set(key, { sinceMs, member, what, todo, page, ...about });
    }
    this.#needs = [...asked.values()];
    for (const [key, { member, what: reason, todo, page, finding }] of asked) {
      if (known.has(key)) continue;
      const facts = { reason, todo, page };
      const about = finding === undefined ? {} : { finding };
      this.#options.event({ kind: 'autopilotNeedsPerson', level: 'warn', member, facts, ...about });
    }
  }
}
