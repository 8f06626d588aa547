/** Carries out a recovery: it collects, proposes a plan, asks, acts and collects again, until the data is verified. */

import { join } from 'node:path';
import type { ApiError } from '#api/errors.ts';
import type { ServiceReport } from '#api/outage/service-report.ts';
import { escapeControls } from '#base/command-text.ts';
import { concatText, type DisplayText, joinText, uniqueTexts } from '#i18n/message.ts';
import { incidentMessages as messages } from '#i18n/messages/incident.en.ts';
import { restartMessages } from '#i18n/messages/restart.en.ts';
import { verdictMessages } from '#i18n/messages/verdict.en.ts';
import type { Examination } from '../diagnosis/analysis/analyze.ts';
import { valuesOf } from '../hosts/collection-files.ts';
import type { Action } from '../repair-plan/actions.ts';
import type { ChosenRepair } from '../repair-plan/choose-repair.ts';
import { leftOutBy, leftOutTexts } from '../repair-plan/left-out.ts';
import { approvedRolesAfter } from '../repair-plan/list-consent.ts';
import { memberName, memberNames } from '../repair-plan/names.ts';
import { allActions, laterActions, type PlanContext, planId } from '../repair-plan/plan.ts';
import { formsQuorum, hasUnusableFiles, isServing } from '../repair-plan/predicates.ts';
import { editTexts } from '../repair-plan/setting-edits.ts';
import { hasShortfall, mayOpenSession, shortfallAdvice, shortfallText } from '../repair-plan/shortfall.ts';
import type { Member } from '../repair-plan/situation.ts';
import { briefSummary } from '../repair-plan/summary.ts';
import { verdictText, verificationFailures } from '../repair-plan/verification.ts';
import { checkStarts } from '../runner/check-starts.ts';
import type { OnDone } from '../runner/environment.ts';
import { groupPhases, type Phase } from '../runner/group-phases.ts';
import { type RunResult, runPhases } from '../runner/run-phases.ts';
import { hostOf } from '../runner/step-runner.ts';
import { stopUnloaded } from '../runner/stop-unloaded.ts';
import { blockedByAccess, findAccessLoss, guardStop } from './access-guard.ts';
import { compareWithCopies } from './compare-with-copies.ts';
import { completeRestarts, onlyRestarted } from './complete-restarts.ts';
import { decisionsOf, saveExamination } from './examination.ts';
import { finalVerdict, testCommits } from './final-verdict.ts';
import { askForConsent, requestManualSteps, wereRequested } from './operator-requests.ts';
import { fileEditsOf, ownActions, requestsOf } from './proposal.ts';
import {
  type Collection,
  end,
  leaveOut,
  type NextCommand,
  type RecoveryEnd,
  type RecoveryEnvironment,
} from './recovery-environment.ts';
import { removeMarkers } from './remove-markers.ts';
import { RepeatedDecisions } from './repeated-decisions.ts';
import { requestLogin } from './request-login.ts';
import { ServerStates } from './server-states.ts';
import { withLockedOut } from './service-state.ts';
import { recordTemporary, temporaryTexts } from './temporary-settings.ts';

const needsOtherSources: readonly ChosenRepair['decision'][] = [
  'tooFewVoters',
  'duplicateIds',
  'cannotContinue',
];

const roundsMax = 12;
/** A plan is tried again once, because a step can refuse after a harmless change, such as an election. */
const attemptsMax = 2;

/** An ending that needs the operator closes with the next step, so the reminders come before it. */
const withReminders = ({ outcome, texts }: RecoveryEnd, reminders: readonly DisplayText[]) =>
  outcome === 'verified' ? [...texts, ...reminders] : [...reminders, ...texts];

/** Returns a key that is equal for two plans with the same actions and the same causes. */
const evidenceKey = (repair: ChosenRepair, { faults }: PlanContext) =>
  [planId(repair), ...faults.map(({ what }) => String(what)).sort()].join('\n');

export class RecoveryRun {
  readonly #environment: RecoveryEnvironment;
  /** The ids of the plans so far. */
  readonly #attempts: string[] = [];
  /** The keys of the plans in which a step has run without its effect. */
  readonly #fruitless = new Set<string>();
  #collectionFailures: readonly ApiError[] = [];
  /** The last plan, if all its steps have succeeded. */
  #previous: string | undefined;
  #lastFailure: readonly DisplayText[] | null = null;
  /** The comparison that belongs to an open choice. */
  #copies: ServiceReport['copies'];
  /** The servers that have locked clients out, according to the last examination. */
  #lockedOut: readonly Member[] = [];
  /** The servers that have failed the commit test since the last collection. */
  #stalled: readonly string[] = [];
  /** The transactions that are left out, according to the last examination. */
  #leftOut: readonly DisplayText[] = [];
  readonly #servers = new ServerStates();
  readonly #decisions: RepeatedDecisions;

  constructor(environment: RecoveryEnvironment) {
    this.#environment = environment;
    this.#decisions = new RepeatedDecisions(environment.incident);
  }

  async run(): Promise<RecoveryEnd> {
    const { incident, signal } = this.#environment;
    const hadChanges = incident.progress.value.hasChanges;
    let result: RecoveryEnd | null = null;
    for (let round = 0; result === null && round < roundsMax && !signal.aborted; round += 1)
      result = await this.#round();
    if (signal.aborted) result = end('interrupted', messages.interrupted);
    result ??= { ...end('failed', messages.tooManyPlans({ limit: roundsMax })), next: null };
    const needsSudo = this.#collectionFailures.some(
      ({ facts }) => facts['reason'] === 'needsSudo' || facts['mayNeedSudo'],
    );
    result = {
      ...result,
      report: {
        ...withLockedOut(await this.#servers.report(this.#environment, hadChanges), this.#lockedOut),
        ...(result.choices?.length && { copies: this.#copies }),
      },
      ...(needsSudo && { next: { ...result.next, sudo: true } }),
      texts: [
        ...this.#servers.describeStopped(),
        ...withReminders(result, [...this.#unnamedLosses(result), ...temporaryTexts(incident)]),
      ],
    };
    incident.record('result', result);
    incident.progress.end(result);
    if (result.outcome === 'verified') incident.update({ isClosed: true });
    return result;
  }

  /** A verdict names what was left out. Any other ending after a change must do so too. */
  #unnamedLosses({ texts }: RecoveryEnd): readonly DisplayText[] {
    const said = texts.join(' ');
    const { hasChanges } = this.#environment.incident.progress.value;
    return hasChanges ? this.#leftOut.filter((text) => !said.includes(String(text))) : [];
  }

  /** Returns null if another round must follow. */
  async #round(): Promise<RecoveryEnd | null> {
    const { incident, collect, signal } = this.#environment;
    const collection = incident.nextCollection();
    this.#stalled = [];
    const start = await this.#planStart(collection);
    if (start !== null) return this.#follow(collection.folder, start);
    const failures = await collect(collection);
    if (signal.aborted) return null;
    this.#collectionFailures = failures;
    for (const { what, meaning, todo } of failures) this.#report(concatText`${what} ${meaning} ${todo}`);
    if (this.#environment.hosts.every(({ name }) => valuesOf(join(collection.folder, name)).has('failed')))
      return end('blocked', messages.noneReached);
    // Only other sources can help, so the same command is not offered.
    if (
      failures.filter(({ facts }) => facts['reason'] === 'noServer').length === this.#environment.hosts.length
    )
      return { ...end('blocked', ...failures.map(({ todo }) => todo)), next: null };
    return this.#plan(collection.folder);
  }

  #report(text: DisplayText): void {
    this.#environment.incident.progress.notify(text);
    this.#environment.operator.report(text);
  }

  #examine(folder: string) {
    const { incident, choices, examine } = this.#environment;
    return examine(
      folder,
      decisionsOf(incident, { ...choices, previous: this.#previous, stalled: this.#stalled }),
    );
  }

  /** Most outages need only a start, which the data of the leader and of the stopped servers can show. */
  async #planStart(collection: Collection): Promise<Examination | null> {
    const { incident, choices, collectForStart, isDryRun } = this.#environment;
    const { verify = [], without = [] } = decisionsOf(incident, choices);
    const isFirst = this.#attempts.length + verify.length + without.length === 0;
    if (!isFirst || isDryRun || !(await collectForStart?.(collection))) return null;
    const examined = await this.#examine(collection.folder);
    // After a failure, the examination of all servers gives the reason.
    if (!examined.ok || examined.value.repair?.kind !== 'repair') return null;
    const isStart = ({ kind, member }: Action) =>
      kind === 'advice' || (['stop', 'start', 'wait'].includes(kind) && member?.state === 'stopped');
    return examined.value.repair.actions.every(isStart) ? examined.value : null;
  }

  async #plan(folder: string): Promise<RecoveryEnd | null> {
    const examined = await this.#examine(folder);
    return examined.ok
      ? this.#follow(folder, examined.value)
      : end('failed', examined.error.what, examined.error.todo);
  }

  /** The ending if no step is left for Muster. */
  async #conclude(folder: string, examined: Examination): Promise<RecoveryEnd | null> {
    const { context, repair } = examined;
    const advice =
      repair === null ? [] : requestsOf(allActions(repair, context), this.#environment.hosts, false);
    if (verificationFailures(context).length > 0) {
      const next = [
        ...this.#unnamed(context),
        ...advice,
        ...uniqueTexts(this.#collectionFailures.map(({ todo }) => todo)),
      ];
      const general = context.members.some(hasUnusableFiles) ? [] : [messages.notVerifiedAdvice];
      const steps = next.length > 0 ? next : [...general, messages.repeatCommand];
      const ending = end(repair === null ? 'blocked' : 'waiting', verdictText(context), ...steps);
      return this.#unnamed(context).length === 0
        ? ending
        : { ...ending, next: this.#withoutUnnamed(context) };
    }
    const { stalled, text: commits } = await testCommits(context, this.#environment);
    this.#stalled = stalled;
    if (stalled.length > 0) return this.#plan(folder);
    for (const warning of await removeMarkers(examined, this.#environment)) this.#report(warning);
    this.#decisions.forget();
    const { hasChanges } = this.#environment.incident.progress.value;
    const findings = { commits, advice, hasChanges, started: this.#servers.startedNames };
    const { restart, ...verdict } = await finalVerdict(examined, findings, this.#environment);
    return { ...verdict, ...(restart && { next: restart.length > 0 ? { restart } : null }) };
  }

  /** Stops what this run has started on data that is not loaded. With a sound leader, that is only the server itself. */
  async #endUnloaded(unloaded: readonly Member[], reasons: readonly DisplayText[], context: PlanContext) {
    const { incident, interruption } = this.#environment;
    const hasSoundLeader = context.members.some((it) => it.isLeader && !unloaded.includes(it));
    const own = this.#servers.startedAmong(hasSoundLeader ? unloaded : context.members);
    const environment = { ...this.#environment, signal: interruption.signal, onDone: this.#record };
    const stopped = own.length === 0 ? [] : await stopUnloaded(own, context, environment);
    // A later verification needs this copy if a client overwrites the files.
    incident.keepEvidence();
    const copy = verdictMessages.safeCopy({ paths: escapeControls(incident.earlierPaths.join(', ')) });
    const advice = unloaded.every((it) => own.includes(it)) ? [] : [shortfallAdvice(context.members)];
    return end('failed', ...reasons, copy, ...stopped, ...advice, messages.repeatCommand);
  }

  /** What the clients get from the servers comes before any plan. */
  async #follow(folder: string, examined: Examination): Promise<RecoveryEnd | null> {
    const { context, repair } = examined;
    const { members, confirmed } = context;
    this.#servers.observe(context);
    this.#leftOut = repair === null ? leftOutTexts(context, { isFinal: true }) : leftOutBy(repair, context);
    if (repair?.decision === 'unloadedData') {
      saveExamination(this.#environment.incident, folder, examined);
      const reasons = members.flatMap((it) =>
        it.data.files?.shortfall ? shortfallText(memberName(it), it.data.files.shortfall) : [],
      );
      return this.#endUnloaded(members.filter(hasShortfall), reasons, context);
    }
    // A plan that only brings servers back takes nothing from a client, so it need not wait for a decision.
    const starts = repair?.actions.flatMap((it) => (it.kind === 'start' ? it.member : [])) ?? [];
    const isProbed = (starts.length === 0 || starts.some(isServing)) && !this.#environment.isDryRun;
    const probed = isProbed && mayOpenSession(members) ? members.filter(isServing) : [];
    const loss = await findAccessLoss(probed, { ...this.#environment, confirmed });
    this.#lockedOut = loss === undefined ? [] : [loss.member];
    return this.#propose(folder, loss === undefined ? examined : blockedByAccess(examined, loss));
  }

  async #propose(folder: string, examined: Examination): Promise<RecoveryEnd | null> {
    const { incident, operator, hosts } = this.#environment;
    const { diagnosis, context, repair } = examined;
    if (repair === null) {
      saveExamination(incident, folder, examined);
      return this.#conclude(folder, examined);
    }
    const actions = allActions(repair, context);
    const hasSteps = repair.actions.some(({ kind }) => kind !== 'advice');
    const phases = hasSteps ? groupPhases(ownActions(actions, hosts), context) : [];
    const last = {
      name: 'verify',
      text: repair.kind === 'repair' ? messages.verify : messages.collectAgain,
    } as const;
    const summary = [...briefSummary(repair, context), ...editTexts(ownActions(actions, hosts))];
    incident.record('plan', {
      decision: repair.decision,
      causes: context.faults.map(({ what }) => what),
      summary,
      phases: phases.map(({ text }) => text),
    });
    const outline = { summary, phases: hasSteps ? [...phases, last] : [] };
    saveExamination(incident, folder, examined, outline);
    const attempts = this.#attempts.filter((it) => it === planId(repair)).length;
    if (this.#fruitless.has(evidenceKey(repair, context)))
      return this.#giveUp(messages.evidenceUnchanged, actions, context);
    if (attempts >= attemptsMax) return this.#giveUp(messages.planFailed, actions, context);
    const repeated = this.#servers.repeatedStarts(actions);
    if (repeated.length > 0 && requestsOf(actions, hosts, true).length === 0)
      return this.#giveUp(messages.restartFailed({ servers: memberNames(repeated) }), actions, context);
    if (this.#decisions.isRepeated(repair, context))
      return { ...this.#giveUp(verdictMessages.repeated, [], context), next: null };
    const login = requestLogin(examined, this.#environment, this.#lastFailure !== null);
    if (login.length > 0) {
      // The whole summary would also offer another history, as if that were a way around the login.
      operator.show({ diagnosis, summary: repair.loss?.texts ?? [], phases: [] });
      return end('waiting', ...login);
    }
    const obstacles = repair.kind === 'blocked' && repair.confirm === null ? repair.reasons : [];
    const requests = requestsOf(actions, hosts, true);
    const isCauseCorrected = requests.length > 0 && wereRequested(requests, this.#environment);
    operator.show({ diagnosis, ...outline, obstacles, isCauseCorrected });
    this.#copies = compareWithCopies(context);
    if (repair.confirm !== null)
      return (await askForConsent(repair, repair.confirm, this.#environment)) ?? this.#plan(folder);
    return repair.kind === 'advice' && this.#unnamed(context).length === 0
      ? this.#conclude(folder, examined)
      : this.#proceed(repair, phases, context);
  }

  async #proceed(
    repair: ChosenRepair,
    phases: readonly Phase[],
    context: PlanContext,
  ): Promise<RecoveryEnd | null> {
    const { incident, hosts, isDryRun } = this.#environment;
    if (context.foreign.length > 0) return { ...end('blocked'), next: leaveOut(repair) };
    const actions = allActions(repair, context);
    const hasSteps = phases.length > 0;
    const missing = this.#unnamed(context);
    const refusals = uniqueTexts(hosts.flatMap(({ refusal }) => refusal ?? []));
    const needsUnnamed =
      !hasSteps ||
      phases.some((phase) => phase.actions.some(({ member }) => member && !hostOf(member, hosts)));
    if ((needsUnnamed && missing.length > 0) || refusals.length > 0)
      return {
        ...end('blocked', ...missing, ...refusals),
        next: refusals.length > 0 ? null : this.#withoutUnnamed(context),
      };
    if (repair.kind === 'blocked')
      return {
        ...end('blocked'),
        // Only other sources can help.
        ...(needsOtherSources.includes(repair.decision) && { next: null }),
        ...(repair.survivor !== undefined && { next: { survivor: repair.survivor } }),
      };
    const whole = [...actions, ...laterActions(repair, context)];
    const [edits, requests] = [fileEditsOf(whole), requestsOf(whole, hosts, true)];
    if (isDryRun) return end('planned', ...edits, ...requests, messages.dryRun);
    if (edits.length > 0)
      return requestManualSteps([messages.editFirst, ...edits], requests, this.#environment);
    const obstacles = await checkStarts(repair.later ?? [], hosts);
    if (obstacles.length > 0) return end('waiting', ...obstacles, messages.repeatCommand);
    this.#attempts.push(planId(repair));
    // The choice to do without a backup needs no step, and is kept for the next round.
    if (!hasSteps && repair.loss !== undefined) incident.keepEvidence();
    if (!hasSteps) return null;
    // A log still shows the error after a person has corrected it, so only a start can tell.
    const refusal = wereRequested(requests, this.#environment)
      ? null
      : await requestManualSteps([], requests, this.#environment);
    return refusal ?? this.#carryOut(repair, phases, context);
  }

  #unnamed({ members }: PlanContext): readonly DisplayText[] {
    const unnamed = members.filter((member) => hostOf(member, this.#environment.hosts) === undefined);
    return unnamed.length === 0 ? [] : [messages.unnamedServers({ servers: memberNames(unnamed) })];
  }

  /** The same command would end in the same way. Without those servers, it can succeed if the others are a quorum. */
  #withoutUnnamed(context: PlanContext): NextCommand | null {
    const named = context.members.filter((member) => hostOf(member, this.#environment.hosts) !== undefined);
    const ids = [...context.omitted, ...context.members].flatMap((it) =>
      named.includes(it) ? [] : (it.id ?? []),
    );
    return ids.length > 0 && formsQuorum(named, context) ? { without: ids } : null;
  }

  #giveUp(reason: DisplayText, actions: readonly Action[], context: PlanContext): RecoveryEnd {
    const causes = context.faults.flatMap(({ isConsequence, what }) => (isConsequence ? [] : what));
    const failures = verificationFailures(context).length > 0 ? [verdictText(context)] : [];
    const requests = requestsOf(actions, this.#environment.hosts, false);
    const faulty = context.members.filter((it) => !isServing(it) || !it.isIntact);
    const servers = memberNames(faulty.length > 0 ? faulty : context.members);
    return end(
      'failed',
      reason,
      ...(this.#lastFailure === null ? failures : this.#lastFailure),
      ...causes,
      ...(requests.length > 0
        ? requests
        : [messages.readLogs({ servers, folder: this.#environment.incident.folder })]),
    );
  }

  readonly #record: OnDone = (action, how) => {
    const { incident } = this.#environment;
    this.#servers.record(action, how);
    recordTemporary(incident, action);
    const { kind, member } = action;
    if (kind === 'start' || (kind === 'stop' && member.state !== 'stopped')) {
      const others = incident.state.stoppedByMuster.filter((name) => name !== member.site.name);
      incident.update({ stoppedByMuster: kind === 'stop' ? [...others, member.site.name] : others });
    }
    incident.progress.recordStep(action.kind, ({ name }) => name === action.member?.site.name);
  };

  /** An interruption does not leave a server stopped that the plan only restarts, if it can start by itself. */
  #runPhases(phases: readonly Phase[], context: PlanContext): Promise<RunResult> {
    const { signal, interruption } = this.#environment;
    const plan = phases.flatMap(({ actions }) => actions);
    const done: Action[] = [];
    const onDone: OnDone = (action, how) => {
      done.push(action);
      this.#record(action, how);
      this.#decisions.record(done, context);
    };
    const beforeStop = async (member: Member) => {
      const isRestarted = isServing(member) && plan.some((it) => it.kind === 'start' && it.member === member);
      if (!isRestarted || !mayOpenSession(context.members)) return null;
      const restarted = done.flatMap((it) => (it.kind === 'wait' ? it.member : []));
      return guardStop(member, restarted, { ...this.#environment, confirmed: context.confirmed });
    };
    const environment = {
      ...this.#environment,
      onDone,
      beforeStop,
      witnesses: context.members.filter(isServing),
    };
    if (onlyRestarted(plan).length === 0) return runPhases(phases, context, environment);
    const runOrStartAgain = async () => {
      const result = await runPhases(phases, context, environment);
      if (!signal.aborted) return result;
      const problem = await completeRestarts({ plan, done }, context, {
        ...environment,
        signal: interruption.signal,
      });
      if (problem !== null) this.#report(problem);
      return result;
    };
    return interruption.deferDuring(runOrStartAgain, () => this.#report(restartMessages.finishing));
  }

  async #carryOut(
    repair: ChosenRepair,
    phases: readonly Phase[],
    context: PlanContext,
  ): Promise<RecoveryEnd | null> {
    const { incident } = this.#environment;
    this.#previous = undefined;
    const approvedRoles = approvedRolesAfter(incident.state.approvedRoles, context);
    incident.update({ approvedRoles });
    this.#servers.beginSteps();
    const result = await this.#runPhases(phases, context);
    if (result.outcome === 'failed') {
      if (result.unloaded) return this.#endUnloaded([result.unloaded], [result.failure], context);
      this.#lastFailure = [result.failure, ...(result.explanation ?? [])];
      if (result.isConclusive) this.#fruitless.add(evidenceKey(repair, context));
      this.#report(joinText([...this.#lastFailure, messages.planAgain], ' '));
      incident.update({ requested: [] });
      return null;
    }
    if (result.outcome !== 'done') return result;
    incident.progress.setPhase('verify', 'running');
    incident.record('step', { phase: 'verify', text: messages.verify });
    this.#previous = planId(repair);
    this.#lastFailure = null;
    if (repair.kind !== 'repair') return null;
    this.#decisions.complete();
    incident.update({ requested: [], appliedSurvivor: context.survivor ?? incident.state.appliedSurvivor });
    return null;
  }
}
