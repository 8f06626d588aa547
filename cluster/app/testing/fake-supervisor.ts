/** A fake supervisor and service stubs for server tests. */
import type {
  ActionPlan,
  ActionRequest,
  ChangePlan,
  ChangeRequest,
  EnsembleChange,
} from '#api/ensemble/changes.ts';
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import type { EnsembleEvent } from '#api/history/ensemble-event.ts';
import type { LogEntryView } from '#api/history/log.ts';
import type { WorkloadView } from '#api/workload/workload.ts';
import { fail, ok } from '#base/result.ts';
import type { Stop } from '#base/scope.ts';
import { apiFailure } from '#control/console-server/failures.ts';
import type {
  ConnectionSource,
  ConsoleConnections,
  ConsoleDrills,
  ConsoleSupervisor,
  LocalInstances,
} from '#control/console-server/ports.ts';
import { operatorHandlers } from '#drills/service/operator-handlers.ts';
import { emptyChange, emptyEntry, emptyMember, emptyReport, emptyView } from './idle-ensemble.ts';

/** A single-member ensemble whose state the test controls. */
export class FakeSupervisor implements ConsoleSupervisor {
  readonly operations: string[] = [];
  readonly #changeListeners = new Set<() => void>();
  readonly #eventListeners = new Set<(event: EnsembleEvent) => void>();
  #events: EnsembleEvent[] = [];
  #view: EnsembleView = emptyView;
  #log: LogEntryView[] = [];
  eventsMax = 10_000;

  view(): EnsembleView {
    return this.#view;
  }

  change(view: Partial<EnsembleView>): void {
    this.#view = { ...this.#view, ...view };
    for (const listener of this.#changeListeners) listener();
  }

  emitEvents(count: number, text = ''): void {
    for (let emitted = 0; emitted < count; emitted += 1) {
      const sequence = (this.#events.at(-1)?.sequence ?? 0) + 1;
      const event = {
        sequence,
        atMs: sequence,
        level: 'info',
        kind: 'healed',
        member: null,
        facts: { text },
      } as const;
      this.#events.push(event);
      this.#events = this.#events.slice(-this.eventsMax);
      for (const listener of this.#eventListeners) listener(event);
    }
  }

  /** Replaces member 1's log with one entry per element of `terms`. */
  setLog(terms: readonly number[], commit: number): void {
    this.#log = terms.map((term, index) => ({ ...emptyEntry, index: index + 1, term }));
    const report = { ...emptyReport, last: terms.length, commit, applied: commit, term: terms.at(-1) ?? 0 };
    this.change({ members: [{ ...emptyMember, report }] });
  }

  onChange(listener: () => void): Stop {
    this.#changeListeners.add(listener);
    return () => this.#changeListeners.delete(listener);
  }

  events(after: number): readonly EnsembleEvent[] {
    return this.#events.filter(({ sequence }) => sequence > after);
  }

  onEvent(listener: (event: EnsembleEvent) => void): Stop {
    this.#eventListeners.add(listener);
    return () => this.#eventListeners.delete(listener);
  }

  get listeners(): number {
    return this.#changeListeners.size + this.#eventListeners.size;
  }

  async operate(member: number, operation: string) {
    if (member !== 1) return fail(apiFailure('unknownMember', `There is no member ${member}.`));
    this.operations.push(`${operation} ${member}`);
    return ok(null);
  }

  readonly changes = {
    plan: () => ok<ChangePlan>({ kind: 'replace', member: 1, steps: [], refusals: [] }),
    startSoon: async (request: ChangeRequest) => {
      this.operations.push(`${request.kind} ${request.kind === 'add' ? 'one' : request.member}`);
      return ok<EnsembleChange>(emptyChange);
    },
    resume: () => fail(apiFailure('refused', 'No membership change is pending.')),
    abort: () => fail(apiFailure('refused', 'No membership change is pending.')),
  };

  readonly workload = {
    view: () => noWorkload,
    onChange: () => () => undefined,
  };

  planAction({ kind }: ActionRequest): ActionPlan {
    return { kind, members: [1], leader: 1, refusals: [] };
  }

  async runAction({ kind }: ActionRequest) {
    this.operations.push(kind);
    return ok({ kind: 'leads', member: 1, term: 1, tookMs: 1 } as const);
  }

  async readLog({ member, from, count }: { member: number; from: number | null; count: number }) {
    const { commit, applied } = this.#view.members[0]?.report ?? emptyReport;
    const start = from ?? Math.max(1, this.#log.length - count + 1);
    const entries = this.#log.slice(Math.max(0, start - 1), Math.max(0, start - 1) + count);
    return ok({ member, first: 1, last: this.#log.length, commit, applied, entries });
  }
}

export const noLocalInstances: LocalInstances = { list: async () => ok([]) };

export const noConnections: ConsoleConnections = {
  list: async () => ok([]),
  health: async () => ok([]),
  lastBackup: noConnection,
  testHosts: noConnection,
  save: noConnection,
  remove: noConnection,
  passphrases: noConnection,
  test: noConnection,
  open: noConnection,
  close: noConnection,
};

export const noConnectionSource: ConnectionSource = {
  forConsole: () => noConnections,
  close: async () => undefined,
};

async function noConnection() {
  return fail(apiFailure('refused', 'The stub has no connections.'));
}

export const noDrills: ConsoleDrills = {
  list: async () => ok([]),
  show: noDrill,
  installZooKeeper: noDrill,
  start: noDrill,
  read: () => null,
  onChange: () => () => undefined,
  operator: operatorHandlers(() => undefined),
  history: async () => ok([]),
  report: noDrill,
  document: noDrill,
  recordings: { show: noDrill, read: noDrill, failures: async () => [], treeOf: () => null },
  files: { list: noDrill, source: noDrill, check: noDrill, save: noDrill, remove: noDrill },
  campaigns: { list: noDrill, begin: noDrill, remove: noDrill },
  sharing: { import: noDrill, players: noDrill, deletePlayer: noDrill },
  test: noDrill,
  authoring: { draft: noDrill, save: noDrill },
  close: async () => undefined,
};

async function noDrill() {
  return fail(apiFailure('refused', 'The stub has no drills.'));
}

const noWorkload: WorkloadView = {
  state: 'off',
  problem: null,
  request: null,
  seconds: [],
  totals: { acknowledged: 0, unknown: 0, refused: 0, failed: 0, reads: 0 },
  servers: null,
  historyFile: null,
};
