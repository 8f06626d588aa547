/** Decides whether an error in a log is still active, or is history because a recovery follows it. */
import type { Observation } from '../input/evidence.ts';
import type { ErrorSignature, Scope } from '../rules/cause-rule.ts';
import type { Ensemble, Participant } from '../servers/ensemble.ts';
import {
  documentsOf,
  hasResponded,
  hasStopped,
  isServing,
  recoveredAt,
  serverWithId,
  servingVoters,
  signsOf,
  statusOf,
} from '../servers/queries.ts';
import { type Sign, signOf } from '../servers/signs.ts';

/** The last occurrence of an error in one log. */
export interface LastError {
  readonly ensemble: Ensemble;
  readonly reporter: Participant;
  readonly signature: ErrorSignature;
  readonly last: Observation;
  readonly previous: Observation | undefined;
  /** The observations of the reporter that follow it. */
  readonly later: readonly Observation[];
  readonly hasRecovered: boolean;
  /** The other server that the error names. */
  readonly peer: number | null;
}

/** An error that leaves the server running is history once the log continues without it for this long. */
const quietMs = 10 * 60_000;
/** This delay is twice the default timeout of a connection to an election port. */
const lateMs = 10_000;
/** The Java client tries again within two seconds. */
const retryMs = 3_000;
/** An attempt to connect can last as long as the session timeout. */
const clientRetryMaxMs = 120_000;
/** Requests of the expired session can fail for this long after the client has opened a new one. */
const oldSessionErrorsMs = 2_000;

const isQuiet = ({ reporter, last }: LastError): boolean =>
  last.entry.at !== null && (reporter.lastAt ?? 0) - last.entry.at > quietMs;

const hasRestarted = ({ last, later }: LastError): boolean =>
  later.some((it) => it.entry.run !== last.entry.run && signOf(it) !== null);

/** A later process has failed in another way or has reached an election, without this error. */
function isSuperseded({ last, later }: LastError): boolean {
  return later.some((observation) => {
    const sign = signOf(observation);
    return observation.entry.run !== last.entry.run && (sign?.sign === 'exit' || sign?.role === 'looking');
  });
}

/** Every voter has answered `srvr` with its role, even if it is not known which response is whose. */
const haveAllResponded = ({ ensemble, reporter }: LastError): boolean =>
  statusOf(reporter)?.mode !== null &&
  !documentsOf(reporter, 'outdatedStatus').length &&
  servingVoters(ensemble).filter(hasResponded).length >= ensemble.voterCount;

function isProcessRecovered(error: LastError): boolean {
  const { reporter, last, later, hasRecovered } = error;
  // Standard error has no times. The log of a process that died there ends without a trace.
  if (last.entry.at === null && reporter.lastAt !== null) return hasResponded(reporter);
  if (hasRecovered || (isServing(reporter) && isQuiet(error))) return true;
  // A process that has lost a thread can still answer `srvr`.
  if (hasResponded(reporter)) return reporter.history.loggedState !== 'serving' || hasRestarted(error);
  if (haveAllResponded(error)) return true;
  // A full disk or a small heap is not cured by a later start that fails differently.
  return (
    later.some((it) => it.entry.run !== last.entry.run && signOf(it)?.role === 'looking') &&
    isElectionLong(error)
  );
}

/** The last process has looked for a leader for some time, so it would have repeated the error by now. */
function isElectionLong({ later }: LastError): boolean {
  return later.some(({ signature }) => signature.keyword === 'Notification time out');
}

/** Whether a later observation of the reporter has one of the signs and concerns the peer. */
function isFollowedBy({ later, last, peer }: LastError, kinds: readonly Sign['sign'][], text = ''): boolean {
  return later.some((observation) => {
    const { entry, values } = observation;
    const isAboutPeer = peer === null || Number(values['peer']) === peer;
    const hasSign = kinds.some((kind) => signOf(observation)?.sign === kind);
    return hasSign && isAboutPeer && entry !== last.entry && entry.text.includes(text);
  });
}

function isPeerRecovered(error: LastError): boolean {
  const { ensemble, reporter, signature, last, hasRecovered, peer } = error;
  if (haveAllResponded(error)) return true;
  // A refused connection has got further than one that timed out or whose name did not resolve.
  const isElectionError = peer !== null && last.entry.text.includes('channel to');
  if (isElectionError && isFollowedBy(error, ['unreachable'], 'Connection refused')) return true;
  const subject = serverWithId(ensemble, peer);
  if (subject === undefined || subject === reporter || subject.history.state === 'unknown')
    return isAbsentPeerRecovered(error);
  const at = (last.entry.at ?? 0) - (signature.isLate ? lateMs : 0);
  const lastAt = subject.lastAt ?? at;
  const isSubjectBack =
    hasResponded(subject) ||
    (recoveredAt(subject) ?? -1) >= at ||
    (isServing(subject) && lastAt > at && !hasStopped(subject, ensemble));
  const isReporterBack = hasRecovered || ['serving', 'unknown'].includes(reporter.history.state);
  // A stopped peer times out or loses its name, which is no fault once the others have formed a quorum.
  const hasEnded =
    hasRecovered && lastAt < at && subject.history.state !== 'notServing' && !signature.isSilence;
  return isReporterBack && (isSubjectBack || hasEnded);
}

/** The peer's own files are not in the evidence. */
function isAbsentPeerRecovered(error: LastError): boolean {
  const { reporter, signature, last, later, hasRecovered, peer } = error;
  const hasContact = isFollowedBy(error, signature.isSilence ? ['joined'] : ['joined', 'contact']);
  // A log that is complete since the start would show the peer's first vote.
  const { run } = last.entry;
  const isComplete = reporter.observations.some((it) => it.signature.startsProcess && it.entry.run === run);
  const isStillAbsent = peer !== null && isComplete && !hasContact && later.at(-1)?.entry.run === run;
  if (isStillAbsent && last.values['host'] !== undefined) return false;
  if (hasRecovered || (hasResponded(reporter) && reporter.history.loggedState !== 'serving')) return true;
  return reporter.history.state !== 'notServing' && (hasContact || isQuiet(error));
}

/** The refused clients have stopped trying, and the server has accepted others since. */
function hasStoppedRecurring({ reporter, signature, last, previous, later }: LastError): boolean {
  const at = last.entry.at ?? Number.POSITIVE_INFINITY;
  const intervalMs = at - (previous?.entry.at ?? at);
  const hasServed = later.some((it) => signOf(it)?.sign === 'session' || it.values['zxid'] !== undefined);
  return (
    signature.recurs === true && hasServed && (reporter.lastAt ?? 0) - at > Math.max(retryMs, 2 * intervalMs)
  );
}

/** A follower that was briefly behind has since passed the zxid that the client had seen. */
function hasCaughtUp({ reporter, last }: LastError): boolean {
  return (documentsOf(reporter, 'status').at(-1)?.zxid ?? -1) >= Number(last.values['seenZxid']);
}

const isRequestRecovered = (error: LastError): boolean =>
  isQuiet(error) ||
  hasStoppedRecurring(error) ||
  hasCaughtUp(error) ||
  (hasRestarted(error) && isServing(error.reporter));

/** A client that logs only warnings does not log its new session. */
function isClientRecovered(error: LastError): boolean {
  const { ensemble, reporter, signature, last } = error;
  const at = last.entry.at ?? Number.POSITIVE_INFINITY;
  const connectedAt = signsOf(reporter, 'connected').at(-1)?.entry.at ?? Number.NEGATIVE_INFINITY;
  const isTimed = last.entry.isLogged && at > connectedAt;
  if (signature.isLate && isTimed && at - connectedAt < oldSessionErrorsMs) return true;
  const hasStoppedRetrying = (reporter.lastAt ?? 0) - at > clientRetryMaxMs;
  const isServerBack = ensemble.servers.some(
    (server) => isServing(server) && (recoveredAt(server) ?? 0) > at,
  );
  return (
    isQuiet(error) ||
    (signature.isTransient === true && (isServerBack || (signature.recurs === true && hasStoppedRetrying)))
  );
}

const recoveryTests: Readonly<Record<Scope, (error: LastError) => boolean>> = {
  startup: (error) =>
    error.hasRecovered || isServing(error.reporter) || isSuperseded(error) || haveAllResponded(error),
  process: isProcessRecovered,
  peer: isPeerRecovered,
  latency: isRequestRecovered,
  request: isRequestRecovered,
  quorum: ({ hasRecovered }) => hasRecovered,
  client: isClientRecovered,
};

export function isResolved(error: LastError): boolean {
  const { signature, last, later } = error;
  return later.some((it) => signature.isClearedBy?.(it, last)) || recoveryTests[signature.scope](error);
}
