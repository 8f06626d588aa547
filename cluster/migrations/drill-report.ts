/** The formats of a run's report and summary. A migration never changes a score, which keeps its formula. */
import { bilingual, inChinese } from '#i18n/chinese.ts';
import { reportMessages } from '#i18n/messages/report.en.ts';
import { migrateLanes } from './account.ts';
import { changeItems, changeMapping, isMapping, type Mapping, withDefaults } from './mapping.ts';
import type { StoredKind } from './migrate.ts';
import { withPresentNames } from './stored-names.ts';
import { withPresentVerdict } from './workload.ts';

const mappingOf = (value: unknown): Mapping => (isMapping(value) ? value : {});
const itemsOf = (value: unknown): readonly Mapping[] => (Array.isArray(value) ? value.map(mappingOf) : []);

/** In formula 1, the penalties are the difference between the parts and the total. */
function impliedPenalties({ parts, total, cappedBy, unsafePoints }: Mapping): readonly Mapping[] {
  if (cappedBy === null && unsafePoints === 0) return [];
  const sum = itemsOf(parts).reduce((subtotal, { points }) => subtotal + Number(points), 0);
  const { en = cappedBy, zh = cappedBy } = mappingOf(cappedBy);
  const capped = (reason: unknown) => reportMessages.capped({ reason: String(reason) });
  const why =
    cappedBy === null
      ? bilingual(reportMessages.actedUnsafely)
      : { en: String(capped(en)), zh: inChinese(capped(zh)) };
  const points = Math.round(Number(total) - sum);
  return [{ part: 'penalties', points, of: 0, reasons: [{ points, of: 0, why }] }];
}

function migrateScore(score: Mapping): Mapping {
  const { formula = 1, parts } = score;
  const all = formula === 1 && Array.isArray(parts) ? [...parts, ...impliedPenalties(score)] : parts;
  return {
    ...score,
    formula,
    parts: changeItems(all, (part) => ({
      ...part,
      reasons: changeItems(part['reasons'], ({ kind = part['part'], ...reason }) => ({
        ...reason,
        kind: kind === 'missingCopy' ? 'copyFirst' : kind,
      })),
    })),
  };
}

/** Formula 1 measured the times from the first impact on the clients, and ignored the alert. */
function firstSymptomMs({ moments, score }: Mapping): number {
  const { breachedMs, alarmedMs } = mappingOf(moments);
  const { formula = 1 } = mappingOf(score);
  const times = [breachedMs, formula === 1 ? null : alarmedMs].filter((it) => typeof it === 'number');
  return times.length === 0 ? 0 : Math.min(...times);
}

/** The lane of the writes, from the service's probe in each second. Those times exclude the periods of system sleep. */
function lanesOfProbes({ seconds, sleeps }: Mapping): Mapping {
  const toWallTime = (runMs: number) =>
    itemsOf(sleeps).reduce(
      (ms, { fromMs, toMs }) => (ms > Number(fromMs) ? ms + Number(toMs) - Number(fromMs) : ms),
      runMs,
    );
  const writes = itemsOf(seconds).map(({ atMs, probe }, index, all) => ({
    fromMs: toWallTime(Number(atMs)),
    toMs: toWallTime(Number(all[index + 1]?.['atMs'] ?? Number(atMs) + 1_000)),
    state: probe === 'good' ? 'acknowledged' : 'stopped',
  }));
  const range = { fromMs: writes[0]?.fromMs ?? 0, toMs: writes.at(-1)?.toMs ?? 0 };
  return { ...range, recorded: range, writes, members: [], clients: [], marks: [], isCoarse: false };
}

const laterFields = { engine: 'raft', unassisted: false, surprise: false };
const laterLists = {
  evidence: [],
  hints: [],
  mistakes: [],
  checks: [],
  commands: [],
  skippedPrecautions: [],
};
/** Formula 5 compared the tree in every run, and restarted no member. */
const laterEndState = { isTreeCompared: true, hasRestarted: false, needlessChanges: [], differences: [] };

const migrateReport = (report: Mapping): Mapping => ({
  ...laterFields,
  ...laterLists,
  ...report,
  drill: withDefaults(report['drill'], { reference: [] }),
  firstSymptomMs: firstSymptomMs(report),
  score: changeMapping(report['score'], migrateScore),
  verdict: withPresentVerdict(report['verdict']),
  endState: withDefaults(report['endState'], laterEndState),
  lanes: migrateLanes(report['lanes'] ?? lanesOfProbes(report), report['engine'] ?? 'raft'),
});

export const drillReportKind: StoredKind = {
  firstFormat: 2,
  migrations: [(report) => changeMapping(withPresentNames(report), migrateReport)],
};

/** A summary of formula 3 does not show a skipped precaution, which cost 25 points. Null has it computed from the report. */
function migrateSummary(summary: Mapping): Mapping | null {
  const { formula, result, total } = summary;
  if (formula === 3 && result === 'passed' && Number(total) <= 75) return null;
  return { engine: 'raft', unassisted: false, formula: 1, isUnsafe: false, ...summary };
}

export const runSummaryKind: StoredKind = {
  migrations: [(summary) => changeMapping(summary, migrateSummary)],
};
