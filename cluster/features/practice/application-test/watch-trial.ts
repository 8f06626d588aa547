/**
 * Not every watch must be set again after a fault. A lazy cache sets its watch only on demand, and a client that has
 * passed a barrier leaves one that it never needs. Only its reaction to an event shows that an application depends on a
 * watch. So the control ends by firing the one-time watches.
 */

import { ancestorsOf } from '#base/path.ts';
import { applicationTestMessages as messages } from '#i18n/messages/application-test.en.ts';
import { siblingsKey } from '../client-history/recovery-rules.ts';
import { isOneTime, type WatchKind } from '../client-history/watch-kinds.ts';
import { countReactions } from './callback-trial.ts';
import type { Observation } from './observation.ts';
import { type Expectation, noTrial, type WatchTrial } from './rules/expectation.ts';
import { exactKey, similarKeys } from './rules/keys.ts';
import { observationMs } from './rules/loops.ts';
import { isHeld, keyOfUse, type Use } from './rules/uses.ts';
import {
  fireWatches,
  isSet,
  listWatches,
  triedMax,
  type Watch,
  type Writer,
  withWriter,
} from './watch-events.ts';

const reactionMs = 1_000;
const readKinds = {
  data: ['exists', 'exists-watch', 'getData', 'getData-watch'],
  children: ['getChildren', 'getChildren-watch'],
} as const;

interface Context {
  readonly observation: Observation;
  readonly expectation: Expectation;
  readonly client: Writer;
  readonly output: { readonly writtenAtMs: number };
}

export async function tryWatches(
  observation: Observation,
  expectation: Expectation,
  output: Context['output'],
): Promise<WatchTrial> {
  if (listWatches(observation).length === 0) return noTrial;
  return withWriter(observation, (client) => runTrial({ observation, expectation, client, output }));
}

export async function runTrial(context: Context): Promise<WatchTrial> {
  const { observation, output } = context;
  observation.waitingFor = messages.waitsForReaction;
  // What the application prints anyway is no reaction.
  const wasSilent = observation.clock.nowMs() - output.writtenAtMs > observationMs / 2;
  const watches = listWatches(observation).filter(({ kind }) => isOneTime(kind));
  const existing = watches.filter(({ isMissing }) => !isMissing).slice(0, triedMax.together);
  const missing = watches.filter(({ isMissing }) => isMissing).slice(0, triedMax.oneByOne);
  // A demand can follow one event by chance, so a watch that was set again is fired once more.
  const once = await fireTogether(existing, context);
  const again = once.filter((watch) => isSet(watch, observation));
  const used = new Set([
    ...once.filter((it) => !again.includes(it)),
    ...(await fireTogether(again, context)),
  ]);
  const followed = [
    ...again.filter((watch) => used.has(watch)),
    ...listWatches(observation).filter(({ kind }) => !isOneTime(kind)),
  ].slice(0, triedMax.together);
  // The number of requests can vary between events, so the higher of two counts is the reference.
  const reactions = [
    ...(await countReactions(followed, context)),
    ...(await countReactions(followed, context)),
  ];
  const ignored: { readonly watch: Watch; readonly atMs: number }[] = [];
  const silent = existing
    .filter((it) => it.kind === 'data' && !once.includes(it))
    .slice(0, triedMax.oneByOne);
  // A client that waits for a creation or a deletion may ignore a change of the value.
  for (const watch of [...missing, ...silent]) {
    const [atMs, printedAtMs] = [observation.clock.nowMs(), output.writtenAtMs];
    const hasReacted = await fireAlone(watch, context);
    if (hasReacted) used.add(watch);
    else if (hasReacted === false && watch.isMissing && !(wasSilent && output.writtenAtMs > printedAtMs))
      ignored.push({ watch, atMs });
  }
  const isRead = ({ watch, atMs }: (typeof ignored)[number]) => wasRead(watch, atMs, context);
  await observation.until(
    () => ignored.every(isRead),
    (ignored.at(-1)?.atMs ?? 0) + observationMs - observation.clock.nowMs(),
  );
  for (const { watch } of ignored.filter(isRead)) used.add(watch);
  const unused = ignored.filter(({ watch }) => !used.has(watch));
  return {
    unusedWatches: unused.flatMap(({ watch: { path, sessions } }) => sessions.map(() => path)),
    reactions,
    hasReacted: reactionsOf([...existing, ...missing], used),
  };
}

/** Whether a session that had the watch has read the znode since. A loop that polls it without a watch does not count. */
function wasRead(
  { kind, path, sessions }: Watch,
  sinceMs: number,
  { observation, expectation }: Context,
): boolean {
  return readKinds[kind === 'data' ? kind : 'children']
    .filter(
      (request) =>
        request.endsWith('watch') ||
        ![exactKey, siblingsKey].some((keyOf) => expectation.repeated.has(keyOf(request, path))),
    )
    .some((request) =>
      sessions.some(
        (session) =>
          (observation.record.uses.get(keyOfUse({ kind: request, path, session }))?.lastMs ?? 0) > sinceMs,
      ),
    );
}

/** Returns the watches to which the application has reacted. */
async function fireTogether(watches: readonly Watch[], context: Context): Promise<readonly Watch[]> {
  const { observation, client } = context;
  const [atMs, ends] = [observation.clock.nowMs(), observation.record.state.ends.length];
  const fired = await fireWatches(watches, client);
  const hasReacted = (watch: Watch) =>
    observation.record.state.ends.length > ends || wasRead(watch, atMs, context);
  await observation.until(() => fired.every(hasReacted), observationMs);
  return watches.filter(hasReacted);
}

/** Creates or deletes the znode. An exit, a write to it and a new kind of request are reactions too. Null if the write has failed. */
async function fireAlone(watch: Watch, context: Context): Promise<boolean | null> {
  const {
    observation,
    expectation: { known, repeated },
    client,
  } = context;
  const { record, clock } = observation;
  const { path, isMissing, sessions } = watch;
  const reactions = () =>
    [...record.activities].reduce(
      (sum, [key, { count }]) => sum + (known.has(key) ? 0 : count),
      record.state.ends.length,
    );
  const [atMs, before] = [clock.nowMs(), reactions()];
  if (observation.connected.length === 0) return null;
  for (const ancestor of isMissing ? ancestorsOf(path).slice(1) : []) await client.create({ path: ancestor });
  if (!(isMissing ? await client.create({ path }) : await client.delete({ path })).ok) return null;
  const isUsed = ({ path: other, session, lastMs, kind }: Use) =>
    other === path &&
    lastMs > atMs &&
    sessions.includes(session) &&
    !isHeld({ kind }) &&
    !repeated.has(exactKey(kind, path));
  const hasReacted = () =>
    reactions() > before || wasRead(watch, atMs, context) || [...record.uses.values()].some(isUsed);
  return observation.until(hasReacted, reactionMs);
}

/** A round has other random names than the control, so a watch without a trial of its own is judged by its siblings. */
function reactionsOf(tried: readonly Watch[], used: ReadonlySet<Watch>): WatchTrial['hasReacted'] {
  const keysOf = (kind: WatchKind, path: string) => [
    `${kind} ${path}`,
    exactKey(kind, path),
    ...similarKeys(siblingsKey(kind, path)),
  ];
  const reactions = new Map<string, boolean>();
  for (const watch of tried)
    for (const key of keysOf(watch.kind, watch.path))
      reactions.set(key, (reactions.get(key) ?? true) && used.has(watch));
  return (kind, path) => keysOf(kind, path).flatMap((key) => reactions.get(key) ?? [])[0] ?? false;
}
