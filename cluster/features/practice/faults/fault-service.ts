/**
 * Entry point for fault injection. `heal(null)` undoes all faults and verifies the result with probes; it is
 * idempotent and safe to call at any time.
 */

import type { CommandOutput } from '#api/commands.ts';
import { byImplementation } from '#api/engine/engines.ts';
import type { ApiError } from '#api/errors.ts';
import { affectedLinks } from '#api/faults/catalogue.ts';
import type { ApplicationFaults } from '#api/faults/definition/member-faults.ts';
import type { DirectedLink, FaultPlan, FaultSchedule, ScheduleView } from '#api/faults/fault-plans.ts';
import { faultRefusal } from '#api/faults/fault-support.ts';
import type { ComponentRepair, FaultRecord, FaultRequest, HealReport } from '#api/faults/faults.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { BackgroundTasks } from '#control/supervisor/background-tasks.ts';
import { nextChangeOrPoll } from '#control/supervisor/environment.ts';
import type { NewEvent } from '#control/supervisor/event-history.ts';
import { invalidInput } from '#control/supervisor/failures.ts';
import type { TrafficReport } from '#engine/observation/traffic-report.ts';
import { type DisplayText, joinText } from '#i18n/message.ts';
import { clientRecoveryErrors } from '#i18n/messages/client-recovery.en.ts';
import { faultsMessages } from '#i18n/messages/faults.en.ts';
import { supervisorErrors } from '#i18n/messages/supervisor.en.ts';
import { endLostReply } from './client-actions.ts';
import { type Client, findClients, namesClient } from './client-target.ts';
import { cutRequests, isCut, matchesActiveFault, sideRequest } from './cut-requests.ts';
import type { EngineFaults, FaultContext } from './fault-context.ts';
import type { FaultEntry } from './fault-entry.ts';
import { FaultJournal } from './fault-journal.ts';
import { type FaultEnding, FaultLifecycle } from './fault-lifecycle.ts';
import { clearLeftovers } from './leftovers.ts';
import { LoadFaults, stopLoad } from './load-faults.ts';
import { sidesToIsolate } from './partition.ts';
import { type PlanInput, planFault } from './plan-fault.ts';
import { raftFaults } from './raft-faults.ts';
import { type RemovedMemberOptions, RemovedMemberProcesses } from './removed-member-processes.ts';
import { repairComponent } from './repair-component.ts';
import { ScheduledFaults } from './scheduled-faults.ts';
import { checkHealReport, verifyHealed } from './verify-healed.ts';
import { zooKeeperFaults } from './zookeeper/zookeeper-faults.ts';

/** Selects the engine-specific parts of fault injection. */
const engineFaults = byImplementation<EngineFaults>({
  embedded: raftFaults,
  zookeeper: zooKeeperFaults,
});

/** Time allowed for members to load their data and elect a leader after startup. */
const leaderTimeoutMs = 60_000;

export interface FaultServiceOptions
  extends Omit<FaultContext, 'engine' | 'removedMembers' | 'loads'>,
    RemovedMemberOptions {
  readonly event: (event: NewEvent) => void;
  /** Called when a fault has taken effect and when it is healed, also in a drill. */
  readonly faultChanged: (record: FaultRecord, ending: FaultEnding | undefined) => void;
}

export class FaultService {
  readonly #context: FaultContext;
  readonly #event: FaultServiceOptions['event'];
  readonly #journal: FaultJournal;
  readonly #lifecycle: FaultLifecycle;
  readonly #backgroundTasks: BackgroundTasks;
  readonly schedule: ScheduledFaults;
  #repairsRunning = 0;

  constructor(options: FaultServiceOptions) {
    const dataFolder = options.ensembleStore.path;
    this.#context = {
      ...options,
      engine: engineFaults[options.ensembleStore.engine],
      removedMembers: new RemovedMemberProcesses(options),
      loads: new LoadFaults({ ...options, dataFolder }),
    };
    this.#event = options.event;
    this.#journal = new FaultJournal(dataFolder);
    this.#backgroundTasks = new BackgroundTasks(options.event);
    this.#lifecycle = new FaultLifecycle(this.#context, {
      journal: this.#journal,
      backgroundTasks: this.#backgroundTasks,
      emit: (event) => {
        const record = this.#journal.get(String(event.facts['id']))?.record;
        if (record !== undefined && event.kind !== 'healFailed')
          options.faultChanged(record, this.#lifecycle.endingOf(record.id));
        this.#emitUnlessDrill(event);
      },
    });
    this.schedule = new ScheduledFaults(this, this.#backgroundTasks);
    options.onChange(() => this.#reconcile([]));
  }

  addTraffic({ connections }: TrafficReport): void {
    if (connections.some(({ lostReply }) => lostReply !== null)) this.#reconcile(connections);
  }

  #reconcile(connections: TrafficReport['connections']): void {
    for (const handle of this.#lifecycle.openFaults) endLostReply(this.#context, handle, connections);
    this.#lifecycle.reconcile(this.#repairsRunning > 0 ? 'repaired' : 'resolved');
  }

  /** Undoes the faults left by a killed supervisor. Call before starting any member. */
  async recoverLeftovers(): Promise<void> {
    const read = this.#journal.load();
    const lines = read.ok ? await clearLeftovers(this.#journal, this.#context) : [read.error];
    if (lines.length === 0) return;
    this.#event({
      kind: 'faultsCleared',
      level: 'warn',
      member: null,
      facts: { done: joinText(lines, '; ') },
    });
    if (this.#journal.open.length > 0) void this.#backgroundTasks.run(() => this.#healAfterElection());
  }

  /** All faults of this run, including healed ones, oldest first. */
  list(): readonly FaultRecord[] {
    return this.#journal.all.map(({ record }) => record);
  }

  /** Active and stuck faults. */
  get open(): readonly FaultEntry[] {
    return this.#journal.open;
  }

  /** The faults whose injection, or whose power cut, is in progress. */
  get injecting(): readonly FaultRecord[] {
    return this.#lifecycle.injecting.map(({ entry }) => entry.record);
  }

  /** Whether a fault of the member is being undone because its duration has passed. */
  isTimingOut(member: number): boolean {
    return this.open.some(
      ({ record: { id, members } }) =>
        members.includes(member) && this.#lifecycle.endingOf(id) === 'timedOut',
    );
  }

  /** Dry run of a fault: selects the same members and links as an injection with the same seed. */
  async plan(request: FaultRequest): Promise<FaultPlan> {
    const clients = namesClient(request) ? await findClients(this.#context, request) : ok([]);
    const planned = clients.ok ? this.#plan({ request, client: clients.value[0], id: 'f0' }) : clients;
    if (!planned.ok) return { request, members: [], links: [], refusal: planned.error };
    const { record, peers } = planned.value;
    const { members } = record;
    const links = affectedLinks(record.request.fault, {
      all: this.#context.memberProcesses.ids,
      members,
      peers,
    });
    return { request: record.request, members, links: [...links], refusal: null };
  }

  /** A session has one fault at a time, except that it can be expired during another. */
  #plan(input: Omit<PlanInput, 'nowMs'>): Result<FaultEntry, ApiError> {
    const { client, request } = input;
    const other = client && this.open.find(({ record }) => record.client?.session === client.session);
    if (client && other && request.fault.kind === 'client' && request.fault.mode !== 'expire')
      return fail(clientRecoveryErrors.alreadyTargeted({ id: other.record.id, client: client.name }));
    return planFault(this.#context, { ...input, nowMs: Date.now() });
  }

  /** The sessions that a `client` fault with this target would affect. */
  findClients(target: string): Promise<Result<readonly Client[], ApiError>> {
    return findClients(this.#context, { fault: { kind: 'client', mode: 'cut', path: '/' }, target });
  }

  /** Resolves once the fault is in effect. A failed injection is rolled back. Each selected session gets its own fault. */
  async inject(request: FaultRequest): Promise<Result<CommandOutput<'fault.inject'>, ApiError>> {
    // A fault of members is recorded synchronously, so that a `heal` that follows at once includes it.
    const clients = namesClient(request) ? await findClients(this.#context, request) : ok([]);
    if (!clients.ok) return clients;
    const [first, ...rest] = clients.value;
    for (const client of rest) {
      const planned = this.#plan({ request, client, id: 'f0' });
      if (!planned.ok) return planned;
    }
    const injected = await this.#injectOne(request, first);
    if (!injected.ok || rest.length === 0) return injected;
    const others: FaultRecord[] = [];
    for (const client of rest) {
      const other = await this.#injectOne(request, client);
      if (other.ok) others.push(other.value);
      else {
        const ids = [injected.value, ...others].map(({ id }) => id);
        await this.#lifecycle.undo(this.#lifecycle.openFaults.filter(({ id }) => ids.includes(id)));
        return other;
      }
    }
    return ok({ ...injected.value, others });
  }

  async #injectOne(
    request: FaultRequest,
    client: Client | undefined,
  ): Promise<Result<FaultRecord, ApiError>> {
    if (this.#context.isClosing()) return fail(supervisorErrors.shuttingDown());
    const planned = this.#plan({ request, client, id: this.#journal.nextId() });
    return planned.ok ? this.#lifecycle.inject(planned.value) : planned;
  }

  /** Resolves once the members apply the faults of a test. Null ends the test. */
  setApplicationFaults(faults: ApplicationFaults | null): Promise<void> {
    this.#lifecycle.applications = faults;
    return this.#lifecycle.propagate();
  }

  /** Refuses the whole schedule if the engine cannot inject one of its faults. */
  startSchedule(schedule: FaultSchedule): Result<ScheduleView, ApiError> {
    for (const { fault } of schedule.steps) {
      const refusal = faultRefusal(this.#context.ensembleStore.engine, fault);
      if (refusal !== null) return fail(invalidInput(refusal));
    }
    return this.schedule.start(schedule);
  }

  /** Heals one fault. With null, heals all faults and probes for remaining effects. */
  async heal(id: string | null): Promise<Result<HealReport, ApiError>> {
    if (this.#context.isClosing()) return fail(supervisorErrors.shuttingDown());
    if (id !== null && this.#journal.get(id) === null)
      return fail(invalidInput(faultsMessages.unknownFault({ id })));
    if (id === null) this.schedule.halt();
    this.#lifecycle.allowRetries();
    this.#journal.flush();
    const handles = this.#lifecycle.openFaults.filter((handle) => id === null || handle.id === id);
    const stuck = await this.#lifecycle.undo(handles);
    if (id === null) {
      const facts = { faults: handles.length - stuck.size };
      this.#emitUnlessDrill({ kind: 'healed', level: 'info', member: null, facts });
    }
    return ok({
      healed: handles.flatMap((handle) => (stuck.has(handle.id) ? [] : [handle.id])),
      stuck: [...stuck].map(([fault, reason]) => ({ id: fault, reason })),
      probes: id === null ? [...(await verifyHealed(this.#context, this.#journal))] : [],
    });
  }

  /** Like `heal(null)`, but fails if any fault is stuck or any probe fails. */
  async healAll(): Promise<Result<null, ApiError>> {
    const report = await this.heal(null);
    return report.ok ? checkHealReport(report.value) : report;
  }

  async repair(request: ComponentRepair): Promise<Result<{ readonly mended: DisplayText[] }, ApiError>> {
    const handles = this.#lifecycle.openFaults;
    this.#repairsRunning += 1;
    const result = await repairComponent(this.#context, {
      request,
      handles,
      propagate: () => this.#lifecycle.propagate(),
    }).finally(() => {
      this.#repairsRunning -= 1;
    });
    this.#lifecycle.reconcile('repaired');
    return result;
  }

  /** Cuts exactly the links between different groups. Unlisted members are isolated. */
  async partition(groups: readonly (readonly number[])[]): Promise<Result<null, ApiError>> {
    const sides = sidesToIsolate(this.#context.memberProcesses.ids, groups);
    if (!sides.ok) return fail(invalidInput(sides.error));
    return this.#replaceCuts(sides.value.map(sideRequest));
  }

  async cutLinks(links: readonly DirectedLink[]): Promise<Result<null, ApiError>> {
    const requests = cutRequests(links, this.#context.memberProcesses.ids);
    return requests.ok ? this.#replaceCuts(requests.value) : fail(invalidInput(requests.error));
  }

  /** Injects new cuts before healing old ones, so that a link in both sets never reconnects. */
  async #replaceCuts(requests: readonly FaultRequest[]): Promise<Result<null, ApiError>> {
    const before = this.#lifecycle.openFaults.filter(({ entry }) => isCut(entry));
    const unchanged = before.filter(({ entry }) =>
      requests.some((request) => matchesActiveFault(request, entry)),
    );
    for (const request of requests) {
      if (unchanged.some(({ entry }) => matchesActiveFault(request, entry))) continue;
      const injected = await this.inject(request);
      if (!injected.ok) return injected;
    }
    await this.#lifecycle.undo(before.filter((handle) => !unchanged.includes(handle)));
    return ok(null);
  }

  /** Stops all load clients and, if there is a leader, deletes their znodes. */
  async stopLoads(): Promise<void> {
    const handles = this.#lifecycle.openFaults.filter(
      ({ entry }) => entry.record.request.fault.kind === 'load',
    );
    await Promise.all(handles.map((handle) => stopLoad(this.#context, handle)));
  }

  /** Call after all members have stopped. */
  async close(): Promise<void> {
    this.schedule.halt();
    await this.#lifecycle.close();
    await Promise.all([this.#context.removedMembers.close(), this.stopLoads()]);
    await clearLeftovers(this.#journal, this.#context);
  }

  /** Like `close`, for an ensemble that is being replaced: the undo steps that need its quorum are dropped. */
  async discard(): Promise<void> {
    const ids = this.open.map(({ record }) => record.id);
    await this.close();
    for (const handle of this.#lifecycle.openFaults) handle.markHealed();
    await this.#lifecycle.propagate();
    if (ids.length > 0)
      this.#event({ kind: 'healed', level: 'info', member: null, facts: { faults: ids.length } });
  }

  /** Undoes leftover faults that require a quorum. */
  async #healAfterElection(): Promise<void> {
    const { view, isClosing } = this.#context;
    const untilMs = performance.now() + leaderTimeoutMs;
    while (view().leader === null && !isClosing() && performance.now() < untilMs)
      await nextChangeOrPoll(this.#context);
    if (!isClosing()) await this.#lifecycle.undo(this.#lifecycle.openFaults);
  }

  /** Drills hide fault events from the operator. */
  #emitUnlessDrill(event: NewEvent): void {
    if (this.#context.drill === null) this.#event(event);
  }
}
