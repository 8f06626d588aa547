/** Formats a chaos report for the terminal. */
import type { ChaosReport } from './run.ts';

export function reportTable(report: ChaosReport): string {
  const { faults, damage, availability, writes, findings } = report;
  const rows = (entries: readonly (readonly [string, string])[]) =>
    entries.map(([name, value]) => `  ${name.padEnd(34)} ${value}`);
  const injected = Object.entries(faults).filter(([, count]) => count > 0);
  const served = (100 * availability.servedSeconds) / Math.max(1, availability.seconds);
  return [
    `seed ${report.seed}: ${report.members} members for ${report.seconds.toFixed(0)} s`,
    'faults',
    ...rows(injected.map(([kind, count]) => [kind, String(count)])),
    'damaged files',
    ...rows([
      ['no repair needed', String(damage.unharmed)],
      ['repaired from peers', String(damage.repaired)],
      ['startup refused, member replaced', String(damage.refusedAndReplaced)],
    ]),
    'member events',
    ...rows(Object.entries(report.events).map(([kind, count]) => [kind, String(count)])),
    'availability',
    ...rows([
      ['operations', String(report.operations)],
      ['writes', `${writes.acknowledged} acknowledged, ${writes.unknown} unknown, ${writes.refused} refused`],
      [
        'longest time without a write',
        `${availability.longestGapMs.toFixed(0)} ms, at ${(availability.longestGapAtMs / 1_000).toFixed(1)} s`,
      ],
      ['longest with a fault-free quorum', `${availability.longestGapWithMajorityMs.toFixed(0)} ms`],
      [
        'seconds with a write',
        `${availability.servedSeconds} of ${availability.seconds} (${served.toFixed(1)} %)`,
      ],
    ]),
    'invariants',
    ...rows(findings.map(({ promise, wrong }) => [promise, wrong === null ? 'passed' : `FAILED: ${wrong}`])),
  ].join('\n');
}
