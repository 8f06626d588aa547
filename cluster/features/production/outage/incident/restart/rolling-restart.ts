/**
 * Restarts the servers of an ensemble one at a time, and changes no data.
 *
 * The invariant is that a server is stopped only while the others can serve without it, and only for what a person has
 * approved. Each round therefore checks all servers afresh, proves that the ensemble commits, and stops one server. The
 * next round begins by comparing that server with what it offered before (`return-check.ts`).
 *
 * Two things would break this: a stop that rests on the check of an earlier round, and a doubt that is forgotten once
 * the first server has returned. Each doubt therefore follows from the servers' state (`change-spread.ts`). The progress
 * is saved before each stop, so a repeated command continues with the same expectations (`restart-progress.ts`).
 */

import type { CheckedServer } from '#api/outage/restart-check.ts';
import { type DisplayText, joinText } from '#i18n/message.ts';
import { incidentMessages } from '#i18n/messages/incident.en.ts';
import { restartMessages as messages } from '#i18n/messages/restart.en.ts';
import { type Action, act } from '../../repair-plan/actions.ts';
import { shortId } from '../../repair-plan/losses.ts';
import { openOlderData } from '../../repair-plan/older-data.ts';
import type { PlanContext } from '../../repair-plan/plan.ts';
import { holds, isComplete, isServing, leaderLast } from '../../repair-plan/predicates.ts';
import { mayOpenSession, shortfallText } from '../../repair-plan/shortfall.ts';
import type { Member } from '../../repair-plan/situation.ts';
import { dependentUnitTexts } from '../../repair-plan/steps/supervisors.ts';
import { hasUnknownChange } from './change-spread.ts';
import type { NextStop } from './last-server.ts';
import {
  conclusion,
  end,
  type LastSituation,
  namesOf,
  type RestartEnd,
  withServiceState,
} from './restart-ending.ts';
import type { CheckedEnsemble, RestartEnvironment, RunControl } from './restart-environment.ts';
import { RestartProgress } from './restart-progress.ts';
import { ReturnCheck } from './return-check.ts';
import { idsToLeaveOut, isLeftOut, isSelected, selectionError } from './selection.ts';

/** If a person takes longer to answer, the servers are checked again. */
const answerMsMax = 10_000;

const startOf = (member: Member) => [...act('start', [member]), ...act('wait', [member])];
const restartOf = (member: Member) => [...act('stop', [member]), ...startOf(member)];

/** A restarted server shows some settings in use, so those that are unknown can become fewer after the approval. */
const subjectsOf = ({ name, obstacles, pendingChanges }: CheckedServer): readonly string[] =>
  [...obstacles.flatMap(({ what, settings }) => settings ?? [String(what)]), ...pendingChanges].map(
    (text) => `${name} ${text}`,
  );

/** What a confirmation risks, and what to do before it. */
function risksOf(waiting: readonly CheckedServer[], order: readonly Member[]): readonly DisplayText[] {
  const first = order.find(({ site }) => waiting.some((it) => it.name === site.name && hasUnknownChange(it)));
  const obstacles = waiting.flatMap((it) => it.obstacles);
  const isOfQuorum = (safe: string) => obstacles.some((it) => it.kind === 'quorum' && it.safe === safe);
  return [
    ...(first ? [messages.riskOfChange({ server: first.site.name })] : []),
    ...(isOfQuorum('unknown') ? [messages.riskOfList] : []),
    ...(isOfQuorum('no') ? [messages.riskOfInterruption] : []),
  ];
}

export class RollingRestart {
  readonly #environment: RestartEnvironment;
  /** The pending changes and the obstacles that were shown with the approved plan. */
  #approved: readonly string[] | null = null;
  /** The hosts that are left out and did not answer. Each later check would wait for them again. */
  readonly #unreachable = new Set<string>();
  #hasReviewedDone = false;
  #last: LastSituation | undefined;
  readonly #progress: RestartProgress;
  readonly #returns: ReturnCheck;

  constructor(environment: RestartEnvironment) {
    this.#environment = environment;
    this.#progress = new RestartProgress(environment);
    this.#returns = new ReturnCheck(environment, this.#progress);
  }

  async run(): Promise<RestartEnd> {
    const { incident, signal, isDryRun } = this.#environment;
    let result: RestartEnd | null = null;
    for (let round = 0; result === null && !signal.aborted; round += 1)
      result = await this.#round(round === 0);
    if (result === null || signal.aborted) result = end('interrupted', messages.interrupted);
    result = await withServiceState(
      result,
      { progress: this.#progress, last: this.#last },
      this.#environment,
    );
    incident.record('result', result);
    incident.progress.end(result);
    if (result.outcome === 'verified' && !isDryRun) incident.update({ isClosed: true });
    return result;
  }

  /** Returns null if another round must follow. */
  async #round(isFirst: boolean): Promise<RestartEnd | null> {
    const { selection, signal, show } = this.#environment;
    const checked = await this.#environment.check([...this.#unreachable]);
    if (signal.aborted) return null;
    if (!checked.ok) return end('failed', checked.error.what, checked.error.todo);
    const { check, context } = checked.value;
    this.#last = { check, context, isOutdated: false };
    const error = isFirst ? selectionError(selection, context.members) : null;
    if (error !== null) return { ...end('blocked', error), next: null };
    const current = context.members.find(
      (member) => member.site.name === this.#progress.state.current?.name && !isLeftOut(member, selection),
    );
    if (current !== undefined && !isServing(current)) {
      show(check);
      this.#progress.saveReturn(false);
      return isFirst
        ? this.#resume(current, this.#withoutAbsent(context))
        : end('failed', messages.refused({ servers: current.site.name }));
    }
    const shortfall = current?.data.files?.shortfall;
    if (current && shortfall && !isFirst)
      return this.#stopAgain(current, shortfallText(current.site.name, shortfall), context);
    if (!mayOpenSession(context.members)) {
      show(check);
      return (
        this.#refusal(checked.value) ??
        end('blocked', messages.refused({ servers: namesOf(context.members) }))
      );
    }
    const failure = current && (await this.#returns.confirm(current, checked.value, isFirst));
    if (failure) return failure;
    if (!this.#hasReviewedDone) this.#progress.forgetOutdated(check);
    this.#hasReviewedDone = true;
    return this.#proceed(checked.value, current !== undefined && !isFirst);
  }

  async #stopAgain(member: Member, reason: DisplayText, context: PlanContext): Promise<RestartEnd> {
    this.#progress.saveReturn(false);
    if (this.#last) this.#last.isOutdated = true;
    return end('failed', reason, ...(await this.#environment.stopUnloaded(member, context)));
  }

  /** Returns the refusal to restart, or null unless a server that counts has an obstacle which nobody can accept. */
  #refusal({ check, context }: CheckedEnsemble): RestartEnd | null {
    const { without = [] } = this.#environment.selection;
    const idsOf = (server: CheckedServer) => idsToLeaveOut(server, context.members);
    const ignored = check.servers.filter((server) => idsOf(server)?.every((id) => without.includes(id)));
    const wasReached = (name: string) =>
      context.members.some(({ site, state }) => site.name === name && state !== 'unknown');
    for (const { name } of ignored) if (!wasReached(name)) this.#unreachable.add(name);
    const unsafe = check.servers.filter(
      (server) => !ignored.includes(server) && server.obstacles.some((it) => !it.isConfirmable),
    );
    if (unsafe.length === 0) return null;
    const refused = messages.refused({ servers: unsafe.map(({ name }) => name).join(', ') });
    // If the quorum needs an absent server, the serving ones are unsafe too.
    const needsRecovery = unsafe.some(({ obstacles }) => obstacles.some((it) => it.needsRecovery));
    if (unsafe.some((server) => idsOf(server) === null))
      return { ...end('blocked', refused), ...(needsRecovery && { needsRecovery }) };
    const ids = [...new Set([...without, ...unsafe.flatMap((server) => idsOf(server) ?? [])])];
    return { ...end('blocked', refused, messages.offerWithout({ ids: ids.join(',') })), without: ids };
  }

  /** `hasCommitted`: the ensemble has committed a session since this check. */
  async #proceed(checked: CheckedEnsemble, hasCommitted: boolean): Promise<RestartEnd | null> {
    const { selection, show, checkStarts } = this.#environment;
    const { check } = checked;
    const { done } = this.#progress.state;
    const refusal = this.#refusal(checked);
    if (refusal !== null || this.#approved === null) show(check);
    if (refusal !== null) return refusal;
    const context = this.#withoutAbsent(checked.context);
    // A server that has lost something comes first, also without a pending change, so that no second one loses it.
    const hasLoss = ({ site }: Member) => site.name === this.#progress.state.loss?.name;
    const remaining = leaderLast(context.members)
      .filter(
        (it) =>
          isSelected(it, hasLoss(it) ? { ...selection, onlyPending: false } : selection, check) &&
          !done.includes(it.site.name),
      )
      .sort((a, b) => Number(hasLoss(b)) - Number(hasLoss(a)));
    const [next] = remaining;
    if (next === undefined) return conclusion(this.#progress, selection, checked);
    if (this.#progress.repeatsClientLoss(checked))
      return {
        ...end('blocked', messages.clientLossRemains({ server: this.#progress.state.loss?.name })),
        hasLosses: true,
      };
    const waiting = check.servers.filter(({ name }) => remaining.some(({ site }) => site.name === name));
    const shown = waiting.flatMap(subjectsOf);
    if (this.#approved === null) {
      const askedAtMs = performance.now();
      const needsConfirmation = waiting.some(({ obstacles }) => obstacles.some((it) => !it.isTriedByRestart));
      const declined = await this.#ask(
        remaining,
        context,
        needsConfirmation ? { subjects: shown, risks: risksOf(waiting, remaining) } : null,
      );
      if (declined !== null) return declined;
      this.#approved = shown;
      if (performance.now() - askedAtMs > answerMsMax) return null;
    } else {
      if (shown.some((text) => !this.#approved?.includes(text)))
        return end('blocked', messages.changedMeanwhile);
      const obstacles = await checkStarts(restartOf(next));
      if (obstacles.length > 0) return end('blocked', ...obstacles);
    }
    const failure = hasCommitted ? null : await this.#returns.testCommit(next);
    return failure ?? this.#restart({ member: next, waiting: remaining }, { ...checked, context });
  }

  /** The majority stays that of the whole server list. */
  #withoutAbsent(context: PlanContext): PlanContext {
    const { selection } = this.#environment;
    return {
      ...context,
      members: context.members.filter((it) => isServing(it) || !isLeftOut(it, selection)),
    };
  }

  async #ask(
    members: readonly Member[],
    context: PlanContext,
    doubts: { readonly subjects: readonly string[]; readonly risks: readonly DisplayText[] } | null,
  ): Promise<RestartEnd | null> {
    const { incident, accept, report } = this.#environment;
    const confirmation = doubts && this.#confirmationOf(doubts.subjects);
    const id = confirmation?.id ?? null;
    const units = members.flatMap(({ site }) => dependentUnitTexts(site));
    const plan = joinText([messages.plan({ servers: namesOf(members) }), ...units], ' ');
    if (this.#progress.state.done.length > 0)
      report(messages.alreadyDone({ servers: this.#progress.state.done.join(', ') }));
    incident.record('plan', { phases: [plan], confirm: id });
    if (doubts !== null && id !== null && !(await accept(id, doubts.risks)))
      return { ...end('blocked', ...doubts.risks, messages.needsConfirmation({ id })), confirm: id };
    if (confirmation !== null) this.#progress.save({ confirmed: confirmation });
    return this.#approve(plan, members.flatMap(restartOf), context);
  }

  /** The command that has ended a run must be able to continue it, although fewer servers then remain. */
  #confirmationOf(subjects: readonly string[]) {
    const { confirmed } = this.#progress.state;
    if (confirmed !== undefined && subjects.every((it) => confirmed.subjects.includes(it))) return confirmed;
    const { hosts } = this.#environment.incident.state;
    return { id: shortId(...hosts.toSorted(), ...subjects.toSorted()), subjects: [...subjects] };
  }

  async #approve(
    plan: DisplayText,
    actions: readonly Action[],
    context: PlanContext,
  ): Promise<RestartEnd | null> {
    const { isDryRun, approve, checkStarts } = this.#environment;
    const obstacles = await checkStarts(actions);
    if (obstacles.length > 0) return end('blocked', ...obstacles);
    if (isDryRun) return end('planned', plan, incidentMessages.dryRun);
    return (await approve(plan, actions, context)) ? null : end('declined', messages.notApproved);
  }

  async #restart(stop: NextStop, checked: CheckedEnsemble): Promise<RestartEnd | null> {
    const [{ member, waiting }, { context }] = [stop, checked];
    const { signal, report } = this.#environment;
    const { name } = member.site;
    const baseline = await this.#returns.observe(member, checked);
    if (signal.aborted) return null;
    if (!baseline.ok) return end('failed', baseline.error.what, baseline.error.todo);
    const refusal = await this.#returns.guard(stop, checked, baseline.value);
    if (refusal !== null || signal.aborted) return refusal;
    const count = this.#progress.state.done.length;
    report(messages.restarting({ server: name, number: count + 1, total: count + waiting.length }));
    this.#returns.expect(member, checked, baseline.value);
    const failure = await this.#withoutInterruption(async () => {
      let hasStopped = false;
      const stopFailure = await this.#run(act('stop', [member]), context, {
        signal,
        onDone: () => {
          hasStopped = true;
        },
      });
      // An interrupted stop may have run in part. A start script leaves a running server alone, but a pod's start does not.
      const needsStart = hasStopped || (signal.aborted && member.site.supervisor !== 'kubernetes');
      if (stopFailure !== null && !needsStart) return stopFailure;
      // The server's data is current, so its start depends on no other server. The others may be in an election.
      return this.#start(
        startOf(member),
        { ...context, members: [member] },
        context.members.filter(isServing),
      );
    });
    if (failure !== null || signal.aborted) return failure;
    const others = context.members.filter(
      (it) => it !== member && !isLeftOut(it, this.#environment.selection),
    );
    const waits = await Promise.all(
      others.map((it) => this.#run(act('wait', [it]), context, { signal, witnesses: [member, ...others] })),
    );
    return waits.find((it) => it !== null) ?? null;
  }

  #withoutInterruption(work: () => Promise<RestartEnd | null>): Promise<RestartEnd | null> {
    const { interruption, warn } = this.#environment;
    return interruption.deferDuring(work, () => warn(messages.finishing));
  }

  async #start(
    actions: readonly Action[],
    context: PlanContext,
    witnesses: readonly Member[],
  ): Promise<RestartEnd | null> {
    const { signal, interruption, warn } = this.#environment;
    const failure = await this.#run(actions, context, { signal: interruption.signal, witnesses });
    if (failure === null) this.#progress.saveReturn(true);
    // The ending of an interrupted run gives no other reason.
    else if (signal.aborted) for (const text of failure.texts) warn(text);
    return failure;
  }

  /** Anything beyond a plain start is a repair. */
  async #resume(member: Member, context: PlanContext): Promise<RestartEnd | null> {
    const leader = context.members.find(({ isLeader }) => isLeader);
    const canJoin =
      member.isIntact && (leader === undefined ? isComplete(member, context) : holds(leader, member));
    if (!canJoin) return end('blocked', messages.refused({ servers: member.site.name }));
    const older = leader === undefined ? openOlderData(context) : undefined;
    if (older !== undefined)
      return end('blocked', ...older.texts, messages.refused({ servers: member.site.name }));
    // A process that has not joined still has the settings that the operator has since undone. Its stop costs a serving
    // quorum nothing. Without a quorum, only a repair can tell which servers to restart.
    const isRunning = member.state !== 'stopped';
    if (isRunning && leader === undefined)
      return end('blocked', messages.refused({ servers: member.site.name }));
    const isRestarted = isRunning && !member.isSynchronizing && !member.hasUnsavedTree;
    const actions = isRunning ? (isRestarted ? restartOf(member) : act('wait', [member])) : startOf(member);
    const plan = (isRestarted ? messages.resumeRunning : messages.resume)({ server: member.site.name });
    const refusal = await this.#approve(plan, actions, context);
    if (refusal !== null) return refusal;
    // The operator may have undone the change since the stop.
    this.#progress.expectAgain(member.site.name, {});
    return this.#withoutInterruption(() => this.#start(actions, context, context.members.filter(isServing)));
  }

  async #run(
    actions: readonly Action[],
    context: PlanContext,
    control: RunControl,
  ): Promise<RestartEnd | null> {
    this.#environment.incident.progress.update({ hasChanges: true });
    if (this.#last) this.#last.isOutdated = true;
    const result = await this.#environment.run(actions, context, {
      ...control,
      onDone: (action, how) => {
        if (how?.isByHand && action.member) this.#progress.saveByHand(action.member.site.name);
        control.onDone?.(action, how);
      },
    });
    if (result.outcome !== 'failed') return result.outcome === 'done' ? null : result;
    return result.unloaded
      ? this.#stopAgain(result.unloaded, result.failure, context)
      : end('failed', result.failure, ...(result.explanation ?? []));
  }
}
