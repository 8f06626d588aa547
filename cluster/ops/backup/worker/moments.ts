/** Moments of the ensemble's own log, as jobs are asked for them. */
import type { ApiError } from '../../../api/errors.ts';
import { logIndex, term, zxid } from '../../../base/ids.ts';
import type { Moment } from '../../recovery/worker/replay.ts';
import type { OwnMoment } from '../jobs.ts';

export function momentOf({ settled, upTo }: OwnMoment): Moment {
  return {
    settled: settled === null ? null : { index: logIndex(settled.index), term: term(settled.term) },
    upTo: upTo === null ? null : zxid(Number(upTo)),
  };
}

export function notFound(problem: string): ApiError {
  return {
    code: 'refused',
    what: `The ensemble's tree at that moment is in no file: ${problem}.`,
    meaning:
      'Members keep a part of their logs, and a backup the entries since the one before it; nothing was done.',
    todo: '`muster backup list` shows which backups there are, and from where on they can be gone back to.',
    facts: { problem },
  };
}
