/** The drills, campaigns and imported results of one home. None of them needs an ensemble. */
import { dirname, join } from 'node:path';
import { Campaigns } from './campaigns.ts';
import type { Catalogue } from './catalogue.ts';
import { CustomDrills } from './custom-drills.ts';
import { DrillSharing } from './drill-sharing.ts';
import type { DrillHistory } from './history.ts';

export interface LibraryOptions {
  readonly catalogue: Catalogue;
  readonly history: DrillHistory;
  /** Path of the campaigns file. Imported results are kept beside it. */
  readonly campaigns: string;
}

export function openLibrary(options: LibraryOptions) {
  const { catalogue } = options;
  const files = new CustomDrills(catalogue);
  const campaigns = new Campaigns(options.campaigns, options);
  const resultsFolder = join(dirname(options.campaigns), 'results');
  return { files, campaigns, sharing: new DrillSharing({ catalogue, files, campaigns, resultsFolder }) };
}
