/** Tracks the progress and results of background tree operations. */
import type { ApiError } from '../../api/errors.ts';
import { hitsListedMax, type SearchHit, type WorkOutcome, type WorkView } from '../../api/tree-work.ts';
import { znodesMessages } from '../../base/i18n/messages/znodes.en.ts';
import { fail, ok, type Result } from '../../base/result.ts';
import type { JobProgress } from '../jobs/jobs.ts';

/** Finished tasks remain readable until this limit evicts them. */
const worksKeptMax = 32;
/** The console polls a search several times per second. Without polls, it is considered abandoned. */
const unreadMs = 15_000;
const lookPeriodMs = 2_000;

export interface Reporter {
  readonly signal: AbortSignal;
  step(step: WorkView['step']): void;
  progress(progress: Pick<JobProgress, 'done' | 'total'>): void;
  found(count: number, hits: readonly SearchHit[]): void;
}

interface Work {
  view: Omit<WorkView, 'hits'>;
  readonly hits: SearchHit[];
  readonly abort: AbortController;
  readonly isIdle: boolean;
  readAtMs: number;
}

export class Works {
  /** In creation order. */
  readonly #works = new Map<number, Work>();
  #next = 1;
  #timer: NodeJS.Timeout | null = null;

  begin(
    run: (reporter: Reporter) => Promise<Result<WorkOutcome, ApiError>>,
    { endsUnread = false }: { readonly endsUnread?: boolean } = {},
  ): { readonly id: number } {
    const id = this.#next;
    this.#next += 1;
    const work = newWork(id, endsUnread);
    this.#works.set(id, work);
    this.#forgetOldest();
    this.#timer ??= setInterval(() => this.#endUnread(), lookPeriodMs);
    void run(reporterOf(work)).then(
      (outcome) => finish(work, outcome),
      (defect: unknown) => finish(work, fail(defectIn(defect))),
    );
    return { id };
  }

  read({ id, after }: { readonly id: number; readonly after: number }): Result<WorkView, ApiError> {
    const work = this.#works.get(id);
    if (work === undefined) return fail(noSuchWork(id));
    work.readAtMs = performance.now();
    return ok({ ...work.view, hits: work.hits.slice(after) });
  }

  stop(id: number): Result<null, ApiError> {
    const work = this.#works.get(id);
    if (work === undefined) return fail(noSuchWork(id));
    work.abort.abort();
    return ok(null);
  }

  close(): void {
    if (this.#timer !== null) clearInterval(this.#timer);
    for (const { abort } of this.#works.values()) abort.abort();
  }

  #endUnread(): void {
    const running = [...this.#works.values()].filter(({ view }) => view.state === 'running');
    for (const { isIdle, readAtMs, abort } of running)
      if (isIdle && performance.now() - readAtMs > unreadMs) abort.abort();
    if (running.length > 0 || this.#timer === null) return;
    clearInterval(this.#timer);
    this.#timer = null;
  }

  #forgetOldest(): void {
    for (const [id, { view }] of this.#works) {
      if (this.#works.size <= worksKeptMax) return;
      if (view.state !== 'running') this.#works.delete(id);
    }
  }
}

function newWork(id: number, isIdle: boolean): Work {
  const counts = { done: 0, total: 0, found: 0 };
  return {
    view: {
      id,
      state: 'running',
      step: 'reading',
      startedAtMs: Date.now(),
      endedAtMs: null,
      ...counts,
      outcome: null,
      error: null,
    },
    hits: [],
    abort: new AbortController(),
    isIdle,
    readAtMs: performance.now(),
  };
}

function reporterOf(work: Work): Reporter {
  const change = (changed: Partial<Work['view']>): void => {
    work.view = { ...work.view, ...changed };
  };
  return {
    signal: work.abort.signal,
    step: (step) => change({ step, done: 0, total: 0 }),
    progress: ({ done, total }) => change({ done, total }),
    found: (found, hits) => {
      work.hits.push(...hits.slice(0, hitsListedMax - work.hits.length));
      change({ found });
    },
  };
}

function finish(work: Work, outcome: Result<WorkOutcome, ApiError>): void {
  const isStopped = work.abort.signal.aborted;
  work.view = {
    ...work.view,
    state: isStopped ? 'stopped' : outcome.ok ? 'done' : 'failed',
    endedAtMs: Date.now(),
    outcome: outcome.ok ? outcome.value : null,
    error: outcome.ok ? null : outcome.error,
  };
}

function noSuchWork(id: number): ApiError {
  return {
    code: 'refused',
    what: znodesMessages.unknownTask({ id }),
    meaning: znodesMessages.unknownTaskDetail,
    todo: znodesMessages.unknownTaskAdvice,
    facts: { id, reason: 'noSuchWork' },
  };
}

function defectIn(defect: unknown): ApiError {
  return {
    code: 'internal',
    what: znodesMessages.taskFailed({ error: String(defect) }),
    meaning: znodesMessages.taskFailedDetail,
    todo: znodesMessages.taskFailedAdvice,
    facts: {},
  };
}
