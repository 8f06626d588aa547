/** Finds out whether Muster itself has replaced the data of a connection's servers, in the repair of an incident. */
import { incidentCommands } from '#api/outage/incidents.ts';
import type { ConsoleIncidents } from '#control/console-server/ports.ts';

/** An incident that cannot be read is no evidence of a restore, so the loss keeps its stronger warning. */
export async function hasRestoredSince(
  incidents: Pick<ConsoleIncidents, 'execute'>,
  { connectionId, sinceMs }: { readonly connectionId: string; readonly sinceMs: number },
): Promise<boolean> {
  const listed = await incidents.execute({ name: 'incident.list', input: {} });
  const all = listed.ok ? incidentCommands['incident.list'].output.parse(listed.value) : [];
  for (const { id } of all.filter((incident) => incident.connectionId === connectionId)) {
    const read = await incidents.execute({ name: 'incident.read', input: { id } });
    if (!read.ok) continue;
    const { restoredAtMs = 0 } = incidentCommands['incident.read'].output.parse(read.value).progress;
    if (restoredAtMs >= sinceMs) return true;
  }
  return false;
}
