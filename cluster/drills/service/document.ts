/** Renders a stored report as HTML or Markdown. Reports of other versions are served as they were written. */

import { readFileSync } from 'node:fs';
import type { CommandInput, CommandOutput } from '#api/commands.ts';
import { type DrillReport, headlineOf } from '#api/drills/drill-report.ts';
import type { ApiError } from '#api/errors.ts';
import { messageBytesMax } from '#api/protocol.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { renderComparedReport } from '#drills/report/html-report.ts';
import { renderMarkdownReport } from '#drills/report/markdown-report.ts';
import { repeatRequest } from '#drills/run/repeat.ts';
import { drillsErrors, drillsMessages } from '#i18n/messages/drills.en.ts';
import type { DrillHistory } from './history.ts';
import { refused } from './refused.ts';

type RunParameters = NonNullable<CommandOutput<'drill.document'>['order']>;

export function renderStoredReport(
  { run, beside, format, language }: CommandInput<'drill.document'>,
  history: DrillHistory,
): Result<CommandOutput<'drill.document'>, ApiError> {
  const report = history.report(run);
  const other = beside === null ? null : history.report(beside);
  const stored = history.fileOf(run, `report.${language === 'en' ? '' : 'zh.'}${format}`);
  if (report === null && stored === null)
    return fail(refused(drillsMessages.unknownReport({ run }), drillsMessages.reportRetention));
  const text =
    report === null
      ? readFileSync(stored ?? '', 'utf8')
      : format === 'html'
        ? renderComparedReport(report, { earlier: history.runs(), language, other })
        : renderMarkdownReport(report, history.runs(), language);
  // Leave headroom for JSON escaping.
  return Buffer.byteLength(text) > messageBytesMax * 0.8
    ? fail(drillsErrors.reportTooLarge({ folder: history.folderOf(run) }, {}))
    : ok({
        text,
        hasCommands: Boolean(report?.commands.length),
        hasFailed: report !== null && ['failed', 'recoveredUnsafely'].includes(headlineOf(report)),
        order: report === null ? null : runParameters(report),
      });
}

function runParameters(report: DrillReport): RunParameters {
  const { drill, seed, operator, autopilot, unassisted } = report;
  const surprise = report.surprise ? { surpriseSeed: repeatRequest(report).seed } : {};
  return { drill: drill.id, engine: report.engine, seed, operator, autopilot, unassisted, ...surprise };
}
