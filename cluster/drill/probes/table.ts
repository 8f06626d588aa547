/** The registry of all probes. */
import { ofEnsemble } from './of-ensemble.ts';
import { ofMembers } from './of-members.ts';
import { ofService } from './of-service.ts';
import { ofStore } from './of-store.ts';
import { ofStory } from './of-story.ts';
import type { Probe } from './probe.ts';

/** In the order of REFERENCE.md. */
export const probeGroups: readonly {
  readonly about: string;
  readonly probes: Readonly<Record<string, Probe>>;
}[] = [
  { about: 'Ensemble', probes: ofEnsemble },
  { about: 'Member', probes: ofMembers },
  { about: 'Client workload', probes: ofService },
  { about: 'Znodes and backups', probes: ofStore },
  { about: 'Events and faults', probes: ofStory },
];

export const probes: ReadonlyMap<string, Probe> = new Map(
  probeGroups.flatMap((group) => Object.entries(group.probes)),
);
