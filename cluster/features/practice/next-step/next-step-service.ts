/** Collects the facts about a local ensemble, and answers what the next step of its repair is. */

import type { EnsembleView, MemberView } from '#api/ensemble/ensemble.ts';
import type { Outcome } from '#api/errors.ts';
import { isEnsembleServing, membersOf } from '#api/findings/findings.ts';
import type { Finding } from '#api/findings/health.ts';
import type { EnsembleEvent } from '#api/history/ensemble-event.ts';
import type { Decision, NextStep } from '#api/recovery/next-step.ts';
import { majorityOf } from '#base/majority.ts';
import { ok } from '#base/result.ts';
import type { BackgroundTasks } from '#control/supervisor/background-tasks.ts';
import type { ChangeEnvironment } from '#control/supervisor/environment.ts';
import { isInEffect } from '#engine/fault-injection/effective-faults.ts';
import { activeFaultOf, type FaultEntry, metadataOf } from '../faults/fault-entry.ts';
import type { FaultService } from '../faults/fault-service.ts';
import { isMisconfigured } from '../faults/zookeeper/configuration-file.ts';
import { isVolumeFull } from '../health/free-space.ts';
import type { MembershipService } from '../membership/membership-service.ts';
import { memberCorrection, serverCorrection } from './corrections.ts';
import {
  filesChangedAtMs,
  type InspectionSource,
  inspectDirectories,
  unresolvedError,
} from './inspection.ts';
import { InspectionCache } from './inspection-cache.ts';
import { applicableSteps, memberSteps, patienceMs } from './rules.ts';
import type { Component, Correction, EnsembleSituation, MemberFacts } from './situation.ts';

interface Environment extends ChangeEnvironment, InspectionSource {
  readonly faults: FaultService;
  readonly changes: MembershipService;
  readonly backgroundTasks: BackgroundTasks;
  /** A drill and a rehearsal keep their faults from the operator. */
  readonly hidesFaults: boolean;
}

/** After each of these events, the members get time to settle. */
const changeEvents = /^(member(Started|Stopped|Killed|Crashed|Resumed)|fault|change|recovery|rebuild)/;

const notWorking: ReadonlySet<Finding['kind']> = new Set([
  'memberUnresponsive',
  'memberLagging',
  'memberRepairing',
  'memberNotServing',
  'memberStandalone',
  'clientsRefused',
  'applyStalled',
]);

/** Findings on a ZooKeeper server that its `zoo.cfg` can explain. */
const configurationFindings: ReadonlySet<Finding['kind']> = new Set([
  'memberStandalone',
  'serverListDiffers',
  'clientsRefused',
]);

export class NextStepService {
  readonly #environment: Environment;
  readonly #inspections: InspectionCache;
  /** On the monotonic clock, as are the times in `#progress`. */
  #changedAtMs = performance.now();
  #wasServing = false;
  readonly #progress = new Map<number, { readonly applied: number | undefined; readonly atMs: number }>();
  readonly #starts = new Map<number, number>();
  /** The wall-clock time of each member's last exit. */
  readonly #exitedAtMs = new Map<number, number>();

  constructor(environment: Environment) {
    this.#environment = environment;
    this.#inspections = new InspectionCache(environment);
  }

  addEvent({ kind, member, atMs }: EnsembleEvent): void {
    if (/^member(Stopped|Killed|Crashed)$/.test(kind) && member !== null) this.#exitedAtMs.set(member, atMs);
    if (changeEvents.test(kind)) this.#changedAtMs = performance.now();
    if (kind === 'memberStarted' && member !== null)
      this.#starts.set(member, (this.#starts.get(member) ?? 0) + 1);
  }

  /** Call after each change of the ensemble's view. */
  update(): void {
    const ensemble = this.#environment.view();
    const atMs = performance.now();
    if (isEnsembleServing(ensemble) !== this.#wasServing) this.#changedAtMs = atMs;
    this.#wasServing = isEnsembleServing(ensemble);
    if (ensemble.health.level === 'healthy') this.#starts.clear();
    for (const member of ensemble.members) {
      const applied = member.report?.applied;
      if (isWorking(member, ensemble) || applied !== this.#progress.get(member.id)?.applied)
        this.#progress.set(member.id, { applied, atMs });
    }
  }

  /** Null if nothing needs a repair. */
  next(): NextStep | null {
    return this.applicable()[0] ?? null;
  }

  /** The steps that apply now, the next one first. Starts an inspection of the data directories if one is due. */
  applicable(): readonly NextStep[] {
    const { view, faults, hidesFaults } = this.#environment;
    const ensemble = view();
    // The exercise on ZooKeeper is to repair the servers' files, with the help of the incident's plan.
    if (hidesFaults && ensemble.engine === 'zookeeper') return [];
    // A fault that the operator must find may be the reason why no other step works.
    if (hidesFaults && faults.open.some(isInEnvironment(ensemble))) return [];
    return applicableSteps(this.#situationOf(ensemble)).filter(
      ({ kind }) => !hidesFaults || (kind !== 'reset' && kind !== 'obstacle'),
    );
  }

  /** Null while the members serve or can form a quorum. A drill withholds it whenever it withholds the next step. */
  async decision(): Outcome<Decision | null> {
    const { view, hidesFaults } = this.#environment;
    const isNext = this.next()?.lostWrites !== undefined;
    if (isEnsembleServing(view()) || (hidesFaults && !isNext)) return ok(null);
    const cached = isNext ? this.#situationOf(view()).inspect() : null;
    const inspected =
      cached !== null && !('kind' in cached)
        ? ok(cached)
        : await inspectDirectories(this.#environment, view());
    return inspected.ok ? (inspected.value.decide?.() ?? ok(null)) : inspected;
  }

  /** The steps from which the autopilot chooses. They can reveal the fault of a drill, so no client may read them. */
  forAutopilot(): readonly NextStep[] {
    return memberSteps(this.#situationOf(this.#environment.view()));
  }

  #situationOf(ensemble: EnsembleView): EnsembleSituation {
    const { faults, recovery, isClosing, hidesFaults, ensembleStore } = this.#environment;
    const open = hidesFaults ? [] : faults.open;
    const facts = {
      ensemble,
      members: ensemble.members
        .toSorted((a, b) => Number(a.id === ensemble.leader) - Number(b.id === ensemble.leader))
        .map((member) => this.#factsOf(member, { ensemble, open })),
      isBusy:
        isClosing() ||
        recovery.isRunning ||
        faults.injecting.length > 0 ||
        ensembleStore.record.state !== 'created',
      components: open.flatMap((entry) => componentOf(entry, ensemble) ?? []),
      fullVolume:
        ensemble.health.level !== 'healthy' && isVolumeFull(ensembleStore.path) ? ensembleStore.path : null,
      quietMs: performance.now() - this.#changedAtMs,
    };
    return { ...facts, inspect: () => this.#inspections.read(facts) };
  }

  #factsOf(view: MemberView, { ensemble, open }: Facts): MemberFacts {
    const { id } = view;
    const { changes, memberProcesses, ensembleStore } = this.#environment;
    const member = memberProcesses.get(id);
    const findings = findingsOf(id, ensemble);
    const stalledMs = performance.now() - (this.#progress.get(id)?.atMs ?? 0);
    const facts = { id, view, findings, stalledMs, state: this.#stateOf(view, ensemble) };
    const hasFaultyProcess = (entry: FaultEntry) =>
      (metadataOf(entry).lifetime === 'per-process' && affectedMembers(entry).includes(id)) ||
      changesOf([entry], id).some(
        (step) => member !== null && isMisconfigured(ensembleStore.path, { member, step }),
      );
    const plan = changes.plan({ kind: 'replace', member: id });
    const others = ensemble.members.filter((other) => other.id !== id && other.membership === 'voter');
    return {
      ...facts,
      isWorking: isWorking(view, ensemble),
      starts: this.#starts.get(id) ?? 0,
      isUntouched: facts.state === 'down' && this.#isUntouched(view, open),
      needsRestart: open.some(hasFaultyProcess),
      correction: this.#correctionOf(facts, { ensemble, open }),
      mayLeave:
        ensemble.engine === 'zookeeper'
          ? others.filter((other) => isWorking(other, ensemble)).length >= majorityOf(ensemble.health.total)
          : plan.ok && plan.value.refusals.length === 0,
    };
  }

  /** A drill hides its faults, and lets a member start on a directory that it would otherwise refuse. */
  #isUntouched({ id, process }: MemberView, open: readonly FaultEntry[]): boolean {
    const { hidesFaults, ensembleStore } = this.#environment;
    const exitedAtMs = this.#exitedAtMs.get(id);
    const hasFailed = process.kind === 'crashed' && (process.signal === null || process.code !== null);
    const hasOtherFault = open.some(
      ({ record: { members, request } }) =>
        members.includes(id) && request.fault.kind !== 'kill' && request.fault.kind !== 'stop',
    );
    if (hidesFaults || hasFailed || hasOtherFault || exitedAtMs === undefined) return false;
    return Math.floor(filesChangedAtMs(ensembleStore.path, id)) <= exitedAtMs;
  }

  #stateOf({ id, process, membership }: MemberView, { change }: EnsembleView): MemberFacts['state'] {
    const { memberProcesses, hidesFaults } = this.#environment;
    const member = memberProcesses.get(id);
    if (process.kind === 'paused' || (!hidesFaults && member?.isSuspendedExternally)) return 'suspended';
    const isJoining = membership === 'creating' || membership === 'joining';
    const isChanging = change?.member === id && change.state !== 'done' && change.state !== 'abandoned';
    if (isChanging && (change.state === 'running' || isJoining)) return 'changing';
    if (member?.isDown) return 'down';
    return process.kind === 'up' ? 'running' : 'changing';
  }

  #correctionOf(
    { id, state, findings, stalledMs }: Pick<MemberFacts, 'id' | 'state' | 'findings' | 'stalledMs'>,
    { ensemble, open }: Facts,
  ): Correction | null {
    const { memberProcesses, ensembleStore } = this.#environment;
    if (ensemble.engine !== 'zookeeper') {
      const misconfiguration = memberProcesses.misconfigurationOf(id);
      return misconfiguration && memberCorrection(id, misconfiguration);
    }
    const changes = changesOf(open, id);
    const isStuck =
      state === 'running' && Math.min(stalledMs, performance.now() - this.#changedAtMs) >= patienceMs;
    if (changes.length === 0 && findings.length === 0 && !isStuck) return null;
    const code = unresolvedError(this.#environment, id)?.code;
    const isSuspect =
      isStuck ||
      code === 'exited' ||
      code === 'unsupportedSetting' ||
      findings.some(({ kind }) => configurationFindings.has(kind));
    return serverCorrection(ensembleStore, { id, state, changes, isSuspect });
  }
}

interface Facts {
  readonly ensemble: EnsembleView;
  readonly open: readonly FaultEntry[];
}

function findingsOf(id: number, { health }: EnsembleView): readonly Finding[] {
  return health.reasons.filter((finding) => 'member' in finding && membersOf(finding).includes(id));
}

function isWorking({ id, process, report }: MemberView, ensemble: EnsembleView): boolean {
  const serves =
    report !== null && (report.serving || report.clientsAway) && report.leader === ensemble.leader;
  return (
    isEnsembleServing(ensemble) &&
    process.kind === 'up' &&
    serves &&
    !findingsOf(id, ensemble).some(({ kind }) => notWorking.has(kind))
  );
}

function affectedMembers({ record, mended }: FaultEntry): readonly number[] {
  return record.members.filter((id) => !mended.includes(id));
}

function changesOf(open: readonly FaultEntry[], id: number) {
  return open.flatMap(({ owed }) =>
    owed.flatMap((step) => (step.kind === 'configurationFile' && step.member === id ? step : [])),
  );
}

const isInEnvironment = (ensemble: EnsembleView) => (entry: FaultEntry) =>
  componentOf(entry, ensemble) !== null || entry.owed.some(({ kind }) => kind === 'correct');

/** Null if the fault is not in a component, or no longer affects it. */
function componentOf(entry: FaultEntry, ensemble: EnsembleView): Component | null {
  const { component } = metadataOf(entry);
  if (component === null || component === 'configuration') return null;
  // The znodes of a stopped load can be deleted only with a quorum.
  const pending = entry.owed.filter(
    ({ kind }) =>
      kind === 'stopRemovedMember' ||
      kind === 'endLoad' ||
      (kind === 'clearLoad' && isEnsembleServing(ensemble)),
  );
  if (component === 'load' || component === 'removedMembers')
    return pending.length === 0
      ? null
      : { component, members: [...new Set(pending.map(({ member }) => member))] };
  const ids = ensemble.members.map(({ id }) => id);
  const members = affectedMembers(entry).filter((id) => ids.includes(id));
  return members.length > 0 && isInEffect(activeFaultOf(entry), ids)
    ? { component, members, client: entry.record.client?.name }
    : null;
}
