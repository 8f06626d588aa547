/**
 * Automatic recovery. Evaluates the enabled policies twice a second and runs their actions through the same
 * operations that an operator uses. Anything that could lose quorum or data is escalated to the operator. All
 * policies are disabled by default.
 */

import { engineRefusal } from '#api/engine/engine-refusal.ts';
import { type AutopilotPolicy, type AutopilotView, autopilotPolicy } from '#api/ensemble/autopilot.ts';
import { policyUnavailableReason } from '#api/ensemble/autopilot-support.ts';
import type { ApiError } from '#api/errors.ts';
import type { NextStep } from '#api/recovery/next-step.ts';
import { fail, ok, type Result } from '#base/result.ts';
import type { NewEvent } from '#control/supervisor/event-history.ts';
import { recordSaveFailed } from '#control/supervisor/failures.ts';
import { errorText } from '#i18n/error.ts';
import type { DisplayText } from '#i18n/message.ts';
import { autopilotMessages } from '#i18n/messages/autopilot.en.ts';
import { supervisorErrors } from '#i18n/messages/supervisor.en.ts';
import type { NextStepService } from '../next-step/next-step-service.ts';
import { actionsConflict } from './conflict.ts';
import { findEscalations } from './escalations.ts';
import { intentionOf } from './intention.ts';
import { describeAction, executeAction, type Operations } from './operations.ts';
import { backups } from './policies/backups.ts';
import { avoidSlowDisk, readOnlyWhenFull } from './policies/disks.ts';
import { takeSteps } from './policies/repairs.ts';
import { applySettings } from './policies/settings.ts';
import {
  type Action,
  type ActionRecord,
  type Advice,
  type Escalation,
  type Policy,
  type PolicyContext,
  pruneHistory,
} from './policy.ts';

const pollPeriodMs = 500;
/** Listing backups reads their headers from disk, so it is done less often. */
const backupsPeriodMs = 30_000;

const policies = {
  restartCrashed: takeSteps('restartCrashed'),
  replaceLost: takeSteps('replaceLost'),
  drainSlowDisk: avoidSlowDisk,
  readOnlyWhenFull,
  backups,
  replaceDiverged: takeSteps('replaceDiverged'),
  resumePaused: takeSteps('resumePaused'),
  restartStalled: takeSteps('restartStalled'),
  applySettings,
} as const satisfies Record<AutopilotPolicy, Policy>;

export interface AutopilotOptions extends Operations {
  readonly event: (event: NewEvent) => void;
  readonly changed: () => void;
  readonly nextStep: NextStepService;
}

type LastAction = AutopilotView['policies'][number]['last'];

export class Autopilot {
  readonly #options: AutopilotOptions;
  readonly #last = new Map<AutopilotPolicy, LastAction>();
  readonly #running = new Set<Action>();
  /** Timestamps use `performance.now`, so that clock adjustments do not affect backoff. */
  #history: readonly ActionRecord[] = [];
  #escalations: AutopilotView['needsPerson'] = [];
  #backups: PolicyContext['backups'] = null;
  #backupsReadMs = Number.NEGATIVE_INFINITY;
  #timer: NodeJS.Timeout | null = null;

  constructor(options: AutopilotOptions) {
    this.#options = options;
    this.#restartPolling();
  }

  get view(): AutopilotView {
    const on = this.#enabled;
    return {
      policies: autopilotPolicy.options.map((policy) => ({
        policy,
        on: on.has(policy),
        last: this.#last.get(policy) ?? null,
      })),
      needsPerson: this.#escalations,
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
    if (isClosing()) return fail(supervisorErrors.shuttingDown());
    const reasonOf = (name: AutopilotPolicy) => policyUnavailableReason(ensembleStore.engine, name);
    const reason = policy !== null && on ? reasonOf(policy) : null;
    if (reason !== null) return fail(engineRefusal(ensembleStore.engine, reason));
    const before = this.#enabled;
    const autopilot = autopilotPolicy.options.filter((name) =>
      policy === null || name === policy ? on && reasonOf(name) === null : before.has(name),
    );
    if (autopilot.length === before.size && autopilot.every((name) => before.has(name))) return ok(this.view);
    const saved = ensembleStore.update({ autopilot });
    if (!saved.ok) return fail(recordSaveFailed(saved.error));
    const settings = `autopilot ${autopilot.length === 0 ? 'off' : autopilot.join(', ')}`;
    event({ kind: 'settingsChanged', level: 'info', member: null, facts: { settings } });
    this.#restartPolling();
    changed();
    return ok(this.view);
  }

  /** Stops polling. Running actions are not cancelled. */
  close(): void {
    if (this.#timer !== null) clearInterval(this.#timer);
  }

  get #enabled(): ReadonlySet<AutopilotPolicy> {
    return new Set(this.#options.ensembleStore.record.autopilot);
  }

  #restartPolling(): void {
    this.close();
    this.#timer = this.#enabled.size === 0 ? null : setInterval(() => this.#poll(), pollPeriodMs);
    if (this.#timer === null) this.#escalations = [];
  }

  /** Adds to a step whether and when the autopilot will take it, unless every policy is off. */
  withIntention(step: NextStep): NextStep {
    const enabled = [...this.#enabled].map((policy) => policies[policy]);
    const autopilot = enabled.length === 0 ? undefined : intentionOf(step, this.#context(), enabled);
    return autopilot === undefined ? step : { ...step, autopilot };
  }

  #context(): PolicyContext {
    const { view, ensembleStore, nextStep } = this.#options;
    const nowMs = Date.now();
    const monotonicMs = performance.now();
    const ensemble = view();
    this.#history = pruneHistory({ ensemble, history: this.#history, nowMs: monotonicMs });
    return {
      ensemble,
      nowMs,
      backups: this.#backups,
      steps: nextStep.applicable(),
      memberSteps: nextStep.forAutopilot(),
      history: this.#history.map((record) => ({
        ...record,
        atMs: nowMs - (monotonicMs - record.atMs),
        endedMs: record.endedMs === null ? null : nowMs - (monotonicMs - record.endedMs),
      })),
      readOnlyUntilRoom: ensembleStore.record.readOnlyUntilRoom === true,
    };
  }

  #poll(): void {
    if (this.#options.isClosing()) return;
    const monotonicMs = performance.now();
    const context = this.#context();
    if (this.#enabled.has('backups') && monotonicMs - this.#backupsReadMs > backupsPeriodMs)
      void this.#readBackups(monotonicMs);
    const escalations: Escalation[] = [];
    for (const policy of this.#enabled) {
      for (const advice of policies[policy](context)) {
        if (advice.kind === 'escalate') escalations.push(advice);
        else if (![...this.#running].some((action) => actionsConflict(action, advice.action)))
          void this.#execute(policy, advice);
      }
    }
    this.#escalate([...escalations, ...findEscalations(context, this.#enabled)], context.nowMs);
  }

  async #execute(policy: AutopilotPolicy, { action, why }: Extract<Advice, { kind: 'act' }>): Promise<void> {
    const atMs = Date.now();
    const report = (level: NewEvent['level'], reason: DisplayText): void => {
      this.#last.set(policy, {
        atMs,
        act: action.kind,
        member: action.member,
        what: describeAction(action),
        why: reason,
      });
      const facts = { policy, act: action.kind, reason };
      this.#options.event({ kind: 'autopilotActed', level, member: action.member, facts });
      this.#options.changed();
    };
    const record: ActionRecord = { policy, action, atMs: performance.now(), endedMs: null };
    this.#history = [...this.#history, record];
    this.#running.add(action);
    report('info', why);
    // An action can throw a system error, for example on a full disk.
    const outcome = await executeAction(this.#options, action).catch((failure: unknown) =>
      fail({ what: errorText(failure) }),
    );
    this.#running.delete(action);
    this.#history = this.#history.map((entry) =>
      entry === record ? { ...record, endedMs: performance.now() } : entry,
    );
    if (!outcome.ok && !this.#options.isClosing())
      report('warn', autopilotMessages.actionFailed({ reason: outcome.error.what }));
  }

  async #readBackups(monotonicMs: number): Promise<void> {
    this.#backupsReadMs = monotonicMs;
    const [list, schedule] = await Promise.all([
      this.#options.backups.list(),
      this.#options.backups.schedule(null),
    ]);
    const existing = list.ok && schedule.ok;
    this.#backups = existing ? { schedule: schedule.value, newest: list.value.backups.at(-1) ?? null } : null;
  }

  #escalate(escalations: readonly Escalation[], nowMs: number): void {
    const existing = new Map(
      this.#escalations.map((escalation) => [`${escalation.page} ${escalation.member}`, escalation]),
    );
    const current = new Map<string, AutopilotView['needsPerson'][number]>();
    for (const { member, what, todo, page, finding } of escalations) {
      const key = `${page} ${member}`;
      const sinceMs = existing.get(key)?.sinceMs ?? nowMs;
      const cause = finding === undefined ? {} : { finding };
      if (!current.has(key)) current.set(key, { sinceMs, member, what, todo, page, ...cause });
    }
    this.#escalations = [...current.values()];
    for (const [key, { member, what: reason, todo, page, finding }] of current) {
      if (existing.has(key)) continue;
      const facts = { reason, todo, page };
      const cause = finding === undefined ? {} : { finding };
      this.#options.event({
        kind: 'autopilotEscalated',
        level: 'warn',
        member,
        facts,
        ...cause,
      });
    }
  }
}
