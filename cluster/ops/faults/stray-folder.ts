/** What a member left that was sent to a wrong data folder. */
import { existsSync, renameSync, rmdirSync, rmSync } from 'node:fs';
import { directoryState } from '../../supervisor/data-folder.ts';
import { strayFolder } from '../../supervisor/mistake.ts';

/**
 * Clears the wrong folder of a member that does not work there. A member that has no other directory made its own
 * there: it is moved to where it belongs. Throws what the operating system says.
 */
export function clearStrayFolder(data: string): void {
  const stray = strayFolder(data);
  const isOfNoUse = directoryState(data) === 'present' || ['absent', 'empty'].includes(directoryState(stray));
  if (isOfNoUse) {
    rmSync(stray, { recursive: true, force: true });
    return;
  }
  // An empty folder may stand in its place; one that cannot be read stays, and this fails.
  if (existsSync(data)) rmdirSync(data);
  renameSync(stray, data);
}
