/**
 * Writes a planned merge. A znode is overwritten or deleted only if it has not changed since planning. The writes
 * can stop after any request, and the next merge of the same trees completes them.
 */

import { setImmediate as nextTurn } from 'node:timers/promises';
import type { ApiError, Outcome } from '#api/errors.ts';
import { isWithin, parentPath } from '#base/path.ts';
import { fail, ok } from '#base/result.ts';
import type { ClientPromise, ZkClient } from '#client/client.ts';
import type { MergeStep } from '#engine/store/merge/merge-trees.ts';
import { incrementWrites } from '#engine/store/merge/sequence-counters.ts';
import type { Acl, Stat } from '#engine/store/records.ts';
import type { TreeWrite } from '#engine/store/requests.ts';
import type { Reporter } from '#features/shared/znodes/tree-tasks.ts';
import { backupErrors } from '#i18n/messages/backup.en.ts';
import { remoteTreeMessages as messages } from '#i18n/messages/remote-tree.en.ts';
import { batchesOf, writesPerBatch } from './batches.ts';
import { afterWrites, withNote } from './errors.ts';
import type { MergePlan } from './plan-merge.ts';
import type { TreeTarget } from './target.ts';
import { allowsCompletion, interimAclOf, temporaryEntriesOf, withTemporaryEntries } from './temporary-acl.ts';
import { fitsPacket, multiBytes, packetBytes, transactionsOf } from './transactions.ts';
import type { UndoLog } from './undo-log.ts';
import { childrenDeleted } from './znode-facts.ts';

const aclsPerBatch = 128;
const conflicts: ReadonlySet<string> = new Set(['badVersion', 'nodeExists', 'noNode', 'notEmpty']);

type AclWrite = Extract<TreeWrite, { readonly kind: 'setAcl' }>;

/** Writes that take effect together. There are none for a znode whose data stays as it is. */
interface Transaction {
  readonly path: string;
  readonly writes: readonly TreeWrite[];
  /** The state in which the znode must still be. */
  readonly expected?: MergeStep['before'];
  /** Set before the writes, so that the old ACL does not expose them. */
  readonly interimAcl?: AclWrite | undefined;
  /** Set after all other writes, because the new ACL may deny them. */
  readonly acls?: readonly AclWrite[];
  /** Removes the znode's temporary ACL entry. */
  readonly finalAcl?: AclWrite | undefined;
  /** What the transaction counts as in the progress. */
  readonly counts?: 'znode' | 'increment' | undefined;
}

type LoggedMerge = MergePlan & { readonly log: UndoLog };

export function applyMerge(target: TreeTarget, merge: LoggedMerge, reporter: Reporter): Outcome<null> {
  return new MergeWriter(target, merge, reporter).run();
}

class MergeWriter {
  readonly #target: TreeTarget;
  readonly #merge: LoggedMerge;
  readonly #reporter: Reporter;
  /** Both in the order of the steps, which has parents first. */
  readonly #acls: (readonly AclWrite[])[] = [];
  readonly #finalAcls: AclWrite[] = [];
  /** The znodes that have, or may have, a temporary ACL entry. */
  readonly #temporary: Set<string>;
  /** An upper bound: it includes a batch whose outcome is unknown. */
  #written = 0;

  constructor(target: TreeTarget, merge: LoggedMerge, reporter: Reporter) {
    this.#target = target;
    this.#merge = merge;
    this.#reporter = reporter;
    this.#temporary = new Set(merge.unfinished);
  }

  async run(): Outcome<null> {
    const stopped = await this.#writeAll();
    // Without its temporary entry, an incomplete parent that denies the caller could never be completed.
    const removable = this.#finalAcls.filter(
      ({ path, acl }) =>
        stopped === null || !isWithin(stopped.path, path) || allowsCompletion(acl, this.#merge.identities),
    );
    const cleanupError = await this.#setAcls(removable.reverse(), new AbortController().signal);
    const failure =
      stopped?.error ??
      cleanupError ??
      (await this.#setAcls(this.#acls.toReversed().flat(), this.#reporter.signal));
    if (failure === null) return ok(null);
    const noted = afterWrites(failure, this.#written);
    const [path] = this.#temporary;
    if (path === undefined) return fail(noted);
    const { size: count } = this.#temporary;
    const facts = { ...noted.facts, temporaryAcls: count };
    return fail({ ...withNote(noted, messages.temporaryAcl({ count, path })), facts });
  }

  /** If it stops early, returns the reason and the first znode that may be incomplete. */
  async #writeAll(): Promise<{ readonly error: ApiError; readonly path: string } | null> {
    const { chroot } = this.#target;
    const { total } = this.#merge;
    let done = 0;
    for (const groups of batchesOf(this.#groups(), {
      count: this.#target.batchSize ?? writesPerBatch,
      countOf: (group) => Math.max(1, writesOf(group).length),
      bytesOf: (group) => multiBytes(writesOf(group), chroot),
    })) {
      const batch = groups.flat();
      done += batch.filter(({ counts }) => counts !== undefined).length;
      // Reported in advance, so that the count is an upper bound even if the process is killed.
      this.#reporter.progress({ done, total });
      const error = await this.#send(batch);
      if (error === null || error.code === 'outcomeUnknown') {
        const paths = batch.flatMap(({ counts, path }) => (counts === 'znode' ? [path] : []));
        this.#written += paths.length;
        this.#merge.log.sent(paths, { isConfirmed: error === null });
        for (const { path, finalAcl } of batch) if (finalAcl !== undefined) this.#temporary.add(path);
      }
      if (error !== null) return { error, path: batch[0]?.path ?? '/' };
      for (const { acls = [], finalAcl } of batch) {
        if (acls.length > 0) this.#acls.push(acls);
        if (finalAcl !== undefined) this.#finalAcls.push(finalAcl);
      }
    }
    return null;
  }

  /** A group is never divided among requests. */
  *#groups(): Generator<readonly Transaction[], void> {
    const { chroot } = this.#target;
    let group: readonly Transaction[] = [];
    for (const step of this.#merge.steps()) {
      for (const transaction of this.#transactionsOf(step)) {
        const joined = step.joinsPrevious ? [...group, transaction] : null;
        if (joined !== null && fitsPacket(writesOf(joined), chroot)) group = joined;
        else {
          if (group.length > 0) yield group;
          group = [transaction];
        }
      }
    }
    if (group.length > 0) yield group;
  }

  *#transactionsOf(planned: MergeStep): Generator<Transaction, void> {
    const { step, finalAcl } = this.#withTemporaryEntry(planned);
    const { path, before, advances = [] } = step;
    const [writes = [], ...more] = transactionsOf(step, this.#target.chroot);
    const isWritten = step.writes.length > 0;
    const counts = isWritten ? 'znode' : undefined;
    yield { path, writes, expected: isWritten ? before : undefined, ...aclWritesOf(step), finalAcl, counts };
    for (const later of more) yield { path, writes: later };
    for (const advance of advances) {
      const increment = { path, writes: incrementWrites(advance), counts: 'increment' } as const;
      for (let left = advance.count; left > 0; left -= 1) yield increment;
    }
  }

  #withTemporaryEntry(step: MergeStep): { readonly step: MergeStep; readonly finalAcl?: AclWrite } {
    const { path, after, writes } = step;
    const finalAclOf = (acl: readonly Acl[]) => ({ kind: 'setAcl', path, acl, version: 0 }) as const;
    if (after !== undefined && this.#merge.unfinished.has(path))
      return { step, finalAcl: finalAclOf(after.acl.acl) };
    const [write, ...later] = writes;
    const entries = this.#target.isOwner ? [] : temporaryEntriesOf(step);
    if (write?.kind !== 'create' || entries.length === 0) return { step };
    const acl = withTemporaryEntries(write.acl, entries);
    return { step: { ...step, writes: [{ ...write, acl }, ...later] }, finalAcl: finalAclOf(write.acl) };
  }

  async #send(batch: readonly Transaction[]): Promise<ApiError | null> {
    const { request, throttle } = this.#target;
    const { signal } = this.#reporter;
    const writes = writesOf(batch);
    const existing = batch.filter(({ expected }) => expected !== undefined);
    await (writes.length + existing.length === 0
      ? nextTurn()
      : throttle({ reads: existing.length, writes: writes.length }, signal));
    if (signal.aborted) return backupErrors.cancelled();
    const stopped = (await this.#findChange(existing)) ?? (await this.#setInterimAcls(batch));
    if (stopped !== null || writes.length === 0) return stopped;
    const unannounced = await this.#announce(batch);
    if (unannounced !== null) return unannounced;
    const sent = await request('/', (client) => sendWrites(client, writes));
    return sent.ok ? null : asConflict(sent.error);
  }

  /** Tells the undo file what a repetition needs if the response never arrives. */
  async #announce(batch: readonly Transaction[]): Promise<ApiError | null> {
    const { log } = this.#merge;
    const created = batch.filter(({ counts, expected }) => counts === 'znode' && expected === undefined);
    const [first, last] = [created[0], created.at(-1)];
    if (first === undefined || last === undefined || !log.isSaving) return null;
    const path = parentPath(first.path);
    const read = await this.#target.request(path, (client) => client.exists(path));
    if (!read.ok && read.error.code !== 'noAuth') return read.error;
    const stat = read.ok ? read.value : null;
    log.sending(
      last.path,
      stat ? { path, czxid: stat.czxid, childrenDeleted: childrenDeleted(stat) } : undefined,
    );
    return null;
  }

  async #setInterimAcls(batch: readonly Transaction[]): Promise<ApiError | null> {
    const errors = await Promise.all(
      batch
        .flatMap(({ interimAcl }) => interimAcl ?? [])
        .map(async (write) => {
          const set = await this.#target.request(write.path, (client) => client.setAcl(write));
          if (set.ok || set.error.code === 'outcomeUnknown') {
            this.#temporary.add(write.path);
            this.#merge.log.sent([write.path]);
          }
          return set.ok ? null : asConflict(set.error);
        }),
    );
    return errors.find((error) => error !== null) ?? null;
  }

  /** Conditional writes are not enough, because a recreated znode restarts at version 0. */
  async #findChange(existing: readonly Transaction[]): Promise<ApiError | null> {
    if (existing.length === 0) return null;
    const { request } = this.#target;
    const synced = await request('/', (client) => client.sync('/'));
    if (!synced.ok) return synced.error;
    const errors = await Promise.all(
      existing.map(async ({ path, expected, writes }) => {
        // A new ACL overwrites no value, and needs ADMIN but not READ permission.
        const isAclOnly = writes.length === 0;
        const stat = await request<Stat | null>(path, async (client) => {
          if (!isAclOnly) return client.exists(path);
          const header = await client.getAcl(path);
          return header.ok ? ok(header.value.stat) : header;
        });
        if (!stat.ok) return asConflict(stat.error);
        const field = isAclOnly ? 'czxid' : 'mzxid';
        const isSame =
          stat.value?.[field] === expected?.[field] && stat.value?.aversion === expected?.aversion;
        return isSame ? null : backupErrors.conflict({ path });
      }),
    );
    return errors.find((error) => error !== null) ?? null;
  }

  /** `writes` has children first, so that a new ACL never hides a znode that is still pending. */
  async #setAcls(writes: readonly AclWrite[], signal: AbortSignal): Promise<ApiError | null> {
    const { request, throttle, chroot } = this.#target;
    for (const batch of batchesOf(writes, {
      count: aclsPerBatch,
      bytesOf: (write) => packetBytes(write, chroot),
    })) {
      await throttle({ reads: 0, writes: batch.length }, signal);
      if (signal.aborted) return backupErrors.cancelled();
      const errors = await Promise.all(
        batch.map(async (write) => {
          const set = await request(write.path, (client) => client.setAcl(write));
          if (!set.ok && set.error.code !== 'noNode') return asConflict(set.error);
          this.#temporary.delete(write.path);
          return null;
        }),
      );
      const error = errors.find((candidate) => candidate !== null);
      if (error !== undefined) return error;
    }
    return null;
  }
}

const writesOf = (transactions: readonly Transaction[]) => transactions.flatMap(({ writes }) => writes);

/** An interim ACL takes the place of one of the writes that restore the ACL version. */
function aclWritesOf(step: MergeStep): Pick<Transaction, 'interimAcl' | 'acls'> {
  const acls = step.writes.filter((write) => write.kind === 'setAcl');
  const [[first, ...later], acl] = [acls, interimAclOf(step)];
  if (first === undefined || acl === null) return { acls };
  return {
    interimAcl: { ...first, acl },
    acls: later.length > 0 ? later : [{ ...first, version: first.version + 1 }],
  };
}

/** Sends a single write directly: the overhead of `multi` could push a large znode over the packet limit. */
function sendWrites(client: ZkClient, writes: readonly TreeWrite[]): ClientPromise<unknown> {
  const only = writes.length === 1 ? writes[0] : undefined;
  return only === undefined ? client.multi(writes) : client.writeLarge(only);
}

function asConflict(error: ApiError): ApiError {
  return conflicts.has(error.code) ? backupErrors.conflict({ path: error.facts['path'] ?? '/' }) : error;
}
