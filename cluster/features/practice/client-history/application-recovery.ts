/** Gives the applications time to react to a failure, and then says what they have not recovered. */

import type { CommandOutput } from '#api/commands.ts';
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import type { Outcome } from '#api/errors.ts';
import type { FaultRecord } from '#api/faults/faults.ts';
import { isEnsembleServing } from '#api/findings/findings.ts';
import { sessionsListedMax } from '#api/tree/sessions.ts';
import { durationText } from '#base/duration-text.ts';
import { sequenceOf } from '#base/lock-recipes.ts';
import { isWithin, parentPath, rootPath } from '#base/path.ts';
import { ok } from '#base/result.ts';
import { take } from '#base/take.ts';
import type { DisplayText } from '#i18n/message.ts';
import { clientRecoveryMessages as messages } from '#i18n/messages/client-recovery.en.ts';
import type { ClientSource } from './client-source.ts';
import { describeItem, type MissingItem, missingItemsMax, type TableHost } from './item-table.ts';
import { MissingItems } from './missing-items.ts';
import type { ObservedSession } from './observed-client.ts';
import { hasRecovered, reactionMs, retryMs, settlingMs } from './recovery-rules.ts';
import type { SessionHistory } from './session-history.ts';
import { replacementsText, shortList } from './session-text.ts';

const updatePeriodMs = 400;
const itemsAtOnceMax = 1_000;

export interface RecoveryListener extends Pick<TableHost, 'removed' | 'replaced'> {
  outstanding(item: MissingItem): void;
}

export class ApplicationRecovery {
  readonly missing: MissingItems;
  readonly #source: ClientSource;
  readonly #sessions: () => SessionHistory;
  readonly #listener: RecoveryListener;
  #disturbedAtMs = 0;
  #updateDueMs = 0;
  /** Why the last read from the leader has failed. The next update repeats it. */
  #readProblem: DisplayText | null = null;

  constructor(source: ClientSource, sessions: () => SessionHistory, listener: RecoveryListener) {
    this.#source = source;
    this.#sessions = sessions;
    this.#listener = listener;
    const { removed, replaced } = listener;
    this.missing = new MissingItems({ nowMs: source.nowMs, sessions, removed, replaced });
  }

  /** Call when something happens to which the clients may react. */
  markDisturbed(): void {
    this.#disturbedAtMs = this.#source.nowMs();
  }

  /** A client may still react to what has happened. */
  get mayChange(): boolean {
    return (
      this.#source.nowMs() - this.#disturbedAtMs < retryMs || this.missing.size > 0 || this.missing.hasBacklog
    );
  }

  /** Call after each change of the ensemble's view. */
  update(view: EnsembleView): void {
    const nowMs = this.#source.nowMs();
    this.missing.proceed();
    if (nowMs < this.#updateDueMs || this.#source.isDrill || this.missing.hasBacklog) return;
    this.#updateDueMs = nowMs + updatePeriodMs;
    const isServing = isEnsembleServing(view);
    this.missing.replaceWatches();
    const { pending } = this.missing;
    const faults = pending.length === 0 ? [] : this.#source.activeFaults();
    for (const item of pending)
      if (!isServing || faults.some((fault) => blocksClient(fault, item))) item.waitedFromMs = nowMs;
    if (!isServing || pending.length + this.missing.unread.size === 0) return;
    this.#updateDueMs = Number.POSITIVE_INFINITY;
    this.#source.run(async () => {
      try {
        const confirmed = await this.#confirm();
        this.#readProblem = confirmed.ok ? null : confirmed.error.what;
      } finally {
        this.#updateDueMs = this.#source.nowMs() + updatePeriodMs;
      }
    });
  }

  /** `hasWritten` says whether an application has written in the subtree. */
  check(path: string, hasWritten: () => boolean): CommandOutput<'account.check'> {
    const { health, engine } = this.#source.view();
    const { live, ephemerals } = this.#sessions();
    const applications = live.filter(({ role }) => role === 'application');
    this.missing.replaceWatches();
    const items = this.missing.all.filter(({ loss }) => isWithin(loss.path, path));
    const disconnected = applications.filter(
      ({ id, connection, watched }) =>
        connection.closedAtMs !== null &&
        [...ephemerals.pathsOf(id), ...watched.keys()].some((it) => isWithin(it, path)),
    );
    const obstacles: DisplayText[] = [
      ...(health.level === 'healthy' ? [] : [messages.notHealthy]),
      ...this.#source.activeFaults().map(activeFaultText),
      ...(disconnected.length === 0
        ? []
        : [messages.disconnected({ clients: shortList(disconnected.map(({ name }) => name)) })]),
      ...(this.missing.isIncomplete ? [messages.tooManyItems({ count: missingItemsMax })] : []),
    ];
    if (path !== rootPath && !this.missing.used.mayHave(path) && !hasWritten())
      obstacles.push(messages.unusedSubtree({ path }));
    if (this.#readProblem !== null && items.length + this.missing.unread.size > 0)
      obstacles.push(messages.unverified({ problem: this.#readProblem }));
    const mayRetry = [...ephemerals.all].some(
      (it) => !it.isAcknowledged && sequenceOf(it.path) !== null && isWithin(it.path, path),
    );
    const neededMs = settlingMs({ mayRetry });
    const sinceDisturbanceMs = this.#source.nowMs() - this.#disturbedAtMs;
    const isEarly = sinceDisturbanceMs < neededMs || this.missing.hasBacklog;
    if (isEarly && obstacles.length === 0 && items.every((item) => this.missing.isPending(item)))
      obstacles.push(messages.reacting({ duration: durationText(neededMs) }));
    return {
      isRecovered:
        obstacles.length === 0 &&
        !this.missing.hasBacklog &&
        hasRecovered({ missing: items.length, sinceDisturbanceMs, mayRetry }),
      obstacles,
      outstanding: items.slice(0, itemsAtOnceMax).map(describeItem),
      outstandingCount: {
        count: items.length,
        isLowerBound: this.missing.isIncomplete || this.missing.hasBacklog,
      },
      ...this.#evidence(path, applications),
      scope: [
        messages.observed({ count: applications.length }),
        ...(engine === 'zookeeper' ? [messages.unobserved] : []),
      ],
    };
  }

  /** What the connected applications have in the subtree, and why that may not be a recovery. */
  #evidence(path: string, applications: readonly ObservedSession[]) {
    const { ephemerals } = this.#sessions();
    const connected = applications.filter(({ connection }) => connection.closedAtMs === null);
    const inSubtree = (paths: Iterable<string>) => [...paths].filter((it) => isWithin(it, path));
    const owned = connected.flatMap(({ id }) => inSubtree(ephemerals.pathsOf(id)));
    const watches = connected.reduce(
      (sum, { watched }) => sum + (path === rootPath ? watched.size : inSubtree(watched.keys()).length),
      0,
    );
    const queues = new Set([...ephemerals.all].map((znode) => parentPath(znode.path)));
    const locks = inSubtree(this.missing.leftLocks.keys());
    const replacements = [...this.missing.replacements]
      .filter(
        ([lost, { successor }]) => isWithin(lost, path) && !ephemerals.get(lost) && ephemerals.get(successor),
      )
      .map(([lost, { successor }]) => [lost, successor] as const);
    const note = (message: typeof messages.freeLocks, paths: readonly string[]) =>
      paths.length === 0 ? [] : [message({ paths: shortList(paths) })];
    return {
      present: { sessions: connected.length, ephemerals: owned.length, watches },
      notes: [
        ...(connected.length === 0 ? [messages.noApplication] : []),
        ...replacementsText(new Map(replacements)),
        ...note(
          messages.freeLocks,
          locks.filter((lock) => !queues.has(lock)),
        ),
        ...note(
          messages.shorterQueues,
          locks.filter((lock) => queues.has(lock)),
        ),
      ],
    };
  }

  /** Compares the items whose time is over with the leader's tree, which also has the writes that Muster has not seen. */
  async #confirm(): Outcome<null> {
    const untilMs = this.#source.nowMs() - reactionMs;
    const due = this.missing.pending.filter(({ waitedFromMs }) => waitedFromMs <= untilMs);
    for (const { loss } of due) if (loss.kind === 'ownLock') this.missing.unread.add(loss.session);
    const sessions = take(this.missing.unread, sessionsListedMax);
    for (const id of sessions) this.missing.unread.delete(id);
    const read = sessions.length === 0 ? ok(null) : await this.#readSessions(sessions);
    if (!read.ok) for (const id of sessions) this.missing.unread.add(id);
    if (!read.ok) return read;
    // Each query ends a turn of the event loop, so that the console is served meanwhile.
    for (let start = 0; start < due.length; start += itemsAtOnceMax) {
      const batch = due.slice(start, start + itemsAtOnceMax);
      const exist = await this.#source.exist(batch.map(({ loss }) => loss.path));
      if (!exist.ok) return exist;
      for (const [index, item] of batch.entries()) {
        const isObsolete = item.loss.requiresZnode === !exist.value[index];
        const isUnread = item.loss.kind === 'ownLock' && !sessions.includes(item.loss.session);
        if (!isUnread && this.missing.settle(item, { isObsolete })) this.#listener.outstanding(item);
      }
    }
    return ok(null);
  }

  async #readSessions(only: string[]): Outcome<null> {
    const listed = await this.#source.query(null, {
      kind: 'listSessions',
      after: null,
      count: only.length,
      only,
    });
    if (!listed.ok) return listed;
    for (const { id, ephemerals, namingPaths } of listed.value.result.sessions) {
      const shown =
        ephemerals > namingPaths.length
          ? await this.#source.query(null, { kind: 'showSession', id, namesMax: sessionsListedMax })
          : null;
      if (shown?.ok === false) return shown;
      this.missing.read(id, shown?.value.result.ephemerals ?? namingPaths);
    }
    return ok(null);
  }
}

function blocksClient({ request, client }: FaultRecord, { loss }: MissingItem): boolean {
  return request.fault.kind === 'clientLinks' || client?.session === loss.session;
}

function activeFaultText({ id, request: { fault }, client }: FaultRecord): DisplayText {
  return fault.kind === 'client' && fault.mode === 'loseReply'
    ? messages.noWriteYet({ id, client: client?.name, path: fault.path })
    : messages.faultActive({ id, fault: fault.kind });
}
