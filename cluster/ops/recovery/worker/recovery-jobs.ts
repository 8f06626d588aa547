/** Entry points of the forced recovery and rebuild jobs. */
import { assert } from '../../../base/assert.ts';
import { fail, ok, type Result } from '../../../base/result.ts';
import { readRecord } from '../../../supervisor/data-folder.ts';
import type { EnsembleRecord } from '../../../supervisor/ensemble-file.ts';
import type { StartError } from '../../../supervisor/failures.ts';
import { notRecorded } from '../../../supervisor/failures.ts';
import { answering } from '../../backup/worker/unusable-file.ts';
import type { JobInput, JobOutcome } from '../../jobs/jobs.ts';
import { refusedRecovery } from '../refusals.ts';
import { recoverFolder } from './force.ts';
import { recommended } from './preconditions.ts';
import { previewOf } from './preview.ts';
import { refoundFrom } from './refound.ts';
import { surveyFolder } from './survey.ts';

export async function planJob({
  dataFolder,
  survivor,
}: JobInput<'planRecovery'>): JobOutcome<'planRecovery'> {
  const record = recordOf(dataFolder);
  if (!record.ok) return fail(notRecorded(record.error));
  const survey = surveyFolder(dataFolder, { record: record.value, isSupervised: true });
  return ok(previewOf(survivor === 'recommended' ? recommended(survey) : survivor, survey));
}

export async function recoverJob({ dataFolder, plan }: JobInput<'recover'>): JobOutcome<'recover'> {
  const record = recordOf(dataFolder);
  if (!record.ok) return fail(notRecorded(record.error));
  const done = await recoverFolder(dataFolder, { plan, record: record.value, nowMs: Date.now() });
  return done.ok ? done : fail(refusedRecovery(done.error));
}

export function refoundJob({
  dataFolder,
  file,
  ...wish
}: JobInput<'prepareRefounding'>): JobOutcome<'prepareRefounding'> {
  return answering(async () => {
    const record = recordOf(dataFolder);
    if (!record.ok) return fail(notRecorded(record.error));
    const survey = surveyFolder(dataFolder, { record: record.value, isSupervised: wish.plan === null });
    const done = await refoundFrom(file, { path: dataFolder, survey, ...wish });
    return done.ok ? done : fail(refusedRecovery(done.error));
  });
}

function recordOf(dataFolder: string): Result<EnsembleRecord, StartError> {
  const record = readRecord(dataFolder);
  if (!record.ok) return record;
  assert(record.value !== null, 'the ensemble record is missing', { dataFolder });
  return ok(record.value);
}
