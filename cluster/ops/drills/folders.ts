/** Where drills are kept in the user's state folder. */
import { join } from 'node:path';
import { type HostContext, stateFolder } from '../../server/state-folder.ts';

export interface DrillFolders {
  /** A folder for each run under way. */
  readonly runs: string;
  /** A folder for each run that is over, with its reports. */
  readonly history: string;
  /** Drills that the user wrote, beside those that come with Muster. */
  readonly own: string;
  /** A file with the campaigns that were begun. */
  readonly campaigns: string;
}

export function drillFolders(context: HostContext): DrillFolders {
  const drills = join(stateFolder(context), 'drills');
  return {
    runs: join(drills, 'runs'),
    history: join(drills, 'history'),
    own: join(drills, 'own'),
    campaigns: join(drills, 'campaigns.json'),
  };
}
