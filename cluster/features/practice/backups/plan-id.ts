/**
 * Plan IDs for full restores: the source and the number of znodes to be deleted or overwritten. The ID cannot
 * cover individual znodes, because clients keep writing while the operator reviews the plan.
 */

/** An ID stays valid until the number of affected znodes grows by more than this factor. */
const growthMax = 2;

export function fullRestorePlanId(source: string, affected: number): string {
  return `${source}-${affected}`;
}

export function confirmsFullRestore(confirmedId: string, id: string): boolean {
  const [source, affected] = id.split('-');
  const [confirmedSource, confirmedAffected] = confirmedId.split('-');
  return source === confirmedSource && Number(affected) <= growthMax * Number(confirmedAffected);
}
