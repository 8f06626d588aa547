/**
 * A server keeps one watch for each session and path, however many callbacks the client has for it. A second callback
 * shows only in the requests that follow an event. So the control and each recovered round count those requests.
 */

import { applicationTestMessages as messages } from '#i18n/messages/application-test.en.ts';
import { siblingsKey } from '../client-history/recovery-rules.ts';
import type { Observation } from './observation.ts';
import { callbackFindings, exceedsControl, reactionKey } from './rules/callbacks.ts';
import type { Expectation } from './rules/expectation.ts';
import { append, exactKey } from './rules/keys.ts';
import type { Reaction, RunRecord } from './rules/run-record.ts';
import {
  fireWatches,
  isSet,
  listWatches,
  triedMax,
  type Watch,
  type Writer,
  withWriter,
} from './watch-events.ts';

/** A reaction has ended once the watches are set again and no request has followed for `quiet`, or else after `max`. */
const reactionMs = { quiet: 700, max: 3_000 };

interface Context {
  readonly observation: Observation;
  readonly expectation: Expectation;
  readonly client: Writer;
}

/** Fires the watches together, and returns the requests that follow, apart from those of the loops. */
export async function countReactions(
  watches: readonly Watch[],
  { observation, expectation: { repeated }, client }: Context,
): Promise<readonly Reaction[]> {
  if (watches.length === 0) return [];
  const { clock, record, ensemble } = observation;
  const sessions = new Set(observation.connected.map(({ id }) => id));
  const sent = new Map<string, (Pick<Reaction, 'kind' | 'path'> & { readonly session: string })[]>();
  let lastMs = 0;
  const stop = ensemble.onTraffic(({ connections }) => {
    for (const { session, requests = [] } of connections)
      for (const { kind, path } of sessions.has(session) ? requests : []) {
        if ([exactKey, siblingsKey].some((keyOf) => repeated.has(keyOf(kind, path)))) continue;
        append(sent, `${kind} ${path}`, { kind, path, session });
        lastMs = clock.nowMs();
      }
  });
  try {
    const fired = await fireWatches(watches, client);
    lastMs = clock.nowMs();
    await observation.until(
      () => clock.nowMs() - lastMs >= reactionMs.quiet && fired.every((it) => isSet(it, observation)),
      reactionMs.max,
    );
  } finally {
    stop();
  }
  return [...sent.values()].flatMap((requests) => {
    const byOwner = new Map<string, string[]>();
    for (const { session } of requests)
      append(byOwner, String(record.instances.get(session) ?? `session ${session}`), session);
    const most = [...byOwner.values()].reduce((longest, it) => (it.length > longest.length ? it : longest));
    return requests
      .slice(0, 1)
      .map(({ kind, path }) => ({ kind, path, total: requests.length, most: most.length, sessions: most }));
  });
}

/** `record` is that of the judged round. */
export async function compareCallbacks(
  observation: Observation,
  expectation: Expectation,
  record: RunRecord,
) {
  if (expectation.trial.reactions.length === 0) return { findings: [], evidence: [] };
  return withWriter(observation, (client) => runCallbackTrial({ observation, expectation, client }, record));
}

/** A finding needs more requests than the control after each of three events. */
export async function runCallbackTrial(context: Context, record: RunRecord) {
  const { observation, expectation } = context;
  const usual = expectation.trial.reactions;
  observation.waitingFor = messages.waitsForReaction;
  const watches = listWatches(observation)
    .filter(({ kind, path, isMissing }) => !isMissing && expectation.needsWatch(kind, path))
    .slice(0, triedMax.together);
  const together = await countReactions(watches, context);
  const known = new Set(usual.map(reactionKey));
  const compared = new Set(together.filter((it) => known.has(reactionKey(it))).map(({ path }) => path));
  const excess = new Set(together.filter(exceedsControl(usual)).map(({ path }) => path));
  const own = watches.filter(({ path }) => excess.has(path));
  const suspects = excess.size === 0 ? [] : own.length > 0 ? own : watches;
  // A client may merge simultaneous events in one run and not in another, and a callback may run only once.
  for (const watch of suspects.slice(0, triedMax.oneByOne)) {
    const first = (await countReactions([watch], context)).filter(exceedsControl(usual));
    const second = first.length === 0 ? [] : await countReactions([watch], context);
    const reaction = second
      .filter(exceedsControl(usual))
      .find(({ kind, path }) => first.some((it) => it.kind === kind && it.path === path));
    if (reaction !== undefined) record.repeatedReactions.push({ path: watch.path, reaction });
  }
  const findings = callbackFindings(usual, record);
  const count = watches.filter(({ path }) => compared.has(path)).length;
  return { findings, evidence: count === 0 || findings.length > 0 ? [] : [messages.reactions({ count })] };
}
