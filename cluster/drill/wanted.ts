/** Collects the znodes, subtrees and backups that the observer must read for a drill's probes. */
import type { Drill } from './drill-file.ts';
import { everyCheck } from './every-check.ts';
import type { Wanted } from './probes/probe.ts';
import { probes } from './probes/table.ts';

export function wanted(drill: Drill): Wanted {
  const wishes = everyCheck(drill).map(({ check }) => probes.get(check.probe)?.wants(check.with) ?? {});
  return {
    znodes: [...new Set(wishes.flatMap(({ znodes = [] }) => znodes))],
    subtrees: [...new Set(wishes.flatMap(({ subtrees = [] }) => subtrees))],
    backups: wishes.some(({ backups = false }) => backups),
  };
}
