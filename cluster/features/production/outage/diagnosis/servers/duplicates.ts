/** Merges what one process has written to several files, such as its log and its standard output. */
import type { Entry, LogStream, Observation, Run } from '../input/evidence.ts';
import { cached } from './cached.ts';
import type { Group } from './group.ts';

/** The layouts of two files can differ, so only the time and the message are compared. */
const keyOf = ({ entry: { at, text }, index, signature }: Observation) =>
  `${at} ${signature.keyword} ${text.slice(index, text.indexOf('\n', index)).replace(/ \([\w.$]+\)$/, '')}`;

/**
 * Merges the observations of several logs, oldest first. Two runs that share an entry are one process, and its
 * entries are returned once.
 */
export function mergeObservations(streams: readonly LogStream[]): readonly Observation[] {
  const startOf = ({ observations }: LogStream) => observations[0]?.entry.at ?? 0;
  const seen = new Map<string, Observation[]>();
  const originals = new Map<Run, Run>();
  const originalOf = (run: Run): Run => {
    const original = originals.get(run);
    return original === undefined ? run : originalOf(original);
  };
  const unique = streams
    .toSorted((a, b) => startOf(a) - startOf(b) || b.lineCount - a.lineCount)
    .flatMap(({ observations }) => observations)
    .filter((observation) => {
      const [key, { entry, signature }] = [keyOf(observation), observation];
      const first = seen.get(key)?.find((other) => other.signature === signature)?.entry;
      if (first === undefined) seen.set(key, [...(seen.get(key) ?? []), observation]);
      const isCopy =
        first !== undefined &&
        first.run !== entry.run &&
        (first.file !== entry.file || /\d:\d\d:\d\d/.test(entry.text));
      if (!isCopy) return true;
      const [original, copy] = [originalOf(first.run), originalOf(entry.run)];
      // Without times, the same message can be from any of several starts.
      if (original !== copy && (entry.at !== null || copy === entry.run)) originals.set(copy, original);
      if ((copy.lastAt ?? 0) > (original.lastAt ?? 0)) original.lastAt = copy.lastAt;
      return false;
    });
  const moved = cached((entry: Entry): Entry => ({ ...entry, run: originalOf(entry.run) }));
  return unique
    .map((it) => (originals.has(it.entry.run) ? { ...it, entry: moved(it.entry) } : it))
    .sort((a, b) => (a.entry.at ?? 0) - (b.entry.at ?? 0));
}

/** Joins a log that shows no server id to the group that has the same start or error at the same time. */
export function mergeCopies(groups: readonly Group[]): readonly Group[] {
  const owners = new Map<string, Group>();
  return groups.filter((group) => {
    const keys = group.streams
      .flatMap(({ observations, writer }) => (writer === 'server' ? observations : []))
      .filter(
        ({ entry, signature }) => entry.at !== null && (signature.startsProcess || entry.level === 'error'),
      )
      .map(keyOf);
    const owner = [...new Set(keys.flatMap((key) => owners.get(key) ?? []))].find(
      (other) =>
        (group.id === null || other.id === null) &&
        !other.isOtherServer(group) &&
        (other.manifest !== undefined || !/\d/.test(group.name) || !/\d/.test(other.name)),
    );
    for (const key of keys) owners.set(key, owner ?? group);
    if (owner !== undefined) owner.add(group).id ??= group.id;
    return owner === undefined;
  });
}
