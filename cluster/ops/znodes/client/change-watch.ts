/**
 * Watches a znode or subtree and reports changes with their old and new values. Watch events carry no data,
 * so rapid writes are coalesced. A rescan finds changes made while the client was disconnected.
 */

import type { ApiError } from '../../../api/errors.ts';
import {
  type ChangesScope,
  type ChangesWatch,
  type SeenChange,
  type SeenValue,
  seenChangesMax,
  seenValueBytesMax,
  watchedZnodesMax,
} from '../../../api/znode-changes.ts';
import type { Result } from '../../../base/result.ts';
import type { Stop } from '../../../base/scope.ts';
import type { WatchNotice } from '../../../client/watches.ts';
import { createPace } from '../../../server/pace.ts';
import type { WatchListener } from '../../../server/ports.ts';
import type { Ask } from './ask-znodes.ts';
import { encodeBytes } from './znode-convert.ts';

/** Changed znodes are read in periodic batches. Events beyond `pendingMax` are only counted. */
const lookPeriodMs = 100;
const readsMax = 32;
const pendingMax = 1_000;
const retryPauseMs = 1_000;

export class ChangeWatch {
  readonly #scope: ChangesScope;
  readonly #ask: Ask;
  readonly #listener: WatchListener<ChangesWatch>;
  readonly #sinceMs = Date.now();
  readonly #known = new Map<string, SeenValue>();
  readonly #pending = new Set<string>();
  readonly #pace = createPace(lookPeriodMs, () => void this.#look());
  #kept: SeenChange[] = [];
  #fresh: SeenChange[] = [];
  #sequence = 0;
  #missed = 0;
  #complete = false;
  /** Set after the initial scan, which establishes the baseline and reports no changes. */
  #begun = false;
  #everything = true;
  #looking = false;
  #stopped = false;
  #retry: NodeJS.Timeout | null = null;

  constructor(
    scope: ChangesScope,
    { ask, listener }: { readonly ask: Ask; readonly listener: WatchListener<ChangesWatch> },
  ) {
    this.#scope = scope;
    this.#ask = ask;
    this.#listener = listener;
    this.#pace.request();
  }

  /** Call after a reconnect or a lost watch. */
  lookAgain(): void {
    this.#everything = true;
    this.#pace.request();
  }

  /** All retained changes. */
  get whole(): ChangesWatch {
    return this.#told(this.#kept);
  }

  get isBegun(): boolean {
    return this.#begun;
  }

  readonly stop: Stop = () => {
    this.#stopped = true;
    this.#pace.stop();
    if (this.#retry !== null) clearTimeout(this.#retry);
    const { path, below } = this.#scope;
    const watcherKind = below ? 'persistentRecursive' : 'persistent';
    void this.#ask(path, (client) => client.removeWatches({ path, watcherKind }));
  };

  readonly #noticed = (notice: WatchNotice): void => {
    if (this.#stopped || notice.kind === 'nodeChildrenChanged') return;
    if (notice.kind === 'watchLost') return this.lookAgain();
    if (this.#pending.size >= pendingMax && !this.#pending.has(notice.path)) this.#missed += 1;
    else this.#pending.add(notice.path);
    this.#pace.request();
  };

  async #look(): Promise<void> {
    if (this.#looking || this.#stopped) return;
    this.#looking = true;
    const problem = this.#everything ? await this.#lookAtEverything() : await this.#lookAtPending();
    this.#looking = false;
    if (this.#stopped) return;
    if (problem !== null) {
      this.#everything = true;
      this.#listener({ ok: false, error: problem });
      this.#retry = setTimeout(this.#pace.request, retryPauseMs);
      return;
    }
    this.#listener({ ok: true, value: this.#told(this.#fresh) });
    this.#fresh = [];
    if (this.#pending.size > 0 || this.#everything) this.#pace.request();
  }

  async #lookAtEverything(): Promise<ApiError | null> {
    this.#everything = false;
    const { path, below } = this.#scope;
    const mode = below ? 'persistentRecursive' : 'persistent';
    const watched = await this.#ask(path, (client) =>
      client.addWatch({ path, mode, watcher: this.#noticed }),
    );
    if (!watched.ok) return watched.error;
    const seen = new Set<string>();
    const left = [path];
    while (left.length > 0 && seen.size < watchedZnodesMax) {
      const batch = left.splice(0, Math.min(readsMax, watchedZnodesMax - seen.size));
      for (const one of batch) seen.add(one);
      const answers = await Promise.all(batch.map((one) => this.#visit(one)));
      for (const answer of answers) {
        if (!answer.ok) return answer.error;
        for (const child of answer.value) left.push(child);
      }
    }
    this.#complete = left.length === 0;
    for (const path of [...this.#known.keys()]) {
      const problem = seen.has(path) ? null : await this.#read(path, true);
      if (problem !== null) return problem;
    }
    this.#begun = true;
    return null;
  }

  /** Reads a znode and, for a recursive watch, returns the paths of its children. */
  async #visit(path: string): Promise<Result<readonly string[], ApiError>> {
    const problem = await this.#read(path, this.#begun);
    if (problem !== null) return { ok: false, error: problem };
    if (!this.#scope.below || !this.#known.has(path)) return { ok: true, value: [] };
    const listed = await this.#ask(path, (client) => client.getChildren(path));
    if (!listed.ok) return mayBePassedOver(listed.error) ? { ok: true, value: [] } : listed;
    return { ok: true, value: listed.value.map((name) => `${path === '/' ? '' : path}/${name}`) };
  }

  async #lookAtPending(): Promise<ApiError | null> {
    const batch = [...this.#pending].slice(0, readsMax);
    for (const path of batch) this.#pending.delete(path);
    const problems = await Promise.all(batch.map((path) => this.#read(path, false)));
    return problems.find((problem) => problem !== null) ?? null;
  }

  async #read(path: string, late: boolean): Promise<ApiError | null> {
    const answer = await this.#ask(path, (client) => client.getData(path));
    if (!answer.ok && !mayBePassedOver(answer.error)) return answer.error;
    if (!answer.ok && answer.error.code === 'noAuth') return null;
    const after = answer.ok ? seen(answer.value) : null;
    const before = this.#known.get(path) ?? null;
    if (after === null) this.#known.delete(path);
    else if (before !== null || this.#known.size < watchedZnodesMax) this.#known.set(path, after);
    if (!this.#begun || before?.mzxid === after?.mzxid) return null;
    const isNew = before === null && after !== null && after.mzxid === after.czxid;
    this.#note({ path, atMs: Date.now(), before, after, isNew, late });
    return null;
  }

  #note(change: Omit<SeenChange, 'sequence'>): void {
    this.#sequence += 1;
    const numbered = { sequence: this.#sequence, ...change };
    this.#fresh.push(numbered);
    this.#kept = [...this.#kept, numbered].slice(-seenChangesMax);
  }

  #told(changes: readonly SeenChange[]): ChangesWatch {
    return {
      ...this.#scope,
      sinceMs: this.#sinceMs,
      known: this.#known.size,
      complete: this.#complete,
      missed: this.#missed,
      changes: withinBound(changes),
    };
  }
}

/** A deleted or inaccessible znode does not abort the scan. */
function mayBePassedOver({ code }: ApiError): boolean {
  return code === 'noNode' || code === 'noAuth';
}

function seen({
  stat,
  data,
}: {
  readonly stat: { readonly version: number; readonly mzxid: number; readonly czxid: number };
  readonly data: Uint8Array;
}): SeenValue {
  return {
    version: stat.version,
    mzxid: String(stat.mzxid),
    czxid: String(stat.czxid),
    sizeBytes: data.length,
    data: data.length > seenValueBytesMax ? null : encodeBytes(data),
  };
}

/** Limit on base64 data per message. Older changes are sent without their values. */
const toldCharactersMax = 1024 * 1024;

function withinBound(changes: readonly SeenChange[]): SeenChange[] {
  let left = toldCharactersMax;
  return changes
    .toReversed()
    .map((change) => {
      left -= (change.before?.data?.base64.length ?? 0) + (change.after?.data?.base64.length ?? 0);
      if (left > 0) return change;
      return { ...change, before: withoutData(change.before), after: withoutData(change.after) };
    })
    .reverse();
}

function withoutData(value: SeenValue | null): SeenValue | null {
  return value === null ? null : { ...value, data: null };
}
