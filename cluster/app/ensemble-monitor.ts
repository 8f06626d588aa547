/** Derives the ensemble's view and health from the members' reports. */
import type { EnsembleView, MemberView } from '#api/ensemble/ensemble.ts';
import { redactSettings } from '#api/ensemble/settings.ts';
import type { EnsembleStore } from '#control/supervisor/ensemble-store.ts';
import type { EventHistory } from '#control/supervisor/event-history.ts';
import { connectString } from '#control/supervisor/member-configuration.ts';
import type { MemberProcesses } from '#control/supervisor/member-processes.ts';
import type { Autopilot } from '#features/practice/autopilot/autopilot.ts';
import { currentLeader, type ObservedState } from '#features/practice/health/context.ts';
import { HealthMonitor } from '#features/practice/health/health-monitor.ts';
import type { StateCollector } from '#features/practice/health/state-collector.ts';
import type { ServerLogTerms } from '#features/practice/inspect/server-log-terms.ts';
import { leaderViewOf } from '#features/practice/membership/leader-view.ts';
import { reconcileMemberStatuses } from '#features/practice/membership/member-status.ts';
import type { MembershipService } from '#features/practice/membership/membership-service.ts';
import { versionFoldersOf } from '#features/practice/recovery/known-server.ts';

interface MonitorServices {
  readonly memberProcesses: MemberProcesses;
  readonly stateCollector: StateCollector;
  readonly ensembleStore: EnsembleStore;
  readonly changes: MembershipService;
  readonly autopilot: Autopilot;
  readonly eventHistory: EventHistory;
  /** Null on an embedded engine, whose members report their terms themselves. */
  readonly logTerms: ServerLogTerms | null;
}

interface Sample {
  readonly members: EnsembleView['members'];
  readonly nowMs: number;
  readonly state: ObservedState;
}

export class EnsembleMonitor {
  readonly #services: MonitorServices;
  #watch: HealthMonitor;

  constructor(services: MonitorServices) {
    this.#services = services;
    this.#watch = new HealthMonitor(services.ensembleStore.engine);
  }

  /** Forgets the history of an ensemble that has been replaced. */
  clear(): void {
    this.#watch = new HealthMonitor(this.#services.ensembleStore.engine);
  }

  view(): EnsembleView {
    return this.#viewOf(this.#sample());
  }

  #sample(): Sample {
    const { memberProcesses, stateCollector } = this.#services;
    const members = memberProcesses.views();
    return { members, nowMs: Date.now(), state: stateCollector.collect(members) };
  }

  #viewOf({ members, nowMs, state }: Sample): EnsembleView {
    const { memberProcesses, ensembleStore, changes, autopilot, logTerms } = this.#services;
    const terms = members.map(({ report }) => report?.term ?? 0);
    const { name, settings } = ensembleStore.record;
    const { version } = memberProcesses.driver;
    const standalone = members.filter(({ report }) => report?.isStandalone).map(({ id }) => id);
    const health = this.#watch.health(state, nowMs);
    return {
      name,
      engine: ensembleStore.engine,
      ...(version !== null && { engineVersion: version }),
      connect: connectString(ensembleStore.record, standalone),
      leader: currentLeader(state, nowMs)?.id ?? null,
      term: Math.max(0, ...terms),
      health,
      settings: redactSettings(settings),
      members: members.map((member) => this.#withVersionFolders(logTerms?.addTo(member) ?? member, health)),
      change: changes.current,
      autopilot: autopilot.view,
    };
  }

  /** Only the advice for a finding needs the folders, which come from reading `zoo.cfg`. */
  #withVersionFolders(member: MemberView, { reasons }: EnsembleView['health']): MemberView {
    const { engine, path } = this.#services.ensembleStore;
    const hasFinding = reasons.some((reason) => 'member' in reason && reason.member === member.id);
    return engine === 'zookeeper' && hasFinding
      ? { ...member, versionFolders: versionFoldersOf(path, member.id) }
      : member;
  }

  /** Emits health events, saves committed membership changes to the ensemble record and returns the view. */
  check(): EnsembleView {
    const { ensembleStore, eventHistory } = this.#services;
    const sample = this.#sample();
    const { members, nowMs, state } = sample;
    const events = this.#watch.update(state, nowMs);
    for (const event of events) eventHistory.add(event);
    const committed = leaderViewOf({ leader: currentLeader(state, nowMs)?.id ?? null, members });
    const update =
      committed === null ? null : reconcileMemberStatuses(ensembleStore.record, committed, nowMs);
    if (update !== null) ensembleStore.update(update);
    // Take a new sample if the record was updated or an event was emitted, because either can change the state.
    return update === null && events.length === 0 ? this.#viewOf(sample) : this.view();
  }
}
