/** Diagnoses evidence that is already in an incident's folder. It reaches no server. */
import { join } from 'node:path';
import type { Outcome } from '#api/errors.ts';
import { fail, ok } from '#base/result.ts';
import { apiFailure } from '#control/console-server/failures.ts';
import { examinePaths } from '#features/production/outage/diagnosis/worker/diagnose.ts';
import { decisionsOf, saveExamination } from '#features/production/outage/incident/examination.ts';
import type { Incident } from '#features/production/outage/incident/incident-folder.ts';
import { incidentMessages as messages } from '#i18n/messages/incident.en.ts';

/** `backups` are relative to the folder. They become part of the incident only if they are readable and its own. */
export async function examineFiles(
  incident: Incident,
  collection: string,
  backups: readonly string[] = [],
): Outcome<null> {
  const { folder, progress, state } = incident;
  progress.begin();
  progress.update({ activity: messages.reading });
  const examined = await examinePaths([join(folder, collection)], {
    ...decisionsOf(incident, { previous: state.previous, verify: backups.map((path) => join(folder, path)) }),
    stopped: state.choices.stopped,
    relativeTo: folder,
    temporaryFolder: folder,
  });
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
