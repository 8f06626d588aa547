/** Describes the incidents in a folder for the console. */

import { existsSync, statSync } from 'node:fs';
import { lstat, readdir } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { z } from 'zod';
import { forConsole } from '#api/console-wording.ts';
import {
  type IncidentProgress,
  type IncidentSummary,
  type IncidentView,
  incidentId,
  placeholderValues,
} from '#api/outage/incidents.ts';
import type { ConnectionView } from '#api/remote/connections.ts';
import { tryFileOperation } from '#control/jobs/file-errors.ts';
import { isFolderLocked } from '#control/supervisor/folder-lock.ts';
import { incidentMessages as messages } from '#i18n/messages/incident.en.ts';
import { placeholderValuesKind } from '#migrations/incident.ts';
import { mayShareServer } from '../hosts/sources.ts';
import { readDerived } from './derived-file.ts';
import { Incident } from './incident-folder.ts';
import type { IncidentRuns } from './incident-runs.ts';
import { localEnsembleOf } from './local-ensemble.ts';
import { rehearsalFile, rehearsalProgress } from './start-rehearsal.ts';

const listedMax = 200;

export const storedValues = { ...placeholderValuesKind, schema: z.object({ values: placeholderValues }) };
export const valuesFile = (folder: string): string => join(folder, 'values.json');

/** The hosts also identify a connection that was renamed, or that the CLI was not given. */
export function connectionOfIncident(
  { state, isOwn }: Incident,
  saved: readonly ConnectionView[],
): ConnectionView | undefined {
  if (!isOwn || localEnsembleOf(state.sources) !== null) return undefined;
  return (
    saved.find(({ name }) => name === (state.connection ?? state.protectedName)) ??
    saved.find(({ hosts }) => mayShareServer(state.sources, hosts))
  );
}

function summaryOf(incident: Incident, saved: readonly ConnectionView[]): IncidentSummary {
  const { id, folder, state, progress } = incident;
  const { title, latest, ending, hasChanges, servers } = progress.value;
  const { connection, createdAtMs, isClosed, isSample } = state;
  const isUnfinished = hasChanges && !isClosed && !isSample && incident.isOwn;
  return {
    id,
    title: isSample
      ? messages.sampleTitle
      : (title ?? (latest === null ? messages.undiagnosed : messages.noCause)),
    connection,
    createdAtMs,
    state: ending?.outcome === 'verified' ? 'verified' : isClosed ? 'replaced' : 'open',
    connectionId: connectionOfIncident(incident, saved)?.id,
    dataFolder: localEnsembleOf(state.sources)?.dataFolder,
    repair: isUnfinished ? { isRunning: isFolderLocked(folder), servers } : undefined,
  };
}

export function listIncidents(parent: string, saved: readonly ConnectionView[]): IncidentSummary[] {
  return Incident.folders(parent)
    .filter((folder) => incidentId.safeParse(basename(folder)).success)
    .slice(0, listedMax)
    .flatMap((folder): IncidentSummary | never[] => {
      const [id, incident] = [basename(folder), Incident.read(folder)];
      // The Overview of its connection shows a restart.
      if (incident.ok && incident.value.state.restart !== null) return [];
      return incident.ok
        ? summaryOf(incident.value, saved)
        : { id, title: id, connection: null, createdAtMs: statSync(folder).mtimeMs, state: 'unreadable' };
    });
}

/** A process that was killed has left its last state. */
function atRest(progress: IncidentProgress): IncidentProgress {
  const { plan, question, activity, ending } = progress;
  const wasKilled =
    question !== null || activity !== null || plan?.phases.some(({ state }) => state === 'running');
  if (!wasKilled) return progress;
  return {
    ...progress,
    question: null,
    activity: null,
    ending: ending ?? { outcome: 'interrupted', texts: [forConsole(messages.interrupted)] },
    plan: plan && {
      ...plan,
      phases: plan.phases.map((it) => (it.state === 'running' ? { ...it, state: 'failed' } : it)),
    },
  };
}

/** The printed steps would act outside the rehearsal's supervisor, so the page gets none. */
const withoutCommands = ({ plan, ...rest }: IncidentProgress): IncidentProgress => ({
  ...rest,
  plan: plan && { ...plan, phases: plan.phases.map((phase) => ({ ...phase, steps: [] })) },
});

export function viewOf(
  incident: Incident,
  runs: IncidentRuns,
  {
    protectedName,
    saved,
  }: { readonly protectedName: string | null; readonly saved: readonly ConnectionView[] },
): IncidentView {
  const { folder, state, progress } = incident;
  const run = runs.runOf(folder) ? 'here' : isFolderLocked(folder) ? 'elsewhere' : 'none';
  const { isRunning = false, address = null } = runs.rehearsalOf(folder) ?? {};
  const rehearsed = withoutCommands(rehearsalProgress(folder).value);
  const real = progress.value;
  return {
    ...summaryOf(incident, saved),
    folder,
    origin: incident.isOwn ? (state.isSample ? 'sample' : 'own') : 'foreign',
    sources: state.sources,
    sudo: state.sudo,
    protectedName,
    choices: state.choices,
    values: readDerived(valuesFile(folder), storedValues)?.values ?? {},
    run,
    progress: run === 'none' ? atRest(real) : real,
    rehearsal:
      isRunning || existsSync(rehearsalFile(folder))
        ? { progress: isRunning ? rehearsed : atRest(rehearsed), isRunning, address }
        : null,
  };
}

export async function measureIncidents(parent: string): Promise<Record<string, number>> {
  const folders = Incident.folders(parent).slice(0, listedMax);
  return Object.fromEntries(
    await Promise.all(folders.map(async (it) => [basename(it), await measureFolder(it)])),
  );
}

/** Collections share unchanged files as hard links, and the preallocated part of a log takes no space. */
async function measureFolder(path: string, seen = new Set<number>()): Promise<number> {
  const measured = await tryFileOperation(async () => {
    const stats = await lstat(path);
    if (seen.has(stats.ino)) return 0;
    seen.add(stats.ino);
    if (!stats.isDirectory()) return Math.min(stats.size, stats.blocks * 512);
    let bytes = 0;
    for (const name of await readdir(path)) bytes += await measureFolder(join(path, name), seen);
    return bytes;
  });
  // A run removes its temporary files at any time.
  return measured.ok ? measured.value : 0;
}
