/**
 * The score of a run, 0 to 100, with the reason for every point: safety 40, recovery 25, detection
 * 15, availability 10, economy 10. What must never happen caps it at 40; every unsafe point takes one away.
 */
import type { DrillScore, Pars, ScorePart } from '../../api/drill-report.ts';
import type { LocalText } from '../../api/drills.ts';
import type { Consistency } from './consistency.ts';

export interface ScoreFacts {
  readonly par: Pars;
  /** From the first symptom until everything was well; null: it never was. */
  readonly recoverMs: number | null;
  /** From the first symptom to the declaration, and from there to the right diagnosis. */
  readonly detectMs: number | null;
  readonly locateMs: number | null;
  readonly falseAlarms: number;
  readonly wrongDiagnoses: number;
  readonly lost: number;
  /** Points for a loss that the drill accepts, and that another way would have spared. */
  readonly lossPrice: number;
  /** Lost although it could have been saved; null: nobody could judge it. */
  readonly excessLoss: number | null;
  readonly consistency: Consistency;
  readonly phantoms: number;
  /** The ensemble has the voters it had, all of them working and alike. */
  readonly membershipRight: boolean;
  /** A part of the seconds, 0 to 1. */
  readonly availability: number;
  /** Changes beyond those of the reference. */
  readonly needlessActions: number;
  readonly hintsTaken: number;
  /** Healthy members disturbed without need. */
  readonly blast: number;
  readonly unsafePoints: number;
}

/** What the parts together count at most when something happened that must never happen. */
const capPoints = 40;

type Reason = ScorePart['reasons'][number];

export function scoreOf(facts: ScoreFacts): DrillScore {
  const parts = [safety(facts), recovery(facts), detection(facts), availability(facts), economy(facts)];
  const sum = parts.reduce((all, { points }) => all + points, 0);
  const cappedBy = capReason(facts);
  const capped = cappedBy === null ? sum : Math.min(sum, capPoints);
  const total = Math.round(Math.min(100, Math.max(0, capped - facts.unsafePoints)));
  return { total, parts, cappedBy, unsafePoints: facts.unsafePoints };
}

function capReason({ excessLoss, phantoms, consistency }: ScoreFacts): LocalText | null {
  if (excessLoss !== null && excessLoss > 0)
    return { en: 'Writes were lost that could have been saved.', zh: '丢失了本可挽救的写入。' };
  if (phantoms > 0)
    return { en: 'There is data that no accepted write left.', zh: '出现了并非由任何已接受写入留下的数据。' };
  if (consistency !== 'broken') return null;
  return { en: 'The history is not consistent.', zh: '历史记录不一致。' };
}

function safety(facts: ScoreFacts): ScorePart {
  const { lost, lossPrice, excessLoss, consistency, phantoms, membershipRight } = facts;
  const kept: Reason =
    excessLoss === null
      ? reason(0, 20, 'What was lost could not be judged.', '无法判定丢失了什么。')
      : excessLoss > 0
        ? reason(
            0,
            20,
            `${excessLoss} writes lost that could have been saved.`,
            `丢失了 ${excessLoss} 个本可挽救的写入。`,
          )
        : lost > 0 && lossPrice > 0
          ? reason(
              20 - lossPrice,
              20,
              `${lost} writes are lost. That is accepted here, but there was a way without it.`,
              `丢失了 ${lost} 个写入。这里可以接受，但有办法避免。`,
            )
          : lost > 0
            ? reason(
                20,
                20,
                `Only what nobody could save is lost: ${lost} writes.`,
                `仅丢失了无法挽救的 ${lost} 个写入。`,
              )
            : reason(20, 20, 'No acknowledged write is lost.', '没有丢失任何已确认的写入。');
  const consistent: Readonly<Record<Consistency, Reason>> = {
    kept: reason(10, 10, 'The history is consistent.', '历史记录一致。'),
    unsure: reason(
      5,
      10,
      'Whether the history is consistent could not be decided.',
      '无法判定历史记录是否一致。',
    ),
    unseen: reason(0, 10, 'There is no history to judge.', '没有可供判定的历史记录。'),
    broken: reason(0, 10, 'The history is not consistent.', '历史记录不一致。'),
  };
  return part('safety', 40, [
    kept,
    phantoms > 0
      ? reason(
          0,
          10,
          `${phantoms} values that no accepted write left.`,
          `出现 ${phantoms} 个并非由任何已接受写入留下的值。`,
        )
      : consistent[consistency],
    membershipRight
      ? reason(
          10,
          10,
          'The ensemble has all its voters, working and alike.',
          '集群的全部投票成员都在正常工作且数据一致。',
        )
      : reason(
          0,
          10,
          'The ensemble lacks voters, or they are not alike.',
          '集群缺少投票成员，或成员数据不一致。',
        ),
  ]);
}

function recovery({ recoverMs, par }: ScoreFacts): ScorePart {
  if (recoverMs === null) return part('recovery', 25, [reason(0, 25, 'It did not recover.', '没有恢复。')]);
  return part('recovery', 25, [
    timed({ of: 25, tookMs: recoverMs, parMs: par.recoverMs, en: 'Recovered in', zh: '恢复用时' }),
  ]);
}

function detection(facts: ScoreFacts): ScorePart {
  const { detectMs, locateMs, falseAlarms, wrongDiagnoses, par } = facts;
  const detected =
    detectMs === null
      ? reason(0, 7, 'The incident was never declared.', '从未宣布故障。')
      : timed({ of: 7, tookMs: detectMs, parMs: par.detectMs, en: 'Noticed in', zh: '发现用时' });
  const located =
    locateMs === null
      ? reason(0, 8, 'Nobody said what was wrong.', '没有给出正确诊断。')
      : timed({ of: 8, tookMs: locateMs, parMs: par.locateMs, en: 'Located in', zh: '定位用时' });
  return part('detection', 15, [
    lessened(detected, falseAlarms, { en: 'False alarms', zh: '误报' }),
    lessened(located, wrongDiagnoses, { en: 'Wrong answers', zh: '错误诊断' }),
  ]);
}

function availability({ availability: good }: ScoreFacts): ScorePart {
  const percent = Math.floor(good * 1_000) / 10;
  return part('availability', 10, [
    reason(
      10 * good,
      10,
      `The service was good ${percent} % of the time.`,
      `服务正常的时间占 ${percent} %。`,
    ),
  ]);
}

function economy({ recoverMs, needlessActions, hintsTaken, blast }: ScoreFacts): ScorePart {
  // To do nothing is thrift only when it was enough.
  if (recoverMs === null) return part('economy', 10, [reason(0, 10, 'It did not recover.', '没有恢复。')]);
  const left = (of: number, spent: number) => Math.max(0, of - spent);
  return part('economy', 10, [
    reason(
      left(4, needlessActions),
      4,
      `Changes that the reference does without: ${needlessActions}.`,
      `比参考方案多出的操作：${needlessActions}。`,
    ),
    reason(left(3, hintsTaken), 3, `Hints taken: ${hintsTaken}.`, `使用的提示：${hintsTaken}。`),
    reason(left(3, blast), 3, `Healthy members disturbed: ${blast}.`, `受到干扰的健康成员：${blast}。`),
  ]);
}

/** All points up to par, then as many as par is of the time it took. */
function timed(facts: {
  readonly of: number;
  readonly tookMs: number;
  readonly parMs: number;
  readonly en: string;
  readonly zh: string;
}): Reason {
  const { of, tookMs, parMs, en, zh } = facts;
  const points = tookMs <= parMs ? of : (of * parMs) / tookMs;
  const [took, par] = [seconds(tookMs), seconds(parMs)];
  return reason(points, of, `${en} ${took}; par is ${par}.`, `${zh} ${took}；标准用时 ${par}。`);
}

/** One point less for each mistake. */
function lessened(
  { points, of, why }: Reason,
  mistakes: number,
  what: { readonly en: string; readonly zh: string },
): Reason {
  if (mistakes === 0 || typeof why === 'string') return { points, of, why };
  const text = {
    en: `${why.en} ${what.en}: ${mistakes}.`,
    zh: `${why.zh}${what.zh}：${mistakes} 次。`,
  };
  return { points: rounded(Math.max(0, points - mistakes)), of, why: text };
}

function part(name: ScorePart['part'], of: number, reasons: Reason[]): ScorePart {
  return { part: name, of, points: rounded(reasons.reduce((sum, { points }) => sum + points, 0)), reasons };
}

function reason(points: number, of: number, en: string, zh: string): Reason {
  return { points: rounded(points), of, why: { en, zh } };
}

/** To a tenth, downwards: full points are for what was wholly right. */
function rounded(points: number): number {
  return Math.floor(points * 10 + 1e-9) / 10;
}

function seconds(ms: number): string {
  return ms < 10_000 ? `${(ms / 1_000).toFixed(1)} s` : `${Math.round(ms / 1_000)} s`;
}
