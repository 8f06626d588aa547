/** The console backend for copies of data directories: their comparison, and their znodes and logs for reading. */
import { homedir } from 'node:os';
import { dirname, isAbsolute, join } from 'node:path';
import type { CommandInput } from '#api/commands.ts';
import type { Outcome } from '#api/errors.ts';
import type { CopiesSelection } from '#api/outage/data-copies.ts';
import type { TreeSource } from '#api/recovery/backups.ts';
import { logTailEntriesMax, type View, type ViewSnapshot } from '#api/views.ts';
import { fail, ok } from '#base/result.ts';
import type { Backend } from '#control/console-server/backend.ts';
import { dispatchCommand, type Handlers } from '#control/console-server/handlers.ts';
import type { Feed, FeedSink } from '#control/console-server/subscription.ts';
import { catchFileErrors } from '#control/jobs/unusable-file.ts';
import { type Comparison, compareCopies, latestState } from '#features/shared/copies/compare-copies.ts';
import { exportBranches } from '#features/shared/copies/export-branch.ts';
import { checkOutput, confirmedPlan } from '#features/shared/copies/write-recovered.ts';
import { ServerFileReader } from '#features/shared/inspect/server-file-reader.ts';
import { checkOutputFile } from '#features/shared/tree-files/output-file.ts';
import { TransferFiles } from '#features/shared/tree-files/transfer-files.ts';
import { fromPastTree } from '#features/shared/tree-files/worker/load-tree.ts';
import { transferHandlers } from '#features/shared/znodes/handlers.ts';
import { TreeTasks } from '#features/shared/znodes/tree-tasks.ts';
import { requestedLimit } from '#features/shared/znodes/usage-limit.ts';
import { measureLoadedTree } from '#features/shared/znodes/worker/file-usage.ts';
import { historyHandlers } from '#features/shared/znodes/worker/history-handlers.ts';
import { searchLoadedTree } from '#features/shared/znodes/worker/tree-handlers.ts';
import { copiesErrors } from '#i18n/messages/copies.en.ts';
import { supervisorErrors } from '#i18n/messages/supervisor.en.ts';
import { copiesHistory } from './copies-history.ts';
import { writeForInstallation } from './manual-installation.ts';
import { type OpenState, stateOf, withWarnings } from './open-state.ts';
import { stateHandlers } from './state-handlers.ts';

interface BackendOptions {
  readonly paths: readonly string[];
  readonly temporaryFolder: string;
  /** Commands that do not concern the copies. */
  readonly handlers: Handlers;
}

function select(comparison: Comparison, selection: CopiesSelection) {
  const state = stateOf(comparison);
  const history = copiesHistory(comparison);
  return { ...state, selection, history, handlers: { ...stateHandlers(state), ...historyHandlers(history) } };
}

export class CopiesBackend implements Backend {
  readonly purpose = 'copies';
  readonly #options: BackendOptions;
  readonly #tasks = new TreeTasks();
  readonly #files: TransferFiles;
  readonly #logs = new ServerFileReader((id) => this.#locate(id));
  readonly #feeds = new Set<() => void>();
  #state: ReturnType<typeof select>;

  constructor(comparison: Comparison, options: BackendOptions) {
    this.#options = options;
    this.#files = new TransferFiles(join(options.temporaryFolder, 'transfers'));
    this.#state = select(comparison, latestState);
  }

  /** Every open page has a feed. */
  get isInUse(): boolean {
    return this.#feeds.size > 0;
  }

  execute(command: Parameters<Backend['execute']>[0]): Outcome<unknown> {
    return catchFileErrors(() => dispatchCommand(this.#handlers(), command, copiesErrors.readOnly));
  }

  openFeed(view: View, sink: FeedSink): Feed {
    const resync = (): void =>
      void this.#snapshot(view).then((content) =>
        content.ok ? sink.snapshot(content.value) : sink.error(content.error),
      );
    this.#feeds.add(resync);
    resync();
    return { resync, stop: () => this.#feeds.delete(resync) };
  }

  #handlers(): Handlers {
    const state = this.#state;
    const tasks = this.#tasks;
    return {
      ...this.#options.handlers,
      ...state.handlers,
      ...transferHandlers(this.#files),
      'copies.select': async (selection) => {
        this.#state = select(await compareCopies(state.comparison.scan, selection), selection);
        for (const resync of this.#feeds) resync();
        return ok(null);
      },
      'copies.save': (input) => this.#save(input),
      'log.read': (input) => this.#logs.readLog(input),
      'log.search': (input) => this.#logs.searchLog(input),
      'log.find': (input) => this.#logs.findInLog(input),
      'tree.export': async (request) => {
        const checked = await checkOutputFile(request, this.#options.paths);
        return checked.ok ? this.#export(request) : checked;
      },
      'tree.pack': async ({ name, ...request }) => {
        const opened = await this.#files.open(name);
        if (!opened.ok) return opened;
        const exported = await this.#export({ ...request, ...opened.value });
        return exported.ok ? ok({ ...exported.value, ...opened.value }) : exported;
      },
      'tree.search': async (query) =>
        ok(
          tasks.start((reporter) =>
            this.#at(query.from, ({ loaded }) => searchLoadedTree(loaded, query, reporter)),
          ),
        ),
      'tree.read': async (request) => {
        if (request.kind !== 'usage') return fail(copiesErrors.readOnly());
        const measurement = { ...request, limit: requestedLimit(request.limitBytes) };
        return ok(
          tasks.start((reporter) =>
            this.#at(request.from, async (at) => {
              const measured = await measureLoadedTree(at.loaded, measurement, reporter);
              return measured.ok ? ok({ kind: 'usage', ...withWarnings(measured.value, at) }) : measured;
            }),
          ),
        );
      },
      'tree.progress': async (input) => tasks.read(input),
      'tree.giveUp': async ({ id }) => tasks.stop(id),
    };
  }

  /** Reads the selected state, or an earlier moment of its history. */
  #at<Value>({ upTo }: TreeSource, read: (state: OpenState) => Outcome<Value>): Outcome<Value> {
    const state = this.#state;
    if (upTo === null) return read(state);
    return catchFileErrors(() =>
      state.history.withTrees([Number(upTo)], (past) =>
        read({ ...state, loaded: fromPastTree(past), warnings: [] }),
      ),
    );
  }

  #export(request: CommandInput<'tree.export'>) {
    return this.#at(request.from, (state) => stateHandlers(state)['tree.export'](request));
  }

  async #save({ folder, plan: id }: CommandInput<'copies.save'>) {
    if (!isAbsolute(folder)) return fail(copiesErrors.relativePath({ path: folder }));
    checkOutput(folder, this.#options.paths);
    // Writing may close the sessions of the tree, which must not change what the console shows.
    const comparison = await compareCopies(this.#state.comparison.scan, this.#state.selection);
    const plan = confirmedPlan(comparison, id);
    const written = await writeForInstallation(comparison, plan, { out: folder });
    const hasBranches = plan.missing.some(({ reason }) => reason === 'otherHistory');
    const exported = hasBranches ? await exportBranches(comparison, join(folder, 'other-history.jsonl')) : [];
    return ok({ ...written, exported });
  }

  async #snapshot(view: View): Outcome<ViewSnapshot> {
    const { comparison, selection, handlers, loaded } = this.#state;
    switch (view.kind) {
      case 'copies':
        return ok({
          view: 'copies',
          copies: {
            ...comparison.view,
            selection,
            zxid: String(loaded.zxid),
            suggestedFolder: join(homedir(), `zookeeper-recovered-${loaded.zxid.toString(16)}`),
          },
        });
      case 'znode': {
        const read = await handlers['znode.get'](view);
        return ok({
          view: 'znode',
          znode: read.ok ? { kind: 'present', value: read.value } : { kind: 'absent', path: view.path },
        });
      }
      case 'children': {
        const read = await handlers['znode.stat'](view);
        const children = read.ok
          ? ({ kind: 'present', ...read.value, total: read.value.stat.numChildren } as const)
          : ({ kind: 'absent', path: view.path } as const);
        return ok({ view: 'children', children });
      }
      case 'log': {
        const pages = await Promise.all(
          view.members.map((member) => this.#logs.readLog({ member, from: null, count: logTailEntriesMax })),
        );
        return (
          pages.find((page) => !page.ok) ??
          ok({ view: 'log', pages: pages.flatMap((page) => (page.ok ? page.value : [])) })
        );
      }
      default:
        return fail(copiesErrors.readOnly());
    }
  }

  /** The Log screen numbers the copies from 1. By default, it searches the one that lacks the fewest transactions. */
  #locate(id: number | null) {
    const { scan, view } = this.#state.comparison;
    const losses = view.copies.map(({ lostTransactions, ranges }) =>
      ranges.length === 0 ? Number.MAX_VALUE : lostTransactions,
    );
    const member = id ?? losses.indexOf(Math.min(...losses)) + 1;
    const copy = scan.copies[member - 1];
    if (copy === undefined) return fail(supervisorErrors.unknownMember({ member }));
    const [data = '', logs = ''] = [copy.snapshots, copy.logs].map((files) => {
      const last = files.at(-1);
      return last === undefined ? this.#options.temporaryFolder : dirname(last.path);
    });
    return ok({ member, data, logs, applied: 0 });
  }
}
