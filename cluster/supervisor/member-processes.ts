/** The members' processes of an ensemble, as a set that can grow and shrink while it works. */
import type { MemberView } from '../api/ensemble.ts';
import type { ApiError } from '../api/errors.ts';
import type { EnsembleSettings } from '../api/settings.ts';
import { fail, ok, type Result } from '../base/result.ts';
import { type MemberFaults, noMemberFaults } from '../fault/member-faults.ts';
import type { MemberConfiguration } from '../member/protocol/member-messages.ts';
import type { ReconfigOutcome, ReconfigPlan } from '../member/protocol/member-operations.ts';
import { memberFolders } from './data-folder.ts';
import type { EnsembleStore } from './ensemble-store.ts';
import { operationFailed, wrongState } from './failures.ts';
import { Member } from './member.ts';
import { configurationOf, viewOf } from './member-facts.ts';
import { type Mistake, withMistake } from './mistake.ts';
import { ReportOrder } from './report-order.ts';
import type { SpawnPort } from './spawn-port.ts';
import { filesInUse, startRefusal } from './start-refusal.ts';
import type { DrillOptions } from './supervisor-options.ts';
import type { NewEvent } from './timeline.ts';

export interface MemberProcessesOptions {
  readonly spawn: SpawnPort;
  readonly memberModule: string;
  readonly ensembleStore: EnsembleStore;
  /** A process made its data directory, as this incarnation, and waits. */
  readonly created: (id: number, incarnation: number) => void;
  readonly changed: (isIdleReport?: boolean) => void;
  readonly event: (event: NewEvent) => void;
  /** A client of a member asks for other members. */
  readonly reconfigure: (plan: ReconfigPlan) => Promise<ReconfigOutcome>;
  /** Not null: what was injected does not show in the views. */
  readonly drill: DrillOptions | null;
}

export class MemberProcesses {
  readonly #options: MemberProcessesOptions;
  readonly #reportOrder = new ReportOrder();
  readonly #members = new Map<number, Member>();
  /** What is wrong in and around a member, also one that is enlisted from now on. */
  #feltBy: (id: number) => MemberFaults = () => noMemberFaults;
  /** What is wrong in what members are told when they start, by the fault that it is of, the newest last. */
  readonly #mistakes = new Map<number, Map<string, Mistake>>();
  /** Members whose files are being changed. */
  readonly #heldDown = new Set<number>();
  /** Members whose directory may be made now. */
  readonly #making = new Set<number>();
  /** The settings that each member was told when it started. */
  readonly #startedWith = new Map<number, EnsembleSettings>();
  #closed = false;

  constructor(options: MemberProcessesOptions) {
    this.#options = options;
    for (const { id } of options.ensembleStore.record.members) this.enlist(id);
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

  views(): MemberView[] {
    return this.members.map((member) => {
      const context = this.#context(member.id);
      return viewOf(member, this.#options.drill === null ? context : { ...context, faults: noMemberFaults });
    });
  }

  /** Null: it has not been started. */
  startedWith(id: number): EnsembleSettings | null {
    return this.#startedWith.get(id) ?? null;
  }

  /** Takes in a member of the record; it is not started. */
  enlist(id: number): Member {
    const folders = memberFolders(this.#options.ensembleStore.path, id);
    const member = new Member(id, folders, {
      reportOrder: this.#reportOrder,
      spawn: this.#options.spawn,
      memberModule: this.#options.memberModule,
      configuration: () => {
        const configuration = this.#configurationOf(id);
        this.#startedWith.set(id, configuration.settings);
        return configuration;
      },
      refusal: () =>
        this.#heldDown.has(id)
          ? filesInUse(id)
          : startRefusal(this.#options.ensembleStore, {
              id,
              making: this.#making.has(id),
              drill: this.#options.drill,
            }),
      created: (incarnation) => this.#options.created(id, incarnation),
      changed: this.#options.changed,
      event: this.#options.event,
      reconfigure: this.#options.reconfigure,
    });
    this.#members.set(id, member);
    if (this.#closed) void member.close();
    return member;
  }

  /** Allows a member's process to make its data directory: where it belongs, so it is told nothing wrong any more. */
  mayMake(id: number): void {
    this.#mistakes.delete(id);
    this.#making.add(id);
  }

  /** The directory is made and on record. */
  made(id: number): void {
    this.#making.delete(id);
    this.get(id)?.proceed();
  }

  /** Ends a member's process, if it runs, and forgets the member. */
  async dismiss(id: number): Promise<void> {
    await this.get(id)?.close();
    this.#members.delete(id);
    this.#mistakes.delete(id);
    this.#options.changed();
  }

  /** Tells every running member the addresses and the seats given up, as they are on record now. */
  introduce(): Promise<Result<null, ApiError>> {
    return firstFailure(
      this.members.map((member) => {
        const { peers, removed } = this.#configurationOf(member.id);
        return member.tell((request) => ({ kind: 'setPeers', request, peers, removed }));
      }),
    );
  }

  /** Tells every running member the settings on record; the others read them when they start. */
  applySettings(): Promise<Result<null, ApiError>> {
    const { settings } = this.#options.ensembleStore.record;
    const running = this.members.filter(({ state }) => state.kind === 'up');
    return firstFailure(
      running.map((member) => member.tell((request) => ({ kind: 'setSettings', request, settings }))),
    );
  }

  /** Does something to the files of a member that is down, and stays so meanwhile. */
  async whileDown<Value>(
    id: number,
    act: () => Promise<Result<Value, ApiError>>,
  ): Promise<Result<Value, ApiError>> {
    const member = this.get(id);
    if (member !== null && !member.isDown) return fail(wrongState(id, member.state.kind, 'changed on disk'));
    if (this.#heldDown.has(id)) return fail(operationFailed(id, filesInUse(id)));
    this.#heldDown.add(id);
    try {
      return await act();
    } finally {
      this.#heldDown.delete(id);
    }
  }

  /** Stops every member and does something to their files; nobody is started meanwhile. */
  async whileAllDown<Value>(act: () => Promise<Result<Value, ApiError>>): Promise<Result<Value, ApiError>> {
    const { ids } = this;
    const busy = ids.find((id) => this.#heldDown.has(id));
    if (busy !== undefined) return fail(operationFailed(busy, filesInUse(busy)));
    for (const id of ids) this.#heldDown.add(id);
    try {
      await Promise.all(this.members.filter(({ isDown }) => !isDown).map((member) => member.stop()));
      return await act();
    } finally {
      for (const id of ids) this.#heldDown.delete(id);
    }
  }

  /** From its next start on the member is told something wrong, because of this fault; the newest counts. */
  mislead(id: number, fault: string, mistake: Mistake): void {
    const known = this.#mistakes.get(id) ?? new Map<string, Mistake>();
    this.#mistakes.set(id, known.set(fault, mistake));
  }

  /** This fault misleads the member no more. Returns whether it is told something else by that. */
  correct(id: number, fault: string): boolean {
    const before = this.mistakeOf(id);
    this.#mistakes.get(id)?.delete(fault);
    return this.mistakeOf(id) !== before;
  }

  /** What is wrong in what the member is told, or null. */
  mistakeOf(id: number): Mistake | null {
    return [...(this.#mistakes.get(id)?.values() ?? [])].at(-1) ?? null;
  }

  /** What is wrong in and around a member. */
  faultsOf(id: number): MemberFaults {
    return this.#feltBy(id);
  }

  /** Sets what is wrong in and around every member. Holds over restarts, but for what concerns a process alone. */
  setFaults(feltBy: (id: number) => MemberFaults): Promise<Result<null, ApiError>> {
    this.#feltBy = feltBy;
    const told = this.members.map((member) => {
      const faults = feltBy(member.id);
      return member.tell((request) => ({ kind: 'setFaults', request, faults }));
    });
    this.#options.changed();
    return firstFailure(told);
  }

  /** Ends every process for good, also of members that are enlisted from now on. */
  async close(): Promise<void> {
    this.#closed = true;
    await Promise.all(this.members.map((member) => member.close()));
  }

  #configurationOf(id: number): MemberConfiguration {
    const right = configurationOf(id, this.#context(id));
    const mistake = this.mistakeOf(id);
    return mistake === null ? right : withMistake(right, mistake);
  }

  #context(id: number): Parameters<typeof viewOf>[1] {
    const { path, record } = this.#options.ensembleStore;
    return { dataFolder: path, record, faults: this.faultsOf(id), drill: this.#options.drill };
  }
}

async function firstFailure(
  answers: readonly Promise<Result<null, ApiError>>[],
): Promise<Result<null, ApiError>> {
  return (await Promise.all(answers)).find((answer) => !answer.ok) ?? ok(null);
}
