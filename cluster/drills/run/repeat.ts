/** Reproduces the incident of a finished run. A surprise stays a surprise for the person who repeats it. */
import type { DrillReport } from '#api/drills/drill-report.ts';
import { shellQuote } from '#base/command-text.ts';
import { pinnedSeed } from '../history/surprise.ts';

/** The options of `drill.start`. */
export function repeatRequest(report: DrillReport) {
  const { drill, seed, surprise, operator, autopilot, unassisted } = report;
  const selection = surprise ? { drill: null, seed: pinnedSeed(seed, drill.id) } : { drill: drill.id, seed };
  return { ...selection, engine: report.engine, operator, autopilot, unassisted };
}

export function repeatCommand(report: DrillReport): string {
  const { drill, engine, operator, autopilot, unassisted, seed } = repeatRequest(report);
  return [
    `muster drill run ${drill ?? '--surprise'} --engine ${engine}`,
    ...(operator === 'person' ? [] : [`--operator ${operator}`]),
    ...(autopilot ? ['--autopilot'] : []),
    ...(unassisted ? ['--unassisted'] : []),
    `--seed ${shellQuote(seed)}`,
  ].join(' ');
}
