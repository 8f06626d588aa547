/**
 * Brings trees back into the ensemble: the whole at one moment, or a part by ordinary writes. What would overwrite
 * or delete something has to be confirmed by the id of its plan, and a backup is taken before.
 */
import type {
  BackupView,
  ExistingRule,
  ImportRequest,
  RestoreOutcome,
  RestorePlan,
  RestoreRequest,
} from '../../api/backups.ts';
import type { ApiError } from '../../api/errors.ts';
import type { CopyRequest } from '../../api/tree-work.ts';
import type { PermittedCut } from '../../api/workload.ts';
import { fail, ok, type Result } from '../../base/result.ts';
import { ownerCredential } from '../../supervisor/owner-key.ts';
import type { NewEvent } from '../../supervisor/timeline.ts';
import type { JobOptions } from '../jobs/offline-work.ts';
import type { ChangeEnvironment } from '../membership/environment.ts';
import type { JobSource } from './jobs.ts';
import { nobodyTakesIt, notConfirmed, stoppedHalfway, withWayBack } from './refusals.ts';
import { riseAbove } from './rising-term.ts';
import type { Sources } from './sources.ts';
import { confirmsWhole } from './whole-plan.ts';

type Outcome<Value> = Promise<Result<Value, ApiError>>;

/** Nobody knows whether the tree was replaced. */
const mayHaveHappened = new Set<string>(['outcomeUnknown', 'deadline']);

/** A znode that changed since the plan was made: with nothing at stake it is planned anew. */
const attemptsMax = 5;

export interface RestorerOptions extends ChangeEnvironment {
  readonly sources: Sources;
  /** Takes a backup of the way back: of the present, or of the tree as it was after this transaction. */
  readonly takeBefore: (upTo: string | null) => Outcome<BackupView>;
  readonly event: (event: NewEvent) => void;
  /** The ensemble went back to an earlier transaction. */
  readonly forgot: (cut: PermittedCut) => void;
}

/** With the last transaction that a whole tree knows. */
type Plan = RestorePlan & { readonly zxid?: string };

/** The backup that was taken before anything was touched; null: nothing that is there goes. */
type Before = BackupView | null;

/** `part` null: the whole tree. */
interface Wish {
  readonly source: JobSource;
  readonly part: Part | null;
}

/** For who looks on, and may call it off. */
export type Watched = Pick<JobOptions, 'progress' | 'signal'>;

interface Part {
  readonly from: string | null;
  readonly to: string | null;
  readonly existing: ExistingRule;
}

export class Restorer {
  readonly #options: RestorerOptions;

  constructor(options: RestorerOptions) {
    this.#options = options;
  }

  async plan(request: RestoreRequest): Outcome<RestorePlan> {
    const wish = await this.#wishOf(request);
    return wish.ok ? this.#plan(wish.value) : wish;
  }

  async restore(request: RestoreRequest): Outcome<RestoreOutcome> {
    const wish = await this.#wishOf(request);
    return wish.ok ? this.#carryOut(wish.value, request) : wish;
  }

  planImport(request: ImportRequest): Outcome<RestorePlan> {
    return this.#plan(bundleOf(request));
  }

  import(request: ImportRequest, watched: Watched = {}): Outcome<RestoreOutcome> {
    return this.#carryOut(bundleOf(request), request, watched);
  }

  /** What copying a part of the tree to another place in it would do. */
  async planCopy(request: CopyRequest): Outcome<RestorePlan> {
    return this.#plan({ source: await this.#options.sources.now(), part: request });
  }

  async copy(
    request: CopyRequest & Pick<RestoreRequest, 'confirm'>,
    watched: Watched,
  ): Outcome<RestoreOutcome> {
    const { from, to, existing } = request;
    const source = await this.#options.sources.now();
    return this.#carryOut({ source, part: { from, to, existing } }, request, watched);
  }

  async #wishOf({ path, existing, ...source }: RestoreRequest): Outcome<Wish> {
    const found = await this.#options.sources.of(source);
    if (!found.ok) return found;
    const isWhole = path === '/' && existing === 'replace';
    return ok({ source: found.value, part: isWhole ? null : { from: path, to: path, existing } });
  }

  async #plan({ source, part }: Wish): Outcome<Plan> {
    const { sources } = this.#options;
    const isPresent = source.kind === 'own' && source.upTo === null;
    const live = isPresent ? source : await sources.now();
    if (part === null) return sources.run('planReplacement', { source, live });
    return sources.run('mergeTree', { source, live, ...part, write: null });
  }

  async #carryOut(
    wish: Wish,
    { confirm }: Pick<RestoreRequest, 'confirm'>,
    watched: Watched = {},
  ): Outcome<RestoreOutcome> {
    const { part } = wish;
    // Most parts come back to where nothing is: that takes one look, and no confirmation.
    if (part !== null && confirm === null)
      return this.#merge({ ...wish, part }, { confirm, before: null, watched });
    const planned = await this.#plan(wish);
    if (!planned.ok) return planned;
    const plan = planned.value;
    const isSeen = part === null ? confirmsWhole(confirm ?? '', plan.id) : plan.id === confirm;
    if (plan.destroys && !isSeen) return fail(notConfirmed(plan, confirm));
    const taken = plan.destroys ? await this.#options.takeBefore(null) : null;
    if (taken?.ok === false) return taken;
    const before = taken?.value ?? null;
    const done = await (part === null
      ? this.#replace(wish, { plan, before })
      : this.#merge({ ...wish, part }, { confirm, before, watched }));
    return done.ok ? done : fail(withWayBack(done.error, before));
  }

  async #replace(
    { source }: Wish,
    { plan, before }: { readonly plan: Plan; readonly before: Before },
  ): Outcome<RestoreOutcome> {
    const { sources, view } = this.#options;
    const fromMs = Date.now();
    const risen = await riseAbove(this.#options, Number(plan.zxid ?? 0));
    if (!risen.ok) return risen;
    const serving = servingMembers(view());
    if (serving.length === 0) return fail(nobodyTakesIt());
    const ports = serving.flatMap(({ report }) => report?.adminPort ?? []);
    const replaced = await sources.run('replaceTree', { source, ports, credential: this.#credential });
    if (replaced.ok || mayHaveHappened.has(replaced.error.code))
      this.#options.forgot({ zxid: plan.zxid ?? '0', fromMs, toMs: Date.now() });
    if (!replaced.ok) return replaced;
    const { zxid } = replaced.value;
    // Clients went on until the tree was in place, and a backup takes a while: the last moment is in the log.
    const last = await this.#options.takeBefore(String(Number(zxid) - 1));
    return ok(this.#told('/', { ...plan, zxid, ...wayBack(last.ok ? last.value : before) }));
  }

  async #merge(
    { source, part }: Wish & { readonly part: Part },
    {
      confirm,
      before,
      watched,
    }: { readonly confirm: string | null; readonly before: Before; readonly watched: Watched },
  ): Outcome<RestoreOutcome> {
    const { sources, view } = this.#options;
    let written = 0;
    for (let attempt = 1; ; attempt += 1) {
      const servers = servingMembers(view())
        .map(({ clientPort }) => `127.0.0.1:${clientPort}`)
        .join(',');
      if (servers === '') return this.#stopped(nobodyTakesIt(), written);
      const write = { credential: this.#credential, servers, confirm };
      const input = { source, live: await sources.now(), ...part, write };
      const earlier = written;
      const merged = await sources.run('mergeTree', input, {
        progress: (progress) => {
          written = earlier + progress.done;
          watched.progress?.(progress);
        },
        signal: watched.signal,
      });
      if (merged.ok) {
        const { written: isDone, path, ...plan } = merged.value;
        if (!isDone) return this.#stopped(notConfirmed(plan, confirm), written);
        return ok(this.#told(path, { ...plan, zxid: null, ...wayBack(before) }));
      }
      const isLate = merged.error.facts['reason'] === 'changedMeanwhile';
      if (!isLate || attempt === attemptsMax) return this.#stopped(merged.error, written);
    }
  }

  /** What was written stays, and whoever looks at the tree later must find out why. */
  #stopped(error: ApiError, written: number): Result<never, ApiError> {
    if (written === 0) return fail(error);
    const facts = { written, reason: error.what };
    this.#options.event({ kind: 'restoreStopped', level: 'error', member: null, facts });
    return fail(stoppedHalfway(error, written));
  }

  #told(path: string, outcome: RestoreOutcome): RestoreOutcome {
    const { added, changed, removed } = outcome.difference;
    const facts = { path, added, changed, removed, before: outcome.before };
    this.#options.event({ kind: 'treeRestored', level: 'warn', member: null, facts });
    return outcome;
  }

  get #credential(): string {
    return ownerCredential(this.#options.ensembleStore.record.secret);
  }
}

function bundleOf({ file, path, existing }: ImportRequest): Wish {
  return { source: { kind: 'file', file }, part: { from: null, to: path, existing } };
}

function wayBack(before: Before): Pick<RestoreOutcome, 'before' | 'beforeZxid'> {
  return { before: before?.name ?? null, beforeZxid: before?.zxid ?? null };
}

/** Only who runs holds its port, and may be shown the owner's key. The leader first: it is nearest to the log. */
function servingMembers({ leader, members }: ReturnType<ChangeEnvironment['view']>) {
  return members
    .filter(({ process, report }) => process.kind === 'up' && report?.serving === true)
    .toSorted((one, other) => Number(other.id === leader) - Number(one.id === leader));
}
