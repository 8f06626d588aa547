/** Cuts off the holder of a lock, and adds what that client and its successor experience to the account. */

import { setTimeout as sleep } from 'node:timers/promises';
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import type { Outcome } from '#api/errors.ts';
import { type FaultRecord, faultRequest } from '#api/faults/faults.ts';
import { isEnsembleServing } from '#api/findings/findings.ts';
import type { NextStep } from '#api/recovery/next-step.ts';
import { durationText } from '#base/duration-text.ts';
import { fail, ok } from '#base/result.ts';
import { encodeUtf8 } from '#base/utf8.ts';
import { createZkClient, type ZkClient } from '#client/client.ts';
import type { BackgroundTasks } from '#control/supervisor/background-tasks.ts';
import { type DisplayText, joinText } from '#i18n/message.ts';
import {
  clientRecoveryErrors,
  clientRecoveryMessages as messages,
} from '#i18n/messages/client-recovery.en.ts';
import type { AccountService } from '../account/account-service.ts';
import type { FaultService } from '../faults/fault-service.ts';
import type { InspectionService } from '../inspect/inspection-service.ts';
import { step as buildStep } from '../next-step/steps.ts';

const lockPath = '/muster-lock';
const names = { holder: 'client-a', waiter: 'client-b' };
const sessionTimeoutMs = 6_000;
/** A busy machine can take seconds for a handshake or a write, which is no reason to give up. */
const requestTimeoutMs = 15_000;
const connectTimeoutMaxMs = 5_000;
/** The repair is offered after this time, even if the session has not expired. */
const expiryWaitMsMax = 60_000;
const expiryPollMs = 500;
const pollMs = 100;

interface Source {
  readonly faults: FaultService;
  readonly accounts: AccountService;
  readonly backgroundTasks: BackgroundTasks;
  readonly inspection: Pick<InspectionService, 'expiresInMs'>;
  readonly drill: object | null;
  view(): EnsembleView;
}

interface Run {
  readonly holder: ZkClient;
  readonly waiter: ZkClient;
  /** The wall-clock times at which the clients have noticed each event. */
  readonly times: { stopped?: number; acquired?: number; told?: number; reconnected?: number };
  /** The fault that cuts off the holder, and when the leader will expire its session, if the leader says so. */
  cut?: { readonly fault: FaultRecord; expiresAtMs: number | null };
  isCancelled: boolean;
}

export class LockExperiment {
  readonly #source: Source;
  #run: Run | null = null;
  #finished: Promise<unknown> = Promise.resolve();

  constructor(source: Source) {
    this.#source = source;
  }

  /** Resolves when the holder is cut off. The clients stay until that fault is repaired. */
  async start(): Outcome<null> {
    if (this.#source.drill !== null) return fail(clientRecoveryErrors.inDrill());
    if (this.#run !== null) return fail(clientRecoveryErrors.experimentRunning());
    const connect = () =>
      createZkClient({
        servers: this.#source.view().connect,
        role: 'example',
        sessionTimeoutMs,
        requestTimeoutMs,
        connectTimeoutMaxMs,
      });
    const run: Run = { holder: connect(), waiter: connect(), times: {}, isCancelled: false };
    this.#run = run;
    const injecting = this.#cutOffHolder(run);
    this.#finished = this.#source.backgroundTasks.run(async () => {
      try {
        const injected = await injecting;
        if (injected.ok)
          await Promise.all([this.#follow(run, injected.value), this.#followExpiry(run, injected.value)]);
      } finally {
        await Promise.all([run.holder.close(), run.waiter.close()]);
        this.#run = null;
      }
    });
    const injected = await injecting;
    return injected.ok ? ok(null) : injected;
  }

  /** Returns a wait in place of the holder's repair while its session lives, because that would end the experiment. */
  postpone({ kind }: NextStep): NextStep | null {
    const { cut, times } = this.#run ?? {};
    const { faults } = this.#source;
    const isOnlyFault = faults.open.length === 1 && faults.open[0]?.record.id === cut?.fault.id;
    if (cut === undefined || kind !== 'repair' || !isOnlyFault || times?.acquired !== undefined) return null;
    if (!isEnsembleServing(this.#source.view()) || Date.now() - cut.fault.injectedAtMs > expiryWaitMsMax)
      return null;
    return buildStep('wait', {
      title: messages.awaitExpiry(names),
      why: messages.awaitExpiryWhy(names),
      ...(cut.expiresAtMs !== null && { dueAtMs: cut.expiresAtMs }),
    });
  }

  async close(): Promise<void> {
    if (this.#run !== null) this.#run.isCancelled = true;
    await this.#finished;
  }

  async #cutOffHolder({ holder, waiter, times }: Run): Outcome<FaultRecord> {
    const failed = (problem: DisplayText) =>
      fail(clientRecoveryErrors.experimentFailed({ path: lockPath, problem }));
    const join = (client: ZkClient, name: string) =>
      client.create({ path: `${lockPath}/lock-`, data: encodeUtf8(name), mode: 'ephemeralSequential' });
    // The ensemble deletes a container after its last child.
    const parent = await holder.create({ path: lockPath, mode: 'container' });
    if (!parent.ok && parent.error.code !== 'nodeExists') return failed(parent.error.what);
    const held = await join(holder, names.holder);
    if (!held.ok) return failed(held.error.what);
    const queued = await join(waiter, names.waiter);
    if (!queued.ok) return failed(queued.error.what);
    const watched = await waiter.getData(held.value, ({ kind }) => {
      if (kind === 'nodeDeleted') times.acquired ??= Date.now();
    });
    if (!watched.ok) return failed(watched.error.what);
    // A busy member reports its clients with a delay, and the fault takes the holder's name from that report.
    const isReported = () =>
      this.#source.accounts.clients.sessions.get(String(holder.exactSessionId))?.name === names.holder;
    for (let waitedMs = 0; !isReported() && waitedMs < requestTimeoutMs; waitedMs += pollMs)
      await sleep(pollMs);
    holder.onState(({ kind }) => {
      if (kind === 'disconnected') times.stopped ??= Date.now();
      else if (kind === 'expired') times.told ??= Date.now();
      else if (kind === 'connected') times.reconnected ??= Date.now();
    });
    return this.#source.faults.inject(
      faultRequest.parse({ fault: { kind: 'client', mode: 'cut' }, target: held.value }),
    );
  }

  /** The leader counts a timeout in its own ticks and can renew it, so the time that is left is read repeatedly. */
  async #followExpiry(run: Run, fault: FaultRecord): Promise<void> {
    const { faults, inspection } = this.#source;
    const cut: Run['cut'] = { fault, expiresAtMs: null };
    run.cut = cut;
    const isCut = () => faults.open.some(({ record }) => record.id === fault.id);
    while (!run.isCancelled && run.times.acquired === undefined && isCut()) {
      const leftMs = await inspection.expiresInMs(fault.client?.session ?? '');
      cut.expiresAtMs = leftMs === null ? null : Date.now() + leftMs;
      await sleep(expiryPollMs);
    }
  }

  async #follow(run: Run, { injectedAtMs }: FaultRecord): Promise<void> {
    const { times } = run;
    const failure = this.#source.accounts.open;
    const unreported = new Map([
      ['stopped', messages.holderStopped(names)],
      ['acquired', messages.handedOver(names)],
      ['told', messages.holderTold(names)],
    ] as const);
    while (failure !== null && !run.isCancelled) {
      for (const [event, text] of unreported) {
        const atMs = times[event];
        if (atMs !== undefined && unreported.delete(event)) failure.events.add({ kind: 'data', atMs, text });
      }
      failure.experimentAnswer = answerOf(times, injectedAtMs);
      // After a recovery that has lost writes, no member accepts the holder.
      const isOverdue = failure.endedAtMs !== null && Date.now() - failure.endedAtMs > sessionTimeoutMs;
      if (isOverdue || times.told !== undefined || times.reconnected !== undefined) return;
      await sleep(pollMs);
    }
  }
}

function answerOf(
  { stopped, acquired, told, reconnected }: Run['times'],
  cutAtMs: number,
): DisplayText | null {
  if (acquired === undefined) return reconnected === undefined ? null : messages.lockKept(names);
  const values = { ...names, acquired: durationText(acquired - cutAtMs) };
  const handover =
    stopped === undefined || stopped > acquired
      ? messages.lockOverlap(values)
      : messages.lockAnswer({ ...values, stopped: durationText(stopped - cutAtMs) });
  const notice =
    told === undefined
      ? messages.notToldYet(names)
      : messages.toldLate({ ...names, duration: durationText(Math.max(0, told - acquired)) });
  return joinText([handover, notice], ' ');
}
