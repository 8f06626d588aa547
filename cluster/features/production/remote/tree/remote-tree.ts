/** The commands for subtrees of a remote ensemble. */

import { randomBytes } from 'node:crypto';
import { rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type { Outcome } from '#api/errors.ts';
import type { ExportOutcome, ExportRequest, ImportRequest, RestorePlan } from '#api/recovery/backups.ts';
import type {
  SearchRequest,
  TreeOperationOutcome,
  TreeOperationRequest,
  WrittenOutcome,
} from '#api/tree/tree-operations.ts';
import type { TreeReadRequest } from '#api/tree/tree-remote-commands.ts';
import { fail, ok } from '#base/result.ts';
import type { Handlers } from '#control/console-server/handlers.ts';
import type { Rehearsals, Znodes } from '#control/console-server/ports.ts';
import { unsupportedForRemote } from '#features/production/connections/failures.ts';
import { withIncompleteWarnings } from '#features/shared/tree-files/incomplete-tree.ts';
import { TransferFiles } from '#features/shared/tree-files/transfer-files.ts';
import { valueAt } from '#features/shared/tree-files/worker/source-path.ts';
import { ApplicationFinder } from '#features/shared/znodes/applications/application-finder.ts';
import { sessionSource } from '#features/shared/znodes/applications/metadata-reader.ts';
import { transferHandlers } from '#features/shared/znodes/handlers.ts';
import { patternError } from '#features/shared/znodes/matcher.ts';
import { deleteSubtrees, scanSubtrees } from '#features/shared/znodes/subtree/delete-subtrees.ts';
import { cancelled } from '#features/shared/znodes/subtree/errors.ts';
import { loadFile } from '#features/shared/znodes/subtree/load-subtree.ts';
import { placeFile } from '#features/shared/znodes/subtree/place-file.ts';
import { searchTree } from '#features/shared/znodes/subtree/search.ts';
import { planAcls, setAcls } from '#features/shared/znodes/subtree/set-acls.ts';
import { planTransfer, runTransfer, type Transfer } from '#features/shared/znodes/subtree/transfer.ts';
import type { TreeAccess } from '#features/shared/znodes/subtree/tree-access.ts';
import { measureUsage } from '#features/shared/znodes/subtree/usage.ts';
import { type Reporter, TreeTasks } from '#features/shared/znodes/tree-tasks.ts';
import { withUndoFolder } from '#features/shared/znodes/undo/earlier-writes.ts';
import type { UndoFolder } from '#features/shared/znodes/undo/files/undo-folder.ts';
import type { UndoTarget } from '#features/shared/znodes/undo/list-files.ts';
import { undoTransfer } from '#features/shared/znodes/undo/plan-undo.ts';
import { singleWriteHandlers } from '#features/shared/znodes/undo/single-writes.ts';
import { requestedLimit } from '#features/shared/znodes/usage-limit.ts';
import { remoteMessages } from '#i18n/messages/remote.en.ts';
import { remoteTreeMessages as messages } from '#i18n/messages/remote-tree.en.ts';
import { withZooKeeperAdvice } from './advice.ts';
import { clientTarget } from './client-target.ts';
import { exportTree } from './export-tree.ts';
import { fetchTree } from './fetch-tree.ts';
import { ImportLogin, type OpenSession } from './import-login.ts';
import { padLog } from './pad-log.ts';
import { undoFileHandlers } from './undo-commands.ts';

export interface RemoteTreeOptions {
  readonly instancesFolder: string;
  readonly rehearsals?: Rehearsals | undefined;
  readonly openSession: OpenSession;
}

type Operation<Value> = (reporter: Reporter) => Outcome<Value>;

export class RemoteTree {
  readonly #options: RemoteTreeOptions;
  readonly #access: TreeAccess;
  readonly #target: UndoTarget;
  readonly #login: ImportLogin;
  readonly #applications: ApplicationFinder;
  readonly #tasks = new TreeTasks();
  readonly #folder: string;
  readonly #files: TransferFiles;
  readonly #running = new Set<Promise<unknown>>();
  readonly #closing = new AbortController();
  #preview = new AbortController();

  constructor(access: TreeAccess & { readonly undoFolder: UndoFolder }, options: RemoteTreeOptions) {
    this.#options = options;
    this.#access = access;
    this.#target = withUndoFolder(clientTarget(access), access.undoFolder);
    const folder = join(dirname(options.instancesFolder), 'import-logins');
    this.#login = new ImportLogin(access, { folder, open: options.openSession });
    this.#applications = new ApplicationFinder(
      sessionSource(async (path, operation) => {
        const { signal } = this.#closing;
        await access.limiter.acquire(1, signal);
        return signal.aborted ? fail(cancelled()) : access.request(path, operation);
      }),
    );
    this.#folder = join(dirname(options.instancesFolder), 'transfers', randomBytes(6).toString('hex'));
    this.#files = new TransferFiles(this.#folder);
  }

  get handlers() {
    const access = this.#access;
    const target = this.#target;
    return {
      ...transferHandlers(this.#files),
      ...undoFileHandlers(target),
      'undo.plan': (request) =>
        this.#runPreview((reporter) =>
          this.#merge(async (merging) => {
            const transfer = await undoTransfer(merging, request, reporter);
            return transfer.ok ? planTransfer(merging, transfer.value, reporter) : transfer;
          }),
        ),
      'tree.applications': ({ path }) => this.#applications.find(path),
      'tree.search': async (query) => this.#search(query),
      'tree.scan': ({ paths }) => this.#runPreview((reporter) => scanSubtrees(target, paths, reporter)),
      'tree.plan': (request) =>
        this.#runPreview((reporter) =>
          withFile(request, access.chroot, async (transfer, withWarnings) => {
            const plan = await this.#merge((merging) => planTransfer(merging, transfer, reporter));
            return plan.ok ? ok(withWarnings(plan.value)) : plan;
          }),
        ),
      'tree.fileValue': async ({ file, path }) => {
        const loaded = await loadFile(file);
        return loaded.ok ? ok(valueAt(loaded.value, path)) : loaded;
      },
      'tree.planCopy': (request) =>
        this.#runPreview((reporter) => this.#merge((merging) => planTransfer(merging, request, reporter))),
      'tree.export': (request) => this.#export(request),
      'tree.pack': async ({ name, ...request }) => {
        const opened = await this.#files.open(name);
        if (!opened.ok) return opened;
        const exported = await this.#export({ ...request, ...opened.value });
        return exported.ok ? ok({ ...exported.value, ...opened.value }) : exported;
      },
      'tree.import': async (request) => {
        const written = await this.#run((reporter) => this.#import(request, reporter));
        if (!written.ok) return written;
        const { plan, undo } = written.value;
        return ok({ ...plan, zxid: null, before: null, beforeZxid: null, undo });
      },
      'tree.begin': async (request) =>
        request.kind === 'delete' && request.withBackup
          ? fail(unsupportedForRemote(remoteMessages.noBackups))
          : this.#start((reporter) => this.#write(request, reporter)),
      'tree.setAcls': async (change) => this.#start((reporter) => setAcls(target, change, reporter)),
      'tree.read': async (request) =>
        this.#start((reporter) => this.#read(request, reporter), {
          requiresPolling: request.kind === 'usage',
        }),
      'tree.progress': async (input) => this.#tasks.read(input),
      'tree.giveUp': async ({ id }) => this.#tasks.stop(id),
      'tree.padLog': ({ count }) => this.#run(({ signal }) => padLog(access, count, signal)),
      'tree.limitRate': async ({ perSecond }) => {
        if (perSecond !== null) access.limiter.perSecond = perSecond;
        return ok({ perSecond: access.limiter.perSecond });
      },
    } satisfies Handlers;
  }

  /** Returns the handlers that save an undo file before `znodes` writes one znode. */
  singleWriteHandlers(znodes: Znodes) {
    return singleWriteHandlers(this.#target, znodes);
  }

  /** Cancels all operations and waits for their cleanup, which needs the session. */
  async close(): Promise<void> {
    this.#tasks.close();
    this.#closing.abort();
    this.#preview.abort();
    await Promise.allSettled(this.#running);
    await rm(this.#folder, { recursive: true, force: true });
  }

  #search(query: SearchRequest) {
    if (query.from.backup !== null) return fail(unsupportedForRemote(remoteMessages.noBackups));
    const invalid = patternError(query);
    if (invalid !== null) return fail(invalid);
    return this.#start((reporter) => searchTree(this.#target, query, reporter), {
      requiresPolling: true,
    });
  }

  async #export({ from, ...request }: ExportRequest): Outcome<ExportOutcome> {
    if (from.backup !== null || from.upTo !== null)
      return fail(unsupportedForRemote(remoteMessages.noBackups));
    return this.#run((reporter) => exportTree(this.#access, request, reporter));
  }

  async #write(request: TreeOperationRequest, reporter: Reporter): Outcome<TreeOperationOutcome> {
    if (request.kind === 'import') return this.#import(request, reporter);
    if (request.kind === 'copy') return this.#merge((target) => runTransfer(target, request, reporter));
    if (request.kind === 'undo')
      return this.#merge(async (target) => {
        const transfer = await undoTransfer(target, { ...request, id: request.file }, reporter);
        return transfer.ok ? runTransfer(target, { ...request, ...transfer.value }, reporter) : transfer;
      });
    const deleted = await deleteSubtrees(this.#target, request, reporter);
    return deleted.ok ? ok({ kind: 'delete', backup: null, ...deleted.value }) : deleted;
  }

  #import(request: ImportRequest, reporter: Reporter): Outcome<WrittenOutcome> {
    const { confirm, undo, subtree } = request;
    return withFile(request, this.#access.chroot, async (transfer, withWarnings) => {
      const written = await this.#merge((target) =>
        runTransfer(target, { ...transfer, confirm, undo, subtree, compare: false }, reporter),
      );
      return written.ok ? ok({ ...written.value, plan: withWarnings(written.value.plan) }) : written;
    });
  }

  /** Runs an import, a copy, a move or an undo, or the preview of one. */
  #merge<Value>(operation: (target: UndoTarget) => Outcome<Value>): Outcome<Value> {
    return this.#login.run((access) =>
      operation(withUndoFolder(clientTarget(access), this.#target.undoFolder)),
    );
  }

  async #read(request: TreeReadRequest, reporter: Reporter): Outcome<TreeOperationOutcome> {
    const { instancesFolder, rehearsals } = this.#options;
    switch (request.kind) {
      case 'export': {
        const exported = await exportTree(this.#access, request, reporter);
        return exported.ok ? ok({ kind: 'export', ...exported.value }) : exported;
      }
      case 'fetch':
        return fetchTree(instancesFolder, request, reporter);
      case 'planAcl': {
        const planned = await planAcls(this.#target, request, reporter);
        return planned.ok ? ok(planned.value.outcome) : planned;
      }
      case 'usage': {
        const { from, limitBytes } = request;
        if (from.backup !== null || from.upTo !== null)
          return fail(unsupportedForRemote(remoteMessages.noBackups));
        const measured = await measureUsage(
          this.#target,
          { ...request, limit: requestedLimit(limitBytes) },
          reporter,
        );
        return measured.ok ? ok({ kind: 'usage', ...measured.value }) : measured;
      }
      case 'rehearse': {
        if (rehearsals === undefined) return fail(unsupportedForRemote(messages.noRehearsals));
        const { path, engine, keepAcls, openAcls } = request;
        const exportTo = (file: string) =>
          exportTree(this.#access, { path, file, rehearsal: { keepAcls, openAcls } }, reporter);
        return rehearsals.start({ connection: this.#access.name, engine, keepAcls, exportTo }, reporter);
      }
    }
  }

  #start(operation: Operation<TreeOperationOutcome>, options: { readonly requiresPolling?: boolean } = {}) {
    return ok(this.#tasks.start((reporter) => this.#track(operation(reporter)), options));
  }

  /** A dialog requests a preview after every edit, so a new one cancels the previous one. */
  #runPreview<Value>(operation: Operation<Value>): Outcome<Value> {
    this.#preview.abort();
    this.#preview = new AbortController();
    return this.#run(operation, this.#preview.signal);
  }

  /** Runs an operation whose progress is not polled. */
  #run<Value>(operation: Operation<Value>, signal = this.#closing.signal): Outcome<Value> {
    const ignore = (): void => undefined;
    return this.#track(operation({ signal, step: ignore, progress: ignore, found: ignore }));
  }

  async #track<Value>(running: Outcome<Value>): Outcome<Value> {
    this.#running.add(running);
    const outcome = await running.finally(() => this.#running.delete(running));
    return outcome.ok ? outcome : fail(withZooKeeperAdvice(outcome.error));
  }
}

/** Runs a preview or an import of a file, whose result also warns if the file lacks writes. */
async function withFile<Value>(
  request: ImportRequest,
  chroot: string,
  operation: (transfer: Transfer, withWarnings: (plan: RestorePlan) => RestorePlan) => Outcome<Value>,
): Outcome<Value> {
  const { file, existing, newAcl, keepVersions, recreate, compare } = request;
  const loaded = await loadFile(file);
  if (!loaded.ok) return loaded;
  const placed = placeFile(loaded.value, chroot, request);
  if (!placed.ok) return placed;
  return operation({ ...placed.value, existing, newAcl, keepVersions, recreate, compare }, (plan) => ({
    ...plan,
    difference: withIncompleteWarnings(plan.difference, [loaded.value]),
  }));
}
