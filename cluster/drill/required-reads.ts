/** Collects the znodes, subtrees and backups that the observer must read for a drill's probes. */
import type { Drill } from './drill-file.ts';
import { listChecks } from './list-checks.ts';
import type { RequiredReads } from './probes/probe.ts';
import { probes } from './probes/registry.ts';

export function requiredReads(drill: Drill): RequiredReads {
  const requirements = listChecks(drill).map(
    ({ check }) => probes.get(check.probe)?.requires(check.with) ?? {},
  );
  return {
    znodes: [...new Set(requirements.flatMap(({ znodes = [] }) => znodes))],
    subtrees: [...new Set(requirements.flatMap(({ subtrees = [] }) => subtrees))],
    backups: requirements.some(({ backups = false }) => backups),
  };
}
