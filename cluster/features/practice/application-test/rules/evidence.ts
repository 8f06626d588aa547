/** Adds to a finding the last requests on its paths, and what they show about its cause. */

import type { PathEvent, TestFinding } from '#api/faults/application-tests.ts';
import { durationText } from '#base/duration-text.ts';
import { hexId } from '#base/ids.ts';
import { parentPath } from '#base/path.ts';
import { generalize } from '#base/path-pattern.ts';
import type { DisplayText } from '#i18n/message.ts';
import { applicationTestMessages as messages } from '#i18n/messages/application-test.en.ts';
import type { RunRecord } from './run-record.ts';

/** The path of these findings is the parent of the znodes. */
const queueKinds: readonly TestFinding['kind'][] = ['candidate', 'ownLock', 'duplicate'];
/** The requests can show why something is missing. Any other finding has its own advice. */
const shortageKinds: readonly TestFinding['kind'][] = ['registration', 'candidate', 'watcher', 'activity'];
const eventsShownMax = 8;
const nameLengthMax = 48;

/** A name can be a whole URL. */
export const shortPath = (path: string): string =>
  path.replace(/[^/]+/g, (name) =>
    name.length > nameLengthMax ? `${name.slice(0, nameLengthMax - 19)}…${name.slice(-18)}` : name,
  );

export function withEvidence(finding: TestFinding, run: RunRecord): TestFinding {
  const events = eventsOf(finding, run);
  if (events.length === 0) return finding;
  const isZnode = finding.kind === 'registration' || finding.kind === 'candidate';
  const isExplained = !shortageKinds.includes(finding.kind) || (run.samples.at(-1)?.connected ?? 0) === 0;
  const cause = isExplained ? null : ((isZnode ? sessionEndCause(events) : null) ?? lostReplyCause(events));
  return { ...finding, advice: cause ?? finding.advice, requests: events.slice(-eventsShownMax) };
}

function eventsOf({ kind, paths }: TestFinding, run: RunRecord): readonly PathEvent[] {
  const { faultAtMs, lostReply } = run.state;
  const zeroMs = lostReply?.atMs ?? faultAtMs ?? run.startedAtMs;
  // The lost reply is the fault, so its path belongs to every finding of its round.
  const patterns = new Set(
    [...paths, ...(lostReply === null ? [] : [lostReply.request.path])].map(generalize),
  );
  const isOnPath = (pattern: string) =>
    patterns.has(pattern) ||
    patterns.has(`${parentPath(pattern)}/*`) ||
    (queueKinds.includes(kind) && patterns.has(parentPath(pattern)));
  return [...run.history]
    .flatMap(([pattern, events]) => (isOnPath(pattern) ? events : []))
    .sort((a, b) => a.atMs - b.atMs)
    .map(({ atMs, session, ...event }) => ({
      offsetMs: Math.round(atMs - zeroMs),
      instance: run.instances.get(session) ?? null,
      session: hexId(session),
      ...event,
    }));
}

/** What has become of an ephemeral znode whose instance has not created it again. Null unless the events show that. */
function sessionEndCause(events: readonly PathEvent[]): DisplayText | null {
  const firstEvents = new Map(events.map(({ session }, index) => [session, index] as const).reverse());
  const isLater = (a: string, b: string) => Number(firstEvents.get(a)) > Number(firstEvents.get(b));
  const laterOf = ({ instance, session }: PathEvent) =>
    events.filter((it) => it.instance === instance && isLater(it.session, session) && it.offsetMs >= 0);
  const isCreation = ({ request, result }: PathEvent) =>
    request.startsWith('create') && result !== 'nodeExists';
  const end = events.findLast((it) => it.request === 'sessionEnd' && !laterOf(it).some(isCreation));
  if (end === undefined) return null;
  const later = laterOf(end);
  const use = later.findLast(
    ({ path, offsetMs, result }) => path === end.path && offsetMs <= end.offsetMs && result !== 'noNode',
  );
  if (use === undefined)
    return later.every(({ offsetMs }) => offsetMs < end.offsetMs) ? messages.notCreatedAgain : null;
  const duration = durationText(end.offsetMs - use.offsetMs);
  return use.result === 'nodeExists'
    ? messages.foundOldZnode({ duration })
    : messages.usedOldZnode({ duration });
}

/** What has followed the lost reply. Null unless the events show a known mistake. */
function lostReplyCause(events: readonly PathEvent[]): DisplayText | null {
  const index = events.findIndex(({ result }) => result === 'lost');
  const lost = events[index];
  if (lost === undefined) return null;
  const named = { request: lost.request, path: shortPath(lost.path) };
  const later = events
    .slice(index + 1)
    .filter((it) => it.instance === lost.instance && generalize(it.path) === generalize(lost.path));
  if (later.length === 0) return messages.notRepeated(named);
  return later.at(-1)?.result === 'nodeExists' ? messages.foundOwnZnode(named) : null;
}
