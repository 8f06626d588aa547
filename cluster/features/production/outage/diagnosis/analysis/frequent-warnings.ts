/** Finds what a server that does not join, and its leader, log most often. It needs no rule for the message. */
import { secretRemover } from '#base/secrets.ts';
import { parseHeader, traceLineKind } from '#features/shared/process-logs/layouts.ts';
import { logNoteMessages } from '#i18n/messages/log-note.en.ts';
import type { Entry } from '../input/evidence.ts';
import { withoutNumbers } from '../input/tally.ts';
import { knownMessageIn } from '../rules/known-messages.ts';
import type { Ensemble, Participant } from '../servers/ensemble.ts';
import { statusOf } from '../servers/queries.ts';
import { displayed } from './merged-log.ts';

export interface FrequentWarning {
  readonly server: Participant;
  readonly count: number;
  /** The last occurrence. */
  readonly entry: Entry;
  /** The message and its exception, without the time, the thread and secrets. */
  readonly message: string;
}

/** Whether a warning has begun with the start in question. */
export type IsNew = (warning: FrequentWarning) => boolean;

const messageLengthMax = 300;
const samePassMsMax = 100;
/** A server that is not serving closes the connection of every client. That is an effect, and never the cause. */
const clientConnection = /NIOWorkerThread|nioEventLoop|epollEventLoop|(?:NIO|Netty)ServerCnxn\b/;
const routine = [logNoteMessages.routine, logNoteMessages.notServing, logNoteMessages.clientLeft];

/** Apache's and Debian's layouts end their header with ` - `, and Kafka's has the logger after the message. */
function firstLineOf({ text }: Entry): string {
  const [line = ''] = text.split('\n', 1);
  return line
    .slice(parseHeader(line)?.length ?? 0)
    .replace(/^.*?\] -+ /, '')
    .replace(/ \(org\.apache\.[\w.$]+\)$/, '');
}

function exceptionOf({ text }: Entry): string | undefined {
  const [, second = ''] = text.split('\n', 2);
  return traceLineKind(second) === 'exception' ? second.trim() : undefined;
}

export function messageOf(entry: Entry): string {
  const exception = exceptionOf(entry);
  const text = firstLineOf(entry).replace(/:? *$/, '') + (exception === undefined ? '' : `: ${exception}`);
  return displayed(secretRemover([text]).fromText(text), messageLengthMax);
}

const inLogOrder = ({ entry: a }: FrequentWarning, { entry: b }: FrequentWarning): number =>
  (a.at ?? 0) - (b.at ?? 0) || (a.numbers[0] ?? 0) - (b.numbers[0] ?? 0);

const exceptionsFirst = ({ entry: a }: FrequentWarning, { entry: b }: FrequentWarning): number =>
  Number(exceptionOf(b) !== undefined) - Number(exceptionOf(a) !== undefined);

/**
 * Of warnings that a loop logs about equally often, one with an exception says the most. The warning that was
 * logged just before it can give the reason. Without an exception, the first of the last pass is taken for the cause
 * of the others, although the log can end in the middle of a pass.
 */
function mostFrequent(server: Participant, isNew: IsNew): readonly FrequentWarning[] {
  const byMessage = new Map<string, FrequentWarning>();
  for (const { count, last: entry } of server.streams.flatMap(({ tally }) => [...tally.warnings.values()])) {
    const [what] = knownMessageIn(entry.text) ?? [];
    if (clientConnection.test(entry.text.split('\n', 1)[0] ?? '') || routine.some((it) => it === what))
      continue;
    const warning = { server, count, entry, message: messageOf(entry) };
    const kind = withoutNumbers(firstLineOf(entry));
    // The standard output can repeat the log.
    if (isNew(warning) && count > (byMessage.get(kind)?.count ?? 0)) byMessage.set(kind, warning);
  }
  const warnings = [...byMessage.values()];
  const highest = Math.max(...warnings.map(({ count }) => count));
  const tied = warnings.filter(({ count }) => count >= 0.8 * highest).sort(inLogOrder);
  const [first] = tied.toSorted(exceptionsFirst);
  if (first === undefined) return [];
  const precedes = (other: FrequentWarning) =>
    inLogOrder(other, first) < 0 && (first.entry.at ?? 0) - (other.entry.at ?? 0) <= samePassMsMax;
  return [...tied.filter(precedes).slice(-1), first];
}

/** The warning of the server comes first, and then that of the leader. */
export function warningsAboutJoining(
  server: Participant,
  { servers }: Ensemble,
  isNew: IsNew,
): readonly FrequentWarning[] {
  const leaders = servers.filter((it) => it !== server && statusOf(it)?.mode === 'leader');
  return [server, ...leaders].flatMap((it) => mostFrequent(it, isNew));
}

/** Whether this log, from before a start, already has the warning. */
export const isLoggedIn = (log: string, { entry }: FrequentWarning): boolean => {
  const [first = '', second = ''] = [firstLineOf(entry), entry.text.split('\n', 2)[1]];
  const earlier = withoutNumbers(log);
  return [first, second].every((line) => earlier.includes(withoutNumbers(line)));
};
