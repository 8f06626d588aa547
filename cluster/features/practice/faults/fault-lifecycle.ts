/** Takes a planned fault through injection, propagation to the members, expiry and undo. */
import type { ApiError } from '#api/errors.ts';
import type { ApplicationFaults } from '#api/faults/definition/member-faults.ts';
import type { FaultRecord } from '#api/faults/faults.ts';
import { ok, type Result } from '#base/result.ts';
import type { BackgroundTasks } from '#control/supervisor/background-tasks.ts';
import type { NewEvent } from '#control/supervisor/event-history.ts';
import { effectiveFaults } from '#engine/fault-injection/effective-faults.ts';
import type { DisplayText } from '#i18n/message.ts';
import { faultsMessages } from '#i18n/messages/faults.en.ts';
import { applyFault } from './apply-fault.ts';
import { catchSystemError } from './catch-system-error.ts';
import type { FaultContext } from './fault-context.ts';
import { activeFaultOf, type FaultEntry } from './fault-entry.ts';
import { FaultHandle } from './fault-handle.ts';
import type { FaultJournal } from './fault-journal.ts';
import { Injections } from './injections.ts';
import { restartAfterInjection, terminateProcess } from './process-faults.ts';
import { isFaultResolved } from './resolved-faults.ts';
import { trackProcessExits } from './track-process-exits.ts';
import { runUndoSteps } from './undo.ts';

interface LifecycleOptions {
  readonly journal: FaultJournal;
  readonly backgroundTasks: BackgroundTasks;
  readonly emit: (event: NewEvent) => void;
}

/** A fault is `resolved` when it no longer has an effect, for example after its member was restarted. */
export type FaultEnding = 'undone' | 'repaired' | 'timedOut' | 'resolved';

export class FaultLifecycle {
  /** These faults belong to a running test, and end with the process. So they need no entry in the journal. */
  applications: ApplicationFaults | null = null;
  readonly #context: FaultContext;
  readonly #journal: FaultJournal;
  readonly #backgroundTasks: BackgroundTasks;
  readonly #emit: LifecycleOptions['emit'];
  readonly #injections = new Injections();
  readonly #timers = new Map<string, NodeJS.Timeout[]>();
  /** Undo operations are serialized, because each may depend on the result of the previous one. */
  #undoQueue: Promise<unknown> = Promise.resolve();
  readonly #beingUndone = new Map<string, FaultEnding>();
  /** Faults already undone automatically. If that failed, they are not retried until the next `heal`. */
  readonly #autoUndone = new Set<string>();
  /** The member IDs at the last `propagate`. */
  #propagatedIds = '';

  constructor(context: FaultContext, { journal, backgroundTasks, emit }: LifecycleOptions) {
    this.#context = context;
    this.#journal = journal;
    this.#backgroundTasks = backgroundTasks;
    this.#emit = emit;
  }

  async inject(entry: FaultEntry): Promise<Result<FaultRecord, ApiError>> {
    const recorded = this.#journal.writeAhead(entry);
    if (!recorded.ok) return recorded;
    const handle = new FaultHandle(entry.record.id, this.#journal);
    const applied = await this.#injections.track(handle, () => this.#apply(handle));
    if (!applied.ok || handle.isCancelled || this.#isResolved(handle)) await this.undo([handle], 'resolved');
    else this.#setTimers(handle);
    return applied.ok ? ok(handle.entry.record) : applied;
  }

  allowRetries(): void {
    this.#autoUndone.clear();
  }

  async close(): Promise<void> {
    for (const timer of [...this.#timers.values()].flat()) clearTimeout(timer);
    await this.#injections.cancel(this.#injections.handles);
    await this.#undoQueue;
  }

  get injecting(): readonly FaultHandle[] {
    return this.#injections.handles;
  }

  /** Why the fault is being undone, if it is. */
  endingOf(id: string): FaultEnding | undefined {
    return this.#beingUndone.get(id);
  }

  get openFaults(): readonly FaultHandle[] {
    return this.#journal.open.map(({ record }) => this.#handleFor(record.id));
  }

  #handleFor(id: string): FaultHandle {
    return this.#injections.get(id) ?? new FaultHandle(id, this.#journal);
  }

  async #apply(handle: FaultHandle): Promise<Result<null, ApiError>> {
    await this.propagate();
    // With a probability below 1, no member may have been selected.
    const applied =
      handle.members.length === 0
        ? ok(null)
        : await catchSystemError(() => applyFault(this.#context, handle));
    if (applied.ok) this.#emit(faultEvent('faultInjected', handle.entry.record));
    return applied;
  }

  /** Sends each member the faults currently in effect on it. */
  async propagate(): Promise<void> {
    const { memberProcesses } = this.#context;
    trackProcessExits(memberProcesses, this.openFaults);
    this.#propagatedIds = memberProcesses.ids.join();
    const active = this.#journal.open.map(activeFaultOf);
    const { applications } = this;
    // An unresponsive member reads the update later. The heal probes check the actual effect.
    await memberProcesses.setFaults((id) => ({
      ...effectiveFaults(id, active, memberProcesses.ids),
      applications,
    }));
  }

  /** Returns the reason for each stuck fault, by fault ID. */
  async undo(
    handles: readonly FaultHandle[],
    ending: FaultEnding = 'undone',
  ): Promise<ReadonlyMap<string, DisplayText>> {
    for (const { id } of handles) this.#beingUndone.set(id, ending);
    try {
      const [injecting] = await Promise.all([this.#injections.cancel(handles), this.#clearEffects(handles)]);
      const undone = this.#undoQueue.then(() =>
        this.#undoNow(handles.filter(({ id }) => !injecting.has(id))),
      );
      // A rejection reaches this caller and must not block the queue.
      this.#undoQueue = Promise.allSettled([undone]);
      return new Map([...injecting, ...(await undone)]);
    } finally {
      for (const { id } of handles) this.#beingUndone.delete(id);
    }
  }

  /** Clears link, disk and other ongoing effects without waiting for the undo queue. */
  async #clearEffects(handles: readonly FaultHandle[]): Promise<void> {
    const open = handles.filter(({ entry }) => entry.record.state !== 'healed');
    if (open.length === 0 || this.#context.isClosing()) return;
    trackProcessExits(this.#context.memberProcesses, open);
    for (const handle of open) {
      for (const timer of this.#timers.get(handle.id) ?? []) clearTimeout(timer);
      this.#timers.delete(handle.id);
      handle.markRepaired([...handle.members, ...this.#context.memberProcesses.ids]);
    }
    await this.propagate();
  }

  async #undoNow(requested: readonly FaultHandle[]): Promise<ReadonlyMap<string, DisplayText>> {
    // During shutdown, `clearLeftovers` undoes the faults offline.
    if (this.#context.isClosing()) return new Map();
    const handles = requested.filter(({ entry }) => entry.record.state !== 'healed').reverse();
    const stuck = await runUndoSteps(this.#context, handles);
    for (const handle of handles) {
      const reason = stuck.get(handle.id);
      if (reason === undefined) handle.markHealed();
      else handle.markStuck(reason);
      const { record } = handle.entry;
      this.#emit(
        reason === undefined
          ? faultEvent('faultHealed', record)
          : faultEvent('healFailed', record, { reason }),
      );
    }
    return stuck;
  }

  #setTimers(handle: FaultHandle): void {
    const { endsAtMs, request } = handle.entry.record;
    const after = (delayMs: number, action: () => Promise<unknown>): NodeJS.Timeout =>
      setTimeout(() => void this.#backgroundTasks.run(action), Math.max(0, delayMs));
    const timers =
      endsAtMs === null ? [] : [after(endsAtMs - Date.now(), () => this.undo([handle], 'timedOut'))];
    const { fault } = request;
    if (fault.kind === 'ignoreFsync' && fault.powerCutAfterMs !== null)
      timers.push(after(fault.powerCutAfterMs, () => this.#cutPower(handle)));
    this.#timers.set(handle.id, timers);
  }

  async #cutPower(handle: FaultHandle): Promise<void> {
    await this.#injections.track(handle, () => cutPower(this.#context, handle, () => this.propagate()));
    // A concurrent heal may have timed out waiting for the power cut.
    if (handle.isCancelled) await this.undo([handle]);
  }

  /** Tracks process exits and membership changes, and closes faults that no longer have any effect. */
  reconcile(ending: FaultEnding): void {
    const handles = this.openFaults;
    trackProcessExits(this.#context.memberProcesses, handles);
    const resolved = handles.filter((handle) => this.#isResolved(handle));
    for (const { id } of resolved) this.#autoUndone.add(id);
    if (resolved.length > 0) void this.#backgroundTasks.run(() => this.undo(resolved, ending));
    // The set of affected links depends on the membership.
    else if (handles.length > 0 && this.#context.memberProcesses.ids.join() !== this.#propagatedIds)
      void this.#backgroundTasks.run(() => this.propagate());
  }

  #isResolved({ id, entry }: FaultHandle): boolean {
    const isBusy = this.#injections.get(id) !== null || this.#beingUndone.has(id);
    return !isBusy && !this.#autoUndone.has(id) && isFaultResolved(this.#context, entry);
  }
}

/**
 * The simulated power failure that ends a `ignoreFsync` fault and loses the unsynced writes. Kills the members
 * that are still affected, then clears their disk fault through `propagate`.
 */
async function cutPower(
  context: FaultContext,
  handle: FaultHandle,
  propagate: () => Promise<unknown>,
): Promise<void> {
  const { fault } = handle.entry.record.request;
  const affected = context.memberProcesses.members.filter(
    ({ id }) => handle.members.includes(id) && !handle.entry.mended.includes(id),
  );
  const outcomes = await Promise.all(
    affected.map((member) => terminateProcess(context, handle, { member, mode: 'kill' })),
  );
  for (const outcome of outcomes)
    if (!outcome.ok) handle.log(faultsMessages.powerCutFailed({ reason: outcome.error.what }));
  handle.markRepaired(affected.map(({ id }) => id));
  await propagate();
  if (fault.kind !== 'ignoreFsync' || fault.stateAfter === 'down') return;
  await Promise.all(affected.map((member) => restartAfterInjection(handle, member)));
}

/** Events for faults. */
function faultEvent(
  kind: 'faultInjected' | 'faultHealed' | 'healFailed',
  { id, members, request }: FaultRecord,
  extraFacts: NewEvent['facts'] = {},
): NewEvent {
  const [first, ...others] = members;
  return {
    kind,
    level: kind === 'faultHealed' ? 'info' : 'warn',
    member: others.length === 0 ? (first ?? null) : null,
    facts: { id, fault: request.fault.kind, struck: members.join(','), ...extraFacts },
  };
}
