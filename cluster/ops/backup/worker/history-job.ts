/** Jobs that read the history and past values of a znode by replaying the log. */
import { fail, ok } from '../../../base/result.ts';
import type { JobInput, JobOutcome } from '../../jobs/jobs.ts';
import { momentOf, notFound } from './moments.ts';
import { openSource } from './open-source.ts';
import { placeIn } from './place-in.ts';
import { replayFromEarliest } from './replay-from-earliest.ts';
import { answering } from './unusable-file.ts';
import { ZnodeChronicle } from './znode-chronicle.ts';

export function historyJob({ moment, path, count }: JobInput<'readHistory'>): JobOutcome<'readHistory'> {
  return answering(async () => {
    let chronicle = new ZnodeChronicle(path, count);
    const replayed = await replayFromEarliest(momentOf(moment), moment, (state) => {
      chronicle = new ZnodeChronicle(path, count);
      chronicle.begin(state);
      return {
        before: () => undefined,
        after: (entry, applied) => chronicle.applied(state, { entry, applied }),
      };
    });
    if (!replayed.ok) return fail(notFound(replayed.error));
    return ok(chronicle.history(replayed.value));
  });
}

export function pastJob({ source, path }: JobInput<'readPast'>): JobOutcome<'readPast'> {
  return answering(async () => {
    const opened = await openSource(source);
    if (!opened.ok) return opened;
    const place = placeIn(opened.value, path);
    const znode = place.ok ? opened.value.tree.get(place.value) : undefined;
    if (znode === undefined) return ok(null);
    const data = Buffer.from(znode.data ?? []);
    return ok({
      version: znode.version,
      data: { base64: data.toString('base64'), length: data.length },
    });
  });
}
