/** Subtree operations: search, recursive delete, copy, move and import. */
import type { RestorePlan } from '../../api/backups.ts';
import type { ApiError } from '../../api/errors.ts';
import type {
  CopyRequest,
  Deletion,
  SearchRequest,
  SubtreeSurvey,
  TreeWork,
  WorkOutcome,
} from '../../api/tree-work.ts';
import { errorText } from '../../base/i18n/error.ts';
import type { DisplayText } from '../../base/i18n/message.ts';
import { fail, ok, type Result } from '../../base/result.ts';
import { ownerCredential } from '../../supervisor/owner-key.ts';
import type { NewEvent } from '../../supervisor/timeline.ts';
import { nobodyTakesIt } from '../backup/refusals.ts';
import type { Restorer } from '../backup/restorer.ts';
import type { Sources } from '../backup/sources.ts';
import type { ChangeEnvironment } from '../membership/environment.ts';
import { searchPart } from './jobs.ts';
import { intoItself, notAPattern } from './refusals.ts';
import { TravelFiles } from './travel-files.ts';
import { type Reporter, Works } from './works.ts';

type Outcome<Value> = Promise<Result<Value, ApiError>>;
type WorkOf<Kind extends TreeWork['kind']> = Extract<TreeWork, { readonly kind: Kind }>;

export interface TreeServiceOptions extends ChangeEnvironment {
  readonly sources: Sources;
  readonly restorer: Restorer;
  readonly backUp: () => Outcome<{ readonly name: string }>;
  readonly event: (event: NewEvent) => void;
}

export class TreeService {
  readonly files: TravelFiles;
  readonly works = new Works();
  readonly #options: TreeServiceOptions;

  constructor(options: TreeServiceOptions) {
    this.#options = options;
    this.files = new TravelFiles(options.ensembleStore.path);
  }

  async search({ from, ...query }: SearchRequest): Outcome<{ readonly id: number }> {
    const problem = query.syntax === 'pattern' ? problemOf(query.text) : null;
    if (problem !== null) return fail(notAPattern(query.text, problem));
    const source = await this.#options.sources.of(from);
    if (!source.ok) return source;
    const begun = this.works.begin(
      async (reporter) => {
        const input = { source: source.value, query };
        const searched = await this.#options.sources.run('searchTree', input, {
          signal: reporter.signal,
          progress: ({ part, ...progress }) => {
            reporter.step('looking');
            reporter.progress(progress);
            const told = searchPart.safeParse(part);
            if (told.success) reporter.found(told.data.found, told.data.hits);
          },
        });
        return searched.ok ? ok({ kind: 'search', zxid: searched.value.zxid }) : searched;
      },
      { endsUnread: true },
    );
    return ok(begun);
  }

  async survey(paths: readonly string[]): Outcome<SubtreeSurvey> {
    const { sources } = this.#options;
    return sources.run('surveyTree', { live: await sources.now(), paths: [...paths] });
  }

  async planCopy(request: CopyRequest): Outcome<RestorePlan> {
    return isWithin(request) ? fail(intoItself(request)) : this.#options.restorer.planCopy(request);
  }

  begin(work: TreeWork): Result<{ readonly id: number }, ApiError> {
    if (work.kind === 'copy' && isWithin(work)) return fail(intoItself(work));
    return ok(this.works.begin((reporter) => this.#carryOut(work, reporter)));
  }

  close(): void {
    this.works.close();
    this.files.close();
  }

  #carryOut(work: TreeWork, reporter: Reporter): Outcome<WorkOutcome> {
    switch (work.kind) {
      case 'delete':
        return this.#delete(work, reporter);
      case 'copy':
        return this.#copy(work, reporter);
      case 'import':
        return this.#import(work, reporter);
    }
  }

  async #delete({ paths, seen, withBackup }: WorkOf<'delete'>, reporter: Reporter): Outcome<WorkOutcome> {
    if (withBackup) reporter.step('backup');
    const taken = withBackup ? await this.#options.backUp() : null;
    if (taken?.ok === false) return taken;
    const backup = taken?.value.name ?? null;
    const done = await this.#deleteAll({ paths, seen, sparesEphemerals: false }, reporter);
    return done.ok ? ok({ kind: 'delete', ...done.value, backup }) : done;
  }

  async #copy(
    { from, to, existing, move, confirm }: WorkOf<'copy'>,
    reporter: Reporter,
  ): Outcome<WorkOutcome> {
    const { restorer } = this.#options;
    const request = { from, to, existing };
    // A move must not delete znodes written after this point, because the copy may lack those writes.
    const seen = move ? await this.survey([from]) : null;
    if (seen?.ok === false) return seen;
    reporter.step('writing');
    const copied = await restorer.copy({ ...request, confirm }, reporter);
    if (!copied.ok) return copied;
    reporter.step('comparing');
    const compared = await restorer.planCopy(request);
    if (!compared.ok) return compared;
    const { differing, isWhole } = judge(compared.value);
    const { before, zxid: _zxid, beforeZxid: _beforeZxid, ...plan } = copied.value;
    const outcome = { kind: 'written', plan, before, differing, source: null } as const;
    if (seen === null || !isWhole || reporter.signal.aborted) return ok(outcome);
    const { zxid } = seen.value;
    const source = await this.#deleteAll({ paths: [from], seen: zxid, sparesEphemerals: true }, reporter);
    return source.ok ? ok({ ...outcome, source: source.value }) : source;
  }

  async #import({ kind: _kind, ...request }: WorkOf<'import'>, reporter: Reporter): Outcome<WorkOutcome> {
    const { restorer } = this.#options;
    reporter.step('writing');
    const written = await restorer.import(request, reporter);
    if (!written.ok) return written;
    reporter.step('comparing');
    const compared = await restorer.planImport(request);
    if (!compared.ok) return compared;
    const { before, zxid: _zxid, beforeZxid: _beforeZxid, ...plan } = written.value;
    return ok({ kind: 'written', plan, before, differing: judge(compared.value).differing, source: null });
  }

  async #deleteAll(
    what: { readonly paths: readonly string[]; readonly seen: string; readonly sparesEphemerals: boolean },
    reporter: Reporter,
  ): Outcome<Deletion> {
    const { sources, ensembleStore, view, event } = this.#options;
    reporter.step('reading');
    const servers = view()
      .members.filter(({ process, report }) => process.kind === 'up' && report?.serving === true)
      .map(({ clientPort }) => `127.0.0.1:${clientPort}`)
      .join(',');
    if (servers === '') return fail(nobodyTakesIt());
    const credential = ownerCredential(ensembleStore.record.secret);
    const input = { ...what, paths: [...what.paths], live: await sources.now(), servers, credential };
    const done = await sources.run('deleteTrees', input, {
      signal: reporter.signal,
      progress: ({ part: _part, ...progress }) => {
        reporter.step('deleting');
        reporter.progress(progress);
      },
    });
    const [path = '/', ...more] = what.paths;
    const deleted = done.ok ? done.value.deleted : null;
    const facts = { path, more: more.length, deleted, left: done.ok ? done.value.left : null };
    if (deleted !== 0) event({ kind: 'treeDeleted', level: 'warn', member: null, facts });
    return done;
  }
}

/** Evaluates a plan computed after the merge, which should find no remaining differences. */
function judge({ difference }: RestorePlan): { readonly differing: number; readonly isWhole: boolean } {
  const differing = difference.added + difference.changed + difference.removed;
  return { differing, isWhole: differing === 0 && difference.kept === 0 };
}

function isWithin({ from, to }: Pick<CopyRequest, 'from' | 'to'>): boolean {
  return to === from || to.startsWith(from === '/' ? '/' : `${from}/`);
}

function problemOf(pattern: string): DisplayText | null {
  try {
    new RegExp(pattern);
    return null;
  } catch (failure) {
    return errorText(failure);
  }
}
