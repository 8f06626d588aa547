/** Selects the price of a repair. */

import type { DrillProgress } from '../../api/drills/drills.ts';
import type { SiteRepair } from '../../api/faults/faults.ts';

export function repairPrice(
  { what, member, client }: SiteRepair,
  prices: DrillProgress['repairPrices'],
): number {
  const hasTarget = what === 'load' ? client !== undefined : member !== null;
  if (!hasTarget) return prices.withoutTarget ?? 0;
  return what === 'configuration' ? prices.configuration : prices.other;
}
