/** Checks linearizability: each operation must appear to take effect atomically between its call and return. */
import { unreachable } from '../../base/assert.ts';
import type { DisplayText } from '../../base/i18n/message.ts';
import { checkMessages } from '../../base/i18n/messages/check.en.ts';
import { fail, ok, type Result } from '../../base/result.ts';
import type { HistoryEvent, HistoryProblem, Value } from '../history.ts';
import { type Operation, pairOperations } from '../history-operations.ts';
import type { Model, ModelName } from '../models/model.ts';
import { modelsByName } from '../models/named.ts';
import { describeFailure, type Failure } from './failure.ts';
import { isProvedBy, type PlaceOf } from './known-order.ts';
import { type Problem, problemOf } from './problem.ts';
import { type Finding, type SearchBounds, search } from './search.ts';
import { zone } from './zones.ts';

export const budgetMsDefault = 60_000;

export interface JudgeOptions {
  readonly model: ModelName;
  readonly monotonicMs: () => number;
  readonly budgetMs?: number;
  /** Start of the time budget. Defaults to the start of the search. */
  readonly startedMs?: number;
  /** Initial value of every object. Defaults to null. */
  readonly initial?: Value;
  /** Maximum number of configurations kept at once, which limits memory use. */
  readonly widthMax?: number;
  /** The write order reported by the system under test. If it is valid, no search is needed. */
  readonly placeOf?: PlaceOf;
}

export type Verdict = 'ok' | 'illegal' | 'unknown';

export interface Judgement {
  readonly verdict: Verdict;
  readonly summary: DisplayText;
  readonly model: ModelName;
  readonly operations: number;
  /** Included in `operations`. */
  readonly unknownOutcomes: number;
  /** Operations that definitely did not take effect. Not included in `operations`. */
  readonly failed: number;
  readonly keys: number;
  /** The key is null in a single-object history. */
  readonly illegalKeys: readonly (string | null)[];
  readonly undecidedKeys: readonly (string | null)[];
  readonly failure: Failure | null;
  readonly tookMs: number;
  /** Number of configurations visited. */
  readonly cost: number;
}

/** `events` must be in real-time order. Returns an error only if the history is malformed. */
export function judgeHistory(
  events: readonly HistoryEvent[],
  options: JudgeOptions,
): Result<Judgement, HistoryProblem> {
  const paired = pairOperations(events);
  if (!paired.ok) return paired;
  const model = modelsByName[options.model];
  const parted = partByKey(paired.value.operations, model);
  if (!parted.ok) return parted;
  return ok(judgeKeys(parted.value, paired.value.failed, model, options));
}

type Parts = ReadonlyMap<string | null, readonly Operation[]>;

/** A history is linearizable if and only if each object's subhistory is (Herlihy and Wing, 1990, theorem 1). */
function partByKey(operations: readonly Operation[], model: Model): Result<Parts, HistoryProblem> {
  const parts = new Map<string | null, Operation[]>();
  for (const operation of operations) {
    const accepted = model.accepts(operation);
    if (!accepted.ok) return fail({ place: operation.place, message: `${accepted.error}.` });
    if (!accepted.value) continue;
    const part = parts.get(operation.key);
    if (part === undefined) parts.set(operation.key, [operation]);
    else part.push(operation);
  }
  return ok(parts);
}

function judgeKeys(parts: Parts, failed: number, model: Model, options: JudgeOptions): Judgement {
  const startedMs = options.startedMs ?? options.monotonicMs();
  const elapsedMs = (): number => options.monotonicMs() - startedMs;
  const budgetMs = options.budgetMs ?? budgetMsDefault;
  const bounds = {
    isOver: () => elapsedMs() > budgetMs,
    ...(options.widthMax === undefined ? {} : { widthMax: options.widthMax }),
  };
  const illegal: (string | null)[] = [];
  const undecided: (string | null)[] = [];
  const reasons = new Set<string>();
  let failure: Failure | null = null;
  let cost = 0;
  for (const [key, operations] of parts) {
    const problem = problemOf(operations, model.compile(operations, options.initial ?? null));
    const { placeOf } = options;
    const finding =
      placeOf !== undefined && isProvedBy(problem, { operations, placeOf })
        ? linearizable
        : decide(problem, bounds);
    cost += finding.cost;
    if (finding.kind === 'undecided') {
      undecided.push(key);
      reasons.add(finding.reason);
    } else if (finding.kind === 'stuck') {
      illegal.push(key);
      failure ??= describeFailure({ key, operations, problem, finding, isOver: bounds.isOver });
    }
  }
  const all = [...parts.values()].flat();
  const verdict = illegal.length > 0 ? 'illegal' : undecided.length > 0 ? 'unknown' : 'ok';
  return {
    verdict,
    summary:
      failure?.summary ?? summaryOf(verdict, reasons, { operations: all.length, keys: parts.size, budgetMs }),
    model: model.name,
    operations: all.length,
    unknownOutcomes: all.filter(({ outcome }) => outcome === 'unknown').length,
    failed,
    keys: parts.size,
    illegalKeys: illegal,
    undecidedKeys: undecided,
    failure,
    tookMs: elapsedMs(),
    cost,
  };
}

const linearizable: Finding = { kind: 'linearizable', cost: 0 };

/** Uses the O(n log n) zone test where it applies, and the search otherwise. */
function decide(problem: Problem, bounds: SearchBounds): Finding {
  const zoning = zone(problem);
  switch (zoning.kind) {
    case 'linearizable':
      return linearizable;
    case 'contradiction':
      return { kind: 'stuck', event: zoning.event, before: [], furthest: null, quiet: [], cost: 0 };
    case 'inapplicable':
      return search(problem, bounds);
    default:
      return unreachable(zoning);
  }
}

function summaryOf(
  verdict: Verdict,
  reasons: ReadonlySet<string>,
  facts: { readonly operations: number; readonly keys: number; readonly budgetMs: number },
): DisplayText {
  const objects = checkMessages.objectCount({ count: facts.keys });
  if (verdict === 'ok') return checkMessages.linearizable({ count: facts.operations, objects });
  const operations = checkMessages.operationCount({ count: facts.operations });
  return reasons.has('time') ? checkMessages.timeLimit({ operations, objects, seconds: facts.budgetMs / 1_000 }) : checkMessages.memoryLimit({ operations, objects });
}
