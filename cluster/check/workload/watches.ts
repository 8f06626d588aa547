/**
 * A session is told of a change that it watches for before it is shown anything newer (ZooKeeper's programmer's
 * guide, "What ZooKeeper guarantees about watches"). Of the changes only those count whose transaction is certain:
 * acknowledged writes, and ephemeral znodes that appeared.
 */

import { type DisplayText, termText } from '../../base/i18n/message.ts';
import { checkMessages } from '../../base/i18n/messages/check.en.ts';
import { notesOf, type WorkloadHistory } from './records.ts';
import type { Write } from './writes.ts';

/** What is broken, a sentence each. */
export function judgeWatches(
  { notes }: WorkloadHistory,
  writes: ReadonlyMap<string, readonly Write[]>,
): readonly DisplayText[] {
  const acknowledged = [...writes.values()]
    .flat()
    .filter(({ outcome, deletes }) => outcome === 'ok' && !deletes);
  const born = [
    ...notesOf(notes, 'appeared').map(({ observed }) => ({ path: observed.key, zxid: observed.zxid })),
    ...acknowledged.filter((write) => write.creates),
  ];
  const changes = {
    data: zxidsBy(acknowledged, (path) => path),
    children: zxidsBy(born, (path) => path.slice(0, path.lastIndexOf('/'))),
  };
  return notesOf(notes, 'watched').flatMap(({ process, observed: { key, of, since, known } }) => {
    const missed = changes[of].get(key)?.find((zxid) => zxid > since && zxid <= known);
    if (missed === undefined) return [];
    return checkMessages.watchedSinceAnd({ process, of: termText(of), key, since, known, missed });
  });
}

function zxidsBy(
  changes: readonly { readonly path: string; readonly zxid: number }[],
  nameOf: (path: string) => string,
): ReadonlyMap<string, readonly number[]> {
  const found = new Map<string, number[]>();
  for (const { path, zxid } of changes) {
    const known = found.get(nameOf(path));
    if (known === undefined) found.set(nameOf(path), [zxid]);
    else known.push(zxid);
  }
  return found;
}
