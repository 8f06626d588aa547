/**
 * A fake console server whose state is set by tests. It uses the real protocol and schemas over any text
 * socket.
 */

import {
  type CommandInput,
  type CommandName,
  commands,
  isCommandName,
  isWriteCommand,
} from '#api/commands.ts';
import type { DrillRunView } from '#api/drills/drills.ts';
import type { EnsembleView, MemberView } from '#api/ensemble/ensemble.ts';
import type { ApiError } from '#api/errors.ts';
import type { EnsembleEvent } from '#api/history/ensemble-event.ts';
import type { LogPage } from '#api/history/log.ts';
import type { MetricUpdate } from '#api/history/metrics.ts';
import { type ConsolePurpose, parseClientMessage, type ServerMessage } from '#api/messages.ts';
import { closeCodes } from '#api/protocol.ts';
import type { RemoteEnsembleView } from '#api/remote/connections.ts';
import type { TreeOperationOutcome } from '#api/tree/tree-operations.ts';
import type { View, ViewSnapshot } from '#api/views.ts';
import type { WorkloadView } from '#api/workload/workload.ts';
import { ok, type Result } from '#base/result.ts';
import { sampleChanges, sampleOverview } from '#renderer/store/testing/history-samples.ts';
import { sampleLanes } from '#renderer/store/testing/lane-samples.ts';
import {
  idleWorkload,
  noon,
  sampleEnsemble,
  sampleEntry,
  sampleEvent,
  samplePage,
  sampleRemote,
} from '#renderer/store/testing/samples.ts';
import { ScriptedTreeJobs } from './scripted-tree-jobs.ts';
import { apiFailure, ScriptedZnodes } from './scripted-znodes.ts';

export const scriptedToken = 'token-of-this-run';

export interface ServerSocket {
  send(text: string): void;
  close(code: number): void;
}

export interface ServerConnection {
  received(text: string): void;
  closed(): void;
}

interface Subscription {
  readonly id: number;
  readonly view: View;
  revision: number;
  lastSequence: number;
}

export class ScriptedServer {
  readonly znodes = new ScriptedZnodes();
  readonly #jobs = new ScriptedTreeJobs(this.znodes);
  ensemble: EnsembleView = sampleEnsemble();
  events: EnsembleEvent[] = [
    sampleEvent(1, { kind: 'ensembleStarted', member: null, facts: { members: 3 } }),
    sampleEvent(2, { kind: 'leaderElected', member: 2, facts: { term: 3, withoutLeaderMs: 74 } }),
  ];
  workload: WorkloadView = idleWorkload;
  drill: DrillRunView | null = null;
  /** Sent in full with both snapshots and deltas. */
  metrics: MetricUpdate = { blocks: [], events: [] };
  /** The outcome of every `tree.read` and `tree.setAcls`. */
  treeOutcome: TreeOperationOutcome | null = null;
  /** Canned responses for commands that this class does not implement. */
  readonly responses = new Map<CommandName, unknown>([
    ['recovery.next', null],
    ['fault.list', []],
    ['account.list', []],
    ['lanes.read', sampleLanes()],
    ['session.byMember', []],
    ['client.list', { clients: [], total: 0, unobserved: 0 }],
    ['watch.fired', { watches: [], total: 0 }],
    ['request.list', { rows: [], hasMore: false, next: 0, omittedSums: 0, gaps: [] }],
    ['request.groups', { groups: [], total: 0, gaps: [] }],
    ['history.read', sampleOverview],
    ['history.changes', sampleChanges()],
    ['history.fate', { kind: 'absent', since: sampleOverview.first, isComplete: true }],
    ['instance.list', []],
    ['connection.list', []],
    ['connection.health', []],
    ['incident.list', []],
  ]);
  /** Commands to reject, with the error message for each. */
  readonly rejections = new Map<CommandName, string>();
  logs: LogPage[] = [samplePage(1), samplePage(2), samplePage(3)];
  /** Generates pages for logs that are too long to list in a test. */
  readLog: ((input: CommandInput<'log.read'>) => LogPage) | null = null;
  /** Change this to simulate another server instance. */
  instance = 'run-1';
  purpose: ConsolePurpose = 'ensemble';
  /** Used when `purpose` is `foreign` (a remote ensemble). */
  foreign: RemoteEnsembleView = sampleRemote();
  /** From the client's last `restrict` message. */
  readOnly = false;
  now: () => number = () => noon;
  /** Fails znode and tree requests to simulate an unavailable ensemble. */
  treeError: ApiError | null = null;
  /** Commands received, oldest first. */
  readonly commands: { readonly name: string; readonly input: unknown }[] = [];
  readonly #refreshes = new Set<() => void>();
  readonly #closes = new Set<(code: number) => void>();

  /** Sends the current state to all subscribers. */
  publish(change: Partial<EnsembleView> = {}): void {
    this.ensemble = { ...this.ensemble, ...change };
    for (const refresh of this.#refreshes) refresh();
  }

  updateMember(id: number, change: Partial<MemberView>): void {
    this.publish({
      members: this.ensemble.members.map((member) => (member.id === id ? { ...member, ...change } : member)),
    });
  }

  emitEvent(event: Partial<EnsembleEvent>): void {
    this.events = [...this.events, sampleEvent(this.events.length + 1, event)];
    this.publish();
  }

  disconnectAll(code: number = closeCodes.closing): void {
    for (const close of [...this.#closes]) close(code);
  }

  accept(socket: ServerSocket): ServerConnection {
    const subscriptions = new Map<number, Subscription>();
    let authenticated = false;
    const send = (message: ServerMessage) => socket.send(JSON.stringify(message));
    const refresh = () => {
      for (const subscription of subscriptions.values()) this.#send(subscription, 'delta', send);
    };
    const closed = () => {
      this.#refreshes.delete(refresh);
      this.#closes.delete(close);
      stopWatching();
    };
    const close = (code: number) => {
      closed();
      socket.close(code);
    };
    const stopWatching = this.znodes.onChange(refresh);
    this.#refreshes.add(refresh);
    this.#closes.add(close);

    return {
      closed,
      received: (text) => {
        const message = parseClientMessage(text);
        if (!message.ok) throw new Error(`the console sent ${text}: ${message.error}`);
        const { value } = message;
        if (value.kind === 'authenticate') {
          if (value.token !== scriptedToken) return close(closeCodes.notAuthenticated);
          authenticated = true;
          const { instance } = this;
          return send({
            kind: 'welcome',
            protocol: 1,
            instance,
            startedAtMs: noon,
            dataFolder: '/data',
            purpose: this.purpose,
            nowMs: this.now(),
          });
        }
        if (!authenticated) return close(closeCodes.notAuthenticated);
        if (value.kind === 'restrict') {
          this.readOnly = value.readOnly;
          return;
        }
        if (value.kind === 'unsubscribe') return void subscriptions.delete(value.id);
        if (value.kind === 'subscribe') {
          const subscription = { id: value.id, view: value.view, revision: 0, lastSequence: 0 };
          subscriptions.set(value.id, subscription);
          return this.#send(subscription, 'snapshot', send);
        }
        const response = this.#respond(value.name, value.input);
        send(
          response.ok
            ? { kind: 'result', id: value.id, output: response.value }
            : { kind: 'failure', id: value.id, error: response.error },
        );
      },
    };
  }

  #send(
    subscription: Subscription,
    kind: 'snapshot' | 'delta',
    send: (message: ServerMessage) => void,
  ): void {
    const { view } = subscription;
    const head = { subscription: subscription.id, revision: subscription.revision };
    subscription.revision += 1;
    if (this.treeError !== null && (view.kind === 'znode' || view.kind === 'children')) {
      return send({ kind: 'viewError', ...head, error: this.treeError });
    }
    if (view.kind === 'events') {
      const after = Math.max(view.after, subscription.lastSequence);
      const events = this.events.filter(({ sequence }) => sequence > after);
      subscription.lastSequence = this.events.at(-1)?.sequence ?? 0;
      return kind === 'snapshot'
        ? send({ kind, ...head, content: { view: 'events', events, missed: 0 } })
        : send({ kind, ...head, content: { view: 'events', events } });
    }
    const content = this.#content(view);
    if (kind === 'snapshot') return send({ kind, ...head, content });
    if (content.view === 'log') {
      const [page] = content.pages;
      return page === undefined ? undefined : send({ kind, ...head, content: { view: 'log', page } });
    }
    if (content.view !== 'events') send({ kind, ...head, content });
  }

  #content(view: Exclude<View, { readonly kind: 'events' }>): ViewSnapshot {
    switch (view.kind) {
      case 'ensemble':
        return { view: 'ensemble', ensemble: this.ensemble };
      case 'log':
        return { view: 'log', pages: this.logs };
      case 'znode':
        return { view: 'znode', znode: this.znodes.watch(view.path) };
      case 'children':
        return { view: 'children', children: this.znodes.watchChildren(view.path) };
      case 'changes':
        return { view: 'changes', watch: this.znodes.changes(view) };
      case 'workload':
        return { view: 'workload', workload: this.workload };
      case 'drill':
        return { view: 'drill', run: this.drill };
      case 'metrics':
        return { view: 'metrics', metrics: this.metrics };
      case 'foreign':
        return { view: 'foreign', foreign: this.foreign };
      case 'copies':
        throw new Error('the scripted server has no data directories');
    }
  }

  #respond(name: string, input: unknown): Result<unknown, ApiError> {
    if (!isCommandName(name)) return apiFailure('unknownCommand', name);
    const checked = commands[name].input.parse(input);
    if (this.readOnly && isWriteCommand(name)) return apiFailure('readOnly', name);
    if (name !== 'timeline.read') this.commands.push({ name, input: checked });
    const rejection = this.rejections.get(name);
    if (rejection !== undefined) return apiFailure('refused', rejection);
    if (this.treeError !== null && /^(znode|tree)\./.test(name)) return { ok: false, error: this.treeError };
    return this.#perform(name, checked);
  }

  #perform(name: CommandName, input: unknown): Result<unknown, ApiError> {
    switch (name) {
      case 'znode.stat':
      case 'znode.get':
        return this.znodes.get(commands[name].input.parse(input).path);
      case 'znode.acl':
        return this.responses.has(name)
          ? ok(this.responses.get(name))
          : this.znodes.acl(commands[name].input.parse(input).path);
      case 'znode.children':
        return this.znodes.children(commands[name].input.parse(input));
      case 'tree.children':
        return this.znodes.listing(commands[name].input.parse(input));
      case 'tree.table':
        return this.responses.has(name)
          ? ok(this.responses.get(name))
          : this.znodes.table(commands[name].input.parse(input));
      case 'tree.applications':
        return ok(this.responses.get(name) ?? { atMs: this.now(), applications: [] });
      case 'tree.scan':
        return this.responses.has(name)
          ? ok(this.responses.get(name))
          : this.#jobs.scan(commands[name].input.parse(input));
      case 'tree.search':
        return this.#jobs.search(commands[name].input.parse(input));
      case 'tree.begin':
        return this.#jobs.start(commands[name].input.parse(input));
      case 'tree.read':
      case 'tree.setAcls':
        return this.treeOutcome === null ? ok(null) : this.#jobs.finish(this.treeOutcome, {});
      case 'tree.progress':
        return this.#jobs.progress(commands[name].input.parse(input));
      case 'znode.create':
        return this.znodes.create(commands[name].input.parse(input));
      case 'znode.set':
        return this.znodes.set(commands[name].input.parse(input));
      case 'znode.delete':
        return this.responses.has(name)
          ? ok(this.responses.get(name))
          : this.znodes.remove(commands[name].input.parse(input));
      case 'log.read': {
        const request = commands[name].input.parse(input);
        if (this.readLog !== null) return ok(this.readLog(request));
        const { member, from, count } = request;
        const page = this.logs.find((log) => log.member === member);
        return page === undefined
          ? apiFailure('operationFailed', `Member ${member} is not responding.`)
          : ok({ ...page, entries: readEntries(page, { from: from ?? page.last - count + 1, count }) });
      }
      case 'timeline.read':
        return ok([]);
      default:
        return ok(this.responses.get(name) ?? null);
    }
  }
}

/** Generates sample entries for indexes that the page does not list. */
function readEntries(page: LogPage, { from, count }: { readonly from: number; readonly count: number }) {
  const first = Math.max(page.first, from);
  const length = Math.max(0, Math.min(page.last, from + count - 1) - first + 1);
  const start = page.entries[0]?.index ?? 1;
  return Array.from({ length }, (_, at) => page.entries[first + at - start] ?? sampleEntry(first + at));
}
