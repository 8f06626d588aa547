/** Allocates ports for the servers that tests start. */
import { planPorts } from '../ports.ts';

/**
 * Returns distinct ports that no other test or ensemble will choose. A port from `listen(0)` has no such guarantee:
 * the system can assign it again before the server starts, or while the server is stopped.
 */
export async function freePorts(count: number): Promise<readonly number[]> {
  const ports = await planPorts(Array(count).fill(0));
  if (ports === null) throw new Error(`cannot allocate ${count} free ports`);
  return ports;
}
