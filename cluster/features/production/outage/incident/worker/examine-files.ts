/** Diagnoses evidence that is already in an incident's folder. It reaches no server. */
import { renameSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { Outcome } from '#api/errors.ts';
import { fail, ok } from '#base/result.ts';
import { apiFailure } from '#control/console-server/failures.ts';
import { examinePaths } from '#features/production/outage/diagnosis/worker/diagnose.ts';
import { withCollectedZxids } from '#features/production/outage/incident/collected-zxids.ts';
import { withIncidentObservations } from '#features/production/outage/incident/connection-observations.ts';
import { findEmptiness } from '#features/production/outage/incident/empty-evidence.ts';
import { decisionsOf, saveExamination } from '#features/production/outage/incident/examination.ts';
import type { Incident } from '#features/production/outage/incident/incident-folder.ts';
import type { IncidentTask } from '#features/production/outage/incident/jobs.ts';
import { localEnsembleOf } from '#features/production/outage/incident/local-ensemble.ts';
import { leavePlan } from '#features/production/outage/incident/manual-work.ts';
import type { RecoveryEnvironment } from '#features/production/outage/incident/recovery-environment.ts';
import { withSavedDoubts } from '#features/production/outage/incident/saved-doubts.ts';
import { concatText } from '#i18n/message.ts';
import { incidentMessages as messages } from '#i18n/messages/incident.en.ts';

type FilesTask = Extract<IncidentTask, { kind: 'files' }>;

/** `backups` are relative to the folder. They become part of the incident only if they are readable and its own. */
export async function examineFiles(
  incident: Incident,
  { collection, backups = [], ending = null }: Pick<FilesTask, 'collection'> & Partial<FilesTask>,
): Outcome<null> {
  const { folder, progress, state: before } = incident;
  const isNext = collection !== (progress.value.latest ?? collection);
  progress.begin();
  progress.update({ activity: messages.reading });
  if (isNext) leavePlan(incident);
  const { state } = incident;
  const examine = await examinerOf(incident, join(folder, collection));
  const verify = backups.map((path) => join(folder, path));
  const examined = await examine(
    join(folder, collection),
    decisionsOf(incident, { previous: state.previous, verify }),
  );
  const emptiness = isNext && examined.ok ? findEmptiness(examined.value, progress.value) : null;
  if (isNext && (emptiness !== null || !examined.ok)) incident.update(before);
  if (emptiness !== null) {
    // The commands of the plan create that folder again.
    const unused = join(folder, `unused-${Date.now()}-${collection}`);
    renameSync(join(folder, collection), unused);
    progress.update({ ending, activity: null });
    progress.notify(concatText`${emptiness} ${messages.evidenceSetAside({ folder: unused })}`);
    return ok(null);
  }
  if (!examined.ok) return examined;
  const [foreign] = examined.value.context.foreign;
  if (backups.length > 0 && foreign !== undefined) return fail(apiFailure('operationFailed', foreign));
  incident.update({
    earlier: { ...state.earlier, ...Object.fromEntries(backups.map((path) => [path, path])) },
  });
  saveExamination(incident, collection, examined.value);
  const { isVerified, verification, plan } = examined.value.diagnosis;
  const isClosed = isVerified === true && plan === null;
  if (isClosed) progress.setPhase('verify', 'ticked');
  if (verification !== null)
    progress.end({ outcome: isClosed ? 'verified' : 'waiting', texts: [verification] });
  incident.update({ isClosed });
  return ok(null);
}

/** The facts from the collection of the hosts must also apply after a decision or an added file. */
function examinerOf(incident: Incident, collection: string) {
  const { folder, progress, state, isOwn } = incident;
  const read: RecoveryEnvironment['examine'] = (path, choices) =>
    examinePaths([path], {
      ...choices,
      stopped: state.choices.stopped,
      relativeTo: folder,
      temporaryFolder: folder,
    });
  const hosts = isOwn ? Object.entries(state.hostNames).map(([id, name]) => ({ id, name })) : [];
  const remembering = () => {
    const store = { home: join(folder, '../..'), hosts, collectedAtMs: statSync(collection).mtimeMs };
    return withSavedDoubts(
      localEnsembleOf(state.sources) === null ? withCollectedZxids(read, store) : read,
      incident,
    );
  };
  return withIncidentObservations(hosts.length === 0 ? read : remembering(), {
    incident,
    reach: null,
    isDryRun: false,
    notify: (text) => progress.notify(text),
  });
}
