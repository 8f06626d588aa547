/** Selects the price of a repair. */

import type { DrillProgress } from '#api/drills/drills.ts';
import type { ComponentRepair } from '#api/faults/faults.ts';

export function repairPrice(
  { component, member, client }: ComponentRepair,
  prices: DrillProgress['repairPrices'],
): number {
  const hasTarget = component === 'load' ? client !== undefined : member !== null;
  if (!hasTarget) return prices.withoutTarget ?? 0;
  return component === 'configuration' ? prices.configuration : prices.other;
}
