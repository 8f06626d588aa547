/**
 * Restores the full tree atomically, or a subtree using client writes. A destructive restore must be
 * confirmed with its plan ID and is preceded by a backup.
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

/** Error codes after which the tree may or may not have been replaced. */
const mayHaveHappened = new Set<string>(['outcomeUnknown', 'deadline']);

/** A merge is planned again if a znode changes concurrently. */
const attemptsMax = 5;

export interface RestorerOptions extends ChangeEnvironment {
  readonly sources: Sources;
  /** Takes a safety backup of the current tree, or of the tree as of `upTo`. */
  readonly takeBefore: (upTo: string | null) => Outcome<BackupView>;
  readonly event: (event: NewEvent) => void;
  /** Reports that a restore rolled the ensemble back. */
  readonly forgot: (cut: PermittedCut) => void;
}

/** Full restores include the source's last zxid. */
type Plan = RestorePlan & { readonly zxid?: string };

type Before = BackupView | null;

/** `part` is null for a full restore. */
interface Wish {
  readonly source: JobSource;
  readonly part: Part | null;
}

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
    // Most subtree restores overwrite nothing, so one job can both plan and write.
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
    // Clients kept writing after the first safety backup, so save the state just before the restore too.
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

  /** Partial writes are not rolled back, so the timeline must record them. */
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

/**
 * Returns the leader first. Send credentials only to these members: another process may own a stopped
 * member's port.
 */
function servingMembers({ leader, members }: ReturnType<ChangeEnvironment['view']>) {
  return members
    .filter(({ process, report }) => process.kind === 'up' && report?.serving === true)
    .toSorted((one, other) => Number(other.id === leader) - Number(one.id === leader));
}
