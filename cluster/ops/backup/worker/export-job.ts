/** Job that exports a subtree as text. */
import type { ApiError } from '../../../api/errors.ts';
import { backupMessages } from '../../../base/i18n/messages/backup.en.ts';
import { fail, ok } from '../../../base/result.ts';
import type { JobInput, JobOutcome } from '../../jobs/jobs.ts';
import { openSource } from './open-source.ts';
import { placeIn } from './place-in.ts';
import { answering } from './unusable-file.ts';
import { writeBundle } from './write-bundle.ts';

export function exportJob({
  source,
  path,
  file,
  ensemble,
}: JobInput<'exportTree'>): JobOutcome<'exportTree'> {
  return answering(async () => {
    const opened = await openSource(source);
    if (!opened.ok) return opened;
    const { tree, zxid } = opened.value;
    const place = placeIn(opened.value, path);
    if (!place.ok) return place;
    if (tree.get(place.value) === undefined) return fail(noZnode(path));
    return ok(await writeBundle(file, { tree, path: place.value, origin: path, ensemble, zxid }));
  });
}

function noZnode(path: string): ApiError {
  return {
    code: 'noNode',
    what: backupMessages.znodeNotFound({ path }),
    meaning: '',
    todo: backupMessages.znodeNotFoundAdvice,
    facts: { path },
  };
}
