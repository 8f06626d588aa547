/** Manages the changing set of member processes in an ensemble. */

import type { MemberView } from '#api/ensemble/ensemble.ts';
import type { EnsembleSettings } from '#api/ensemble/settings.ts';
import type { ApiError } from '#api/errors.ts';
import { type MemberFaults, noMemberFaults } from '#api/faults/definition/member-faults.ts';
import { fail, ok, type Result } from '#base/result.ts';
import type { MemberConfiguration, MemberSteps } from '#engine/member/protocol/member-messages.ts';
import type { ReconfigOutcome, ReconfigPlan } from '#engine/member/protocol/member-operations.ts';
import type { TrafficReport } from '#engine/observation/traffic-report.ts';
import type { ChangeKind } from './change-kind.ts';
import type { EnsembleStore } from './ensemble-store.ts';
import type { NewEvent } from './event-history.ts';
import { operationFailed, wrongState } from './failures.ts';
import { Member } from './member.ts';
import { configurationOf, viewOf } from './member-configuration.ts';
import type { MemberDriver } from './member-driver.ts';
import { applyMisconfiguration, type Misconfiguration } from './misconfiguration.ts';
import { ReportOrder } from './report-order.ts';
import { filesInUse } from './start-refusal.ts';
import type { DrillOptions } from './supervisor-options.ts';

export interface MemberProcessesOptions {
  readonly driver: MemberDriver;
  readonly ensembleStore: EnsembleStore;
  /** Called when a member has created its data directory and is waiting for `proceed`. */
  readonly created: (id: number, incarnation: number) => void;
  readonly changed: (kind?: ChangeKind) => void;
  readonly event: (event: NewEvent) => void;
  /** Receives the consensus steps that a member has recorded. */
  readonly steps: (steps: MemberSteps) => void;
  readonly traffic: (report: TrafficReport) => void;
  /** Handles a client's `reconfig` request. */
  readonly reconfigure: (plan: ReconfigPlan) => Promise<ReconfigOutcome>;
  /** In a drill, views hide the injected faults. */
  readonly drill: DrillOptions | null;
}

export class MemberProcesses {
  readonly #options: MemberProcessesOptions;
  readonly #reportOrder = new ReportOrder();
  readonly #members = new Map<number, Member>();
  /** A function, so that it also covers members that are added later. */
  #faultsOf: (id: number) => MemberFaults = () => noMemberFaults;
  /** Injected misconfigurations by member and fault id, newest last. */
  readonly #misconfigurations = new Map<number, Map<string, Misconfiguration>>();
  /** Members that must not start because their files are being modified. */
  readonly #locked = new Set<number>();
  /** Members that may create their data directory. */
  readonly #creating = new Set<number>();
  readonly #startedWith = new Map<number, EnsembleSettings>();
  #closed = false;

  constructor(options: MemberProcessesOptions) {
    this.#options = options;
    for (const { id } of options.ensembleStore.record.members) this.register(id);
    options.driver.onTraffic?.(options.traffic);
    options.driver.onExternalStart?.((id) => {
      const member = this.get(id);
      if (member?.isDown && !this.#locked.has(id)) void member.start();
    });
  }

  get driver(): MemberDriver {
    return this.#options.driver;
  }

  get(id: number): Member | null {
    return this.#members.get(id) ?? null;
  }

  get ids(): readonly number[] {
    return [...this.#members.keys()];
  }

  get members(): readonly Member[] {
    return [...this.#members.values()];
  }

  get areFilesInUse(): boolean {
    return this.#locked.size > 0;
  }

  views(): MemberView[] {
    return this.members.map((member) => {
      const context = this.#context(member.id);
      return viewOf(member, this.#options.drill === null ? context : { ...context, faults: noMemberFaults });
    });
  }

  /** Returns the settings at the member's last start, or null if it was never started. */
  startedWith(id: number): EnsembleSettings | null {
    return this.#startedWith.get(id) ?? null;
  }

  /** Registers a member from the ensemble record without starting it. */
  register(id: number): Member {
    const member = new Member(id, this.driver.foldersOf(id), {
      reportOrder: this.#reportOrder,
      launcher: this.driver,
      configuration: () => {
        const configuration = this.#configurationOf(id);
        this.#startedWith.set(id, configuration.settings);
        return configuration;
      },
      refusal: () =>
        this.#locked.has(id) ? filesInUse(id) : this.driver.startRefusal(id, this.#creating.has(id)),
      created: (incarnation) => this.#options.created(id, incarnation),
      changed: this.#options.changed,
      event: this.#options.event,
      steps: this.#options.steps,
      traffic: this.#options.traffic,
      reconfigure: this.#options.reconfigure,
    });
    this.#members.set(id, member);
    if (this.#closed) void member.close();
    return member;
  }

  /** Also clears misconfigurations, so that the data directory is created at the correct path. */
  allowDirectoryCreation(id: number): void {
    this.#misconfigurations.delete(id);
    this.#creating.add(id);
  }

  /** Lets the member proceed once its new data directory is recorded. */
  confirmDirectory(id: number): void {
    this.#creating.delete(id);
    this.get(id)?.proceed();
  }

  /** Stops and unregisters a member. */
  async unregister(id: number): Promise<void> {
    await this.get(id)?.close();
    this.#members.delete(id);
    this.#misconfigurations.delete(id);
    this.#options.changed();
  }

  /** Replaces the members, which must be down, with those of a new ensemble record. */
  registerAgain(): void {
    for (const member of this.members) void member.close();
    for (const collection of [this.#members, this.#misconfigurations, this.#startedWith, this.#creating])
      collection.clear();
    for (const { id } of this.#options.ensembleStore.record.members) this.register(id);
  }

  /** Sends the current addresses and removed incarnations to all running members. */
  broadcastPeers(): Promise<Result<null, ApiError>> {
    return firstFailure(
      this.members.map((member) => {
        const { peers, removed } = this.#configurationOf(member.id);
        return member.sendUpdate((request) => ({ kind: 'setPeers', request, peers, removed }));
      }),
    );
  }

  /** Sends the current settings to all running members. The others receive them at startup. */
  applySettings(): Promise<Result<null, ApiError>> {
    const { settings } = this.#options.ensembleStore.record;
    const running = this.members.filter(({ state }) => state.kind === 'up');
    return firstFailure(
      running.map((member) => member.sendUpdate((request) => ({ kind: 'setSettings', request, settings }))),
    );
  }

  /** Runs a task on a stopped member's files and prevents the member from starting meanwhile. */
  async whileDown<Value>(
    id: number,
    task: () => Promise<Result<Value, ApiError>>,
  ): Promise<Result<Value, ApiError>> {
    const member = this.get(id);
    if (member !== null && !member.isDown) return fail(wrongState(id, member.state.kind, 'modifyFiles'));
    if (this.#locked.has(id)) return fail(operationFailed(id, filesInUse(id)));
    this.#locked.add(id);
    try {
      return await task();
    } finally {
      this.#locked.delete(id);
    }
  }

  /** Stops all members, runs a task on their files and prevents them from starting meanwhile. */
  async whileAllDown<Value>(task: () => Promise<Result<Value, ApiError>>): Promise<Result<Value, ApiError>> {
    const { ids } = this;
    const busy = ids.find((id) => this.#locked.has(id));
    if (busy !== undefined) return fail(operationFailed(busy, filesInUse(busy)));
    for (const id of ids) this.#locked.add(id);
    try {
      await Promise.all(this.members.filter(({ isDown }) => !isDown).map((member) => member.stop()));
      return await task();
    } finally {
      for (const id of ids) this.#locked.delete(id);
    }
  }

  /** Takes effect at the member's next start. Only the newest misconfiguration applies. */
  misconfigure(id: number, fault: string, misconfiguration: Misconfiguration): void {
    const byFault = this.#misconfigurations.get(id) ?? new Map<string, Misconfiguration>();
    this.#misconfigurations.set(id, byFault.set(fault, misconfiguration));
  }

  /** Returns whether the member's effective configuration changed. */
  clearMisconfiguration(id: number, fault: string): boolean {
    const before = this.misconfigurationOf(id);
    this.#misconfigurations.get(id)?.delete(fault);
    return this.misconfigurationOf(id) !== before;
  }

  clearMisconfigurations(): void {
    this.#misconfigurations.clear();
  }

  misconfigurationOf(id: number): Misconfiguration | null {
    return [...(this.#misconfigurations.get(id)?.values() ?? [])].at(-1) ?? null;
  }

  faultsOf(id: number): MemberFaults {
    return this.#faultsOf(id);
  }

  /** Replaces all members' faults. They persist across restarts, except those tied to one process. */
  setFaults(faultsOf: (id: number) => MemberFaults): Promise<Result<null, ApiError>> {
    this.#faultsOf = faultsOf;
    const updates = this.members.map((member) => {
      const faults = faultsOf(member.id);
      return member.sendUpdate((request) => ({ kind: 'setFaults', request, faults }));
    });
    if (this.driver.setFaults !== undefined) updates.push(this.driver.setFaults(faultsOf));
    this.#options.changed();
    return firstFailure(updates);
  }

  /** Stops all members permanently, including any that are added later. */
  async close(): Promise<void> {
    this.#closed = true;
    await Promise.all(this.members.map((member) => member.close()));
    await this.driver.close?.();
  }

  #configurationOf(id: number): MemberConfiguration {
    const correct = configurationOf(id, this.#context(id));
    const misconfiguration = this.misconfigurationOf(id);
    return misconfiguration === null ? correct : applyMisconfiguration(correct, misconfiguration);
  }

  #context(id: number): Parameters<typeof viewOf>[1] {
    const { path, record } = this.#options.ensembleStore;
    return { dataFolder: path, record, faults: this.faultsOf(id), drill: this.#options.drill };
  }
}

async function firstFailure(
  responses: readonly Promise<Result<null, ApiError>>[],
): Promise<Result<null, ApiError>> {
  return (await Promise.all(responses)).find((response) => !response.ok) ?? ok(null);
}
