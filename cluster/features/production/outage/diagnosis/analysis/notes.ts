/** Explains well-known messages, and quotes the last errors that no rule understands. */

import type { LogNote } from '#api/outage/outage-diagnosis.ts';
import { fixText } from '#api/outage/outage-fixes.ts';
import { concatText } from '#i18n/message.ts';
import { diagnosisMessages as messages } from '#i18n/messages/diagnosis.en.ts';
import { isError } from '../input/errors.ts';
import type { Entry, Evidence } from '../input/evidence.ts';
import { withoutNumbers } from '../input/tally.ts';
import { dataCode, foreignFrame } from '../input/writers.ts';
import type { CauseFinding, ErrorSignature, KnownMessage } from '../rules/cause-rule.ts';
import {
  independentErrors,
  knownErrors,
  knownMessageIn,
  knownMessages,
  positionOf,
  serverErrors,
} from '../rules/known-messages.ts';
import { rules } from '../rules/rules.ts';
import type { Ensemble, Participant } from '../servers/ensemble.ts';
import { serverText } from '../servers/names.ts';
import { evidenceOf, hasResponded, recoveredAt, statusOf } from '../servers/queries.ts';
import { collected } from '../servers/running-state.ts';
import { signOf } from '../servers/signs.ts';
import { causeOfSignature } from './findings.ts';
import { warningsAboutJoining } from './frequent-warnings.ts';
import { isOnlySymptom } from './missing-evidence.ts';
import { concernsData, stopsServer, vaguenessOf } from './ranking.ts';
import { followsRequestedStop } from './requested-stop.ts';
import { selectFix } from './select-fix.ts';

const accountsMax = 2;
const errorsMax = 3;
/** A server that cannot join tries again at least once a minute. */
const recurrenceMsMax = 120_000;

/** systemd also reports this if the unit's own stop command has killed the process. */
const failedUnit = /\.service:? (?:entered )?failed/i;

const byTime = (a: Entry, b: Entry) => (a.at ?? 0) - (b.at ?? 0);

export function findNotes(
  ensemble: Ensemble,
  evidence: Evidence,
  findings: readonly CauseFinding[],
): LogNote[] {
  const joining = joiningNotes(ensemble);
  const isRepeated = (note: LogNote) =>
    note.evidence.some(({ text }) => joining.some((it) => it.evidence.some((line) => line.text === text)));
  return [...joining, ...errorNotes(ensemble, evidence, findings).filter((note) => !isRepeated(note))];
}

/** Quotes what a running server that has not joined the quorum and its leader keep logging. */
function joiningNotes(ensemble: Ensemble): readonly LogNote[] {
  const { servers } = ensemble;
  if (!servers.some((it) => statusOf(it)?.mode === 'leader')) return [];
  const waiting = servers.filter(
    (it) => !hasResponded(it) && (statusOf(it) !== undefined || collected(it, 'process') === 'running'),
  );
  // The clocks of two hosts may differ, so each log is compared with its own end.
  const warnings = waiting.flatMap((it) =>
    warningsAboutJoining(
      it,
      ensemble,
      ({ server, entry, count }) => count > 1 && (server.lastAt ?? 0) - (entry.at ?? 0) <= recurrenceMsMax,
    ),
  );
  return [...new Map(warnings.map((it) => [it.entry, it])).values()].map(({ server, entry, count }) => {
    const frequent = messages.logsMostOften({ server: serverText(server, server.id), count });
    const [explanation] = knownMessageIn(entry.text) ?? [];
    return {
      kind: explanation === undefined ? 'notUnderstood' : 'explained',
      what: explanation === undefined ? frequent : concatText`${frequent} ${explanation}`,
      evidence: [...evidenceOf({ entry, index: 0 })],
    };
  });
}

function errorNotes(
  { participants }: Ensemble,
  { otherErrors }: Evidence,
  findings: readonly CauseFinding[],
): LogNote[] {
  const hasCause = findings.some(({ isActive }) => isActive);
  const unused = participants.flatMap((it) => unusedEntries(it, findings));
  const entries = [...(hasCause ? [] : otherErrors), ...unused].sort(byTime);
  const explained = hasCause
    ? explainBesideCauses(findings, [...otherErrors, ...unused])
    : explain(entries, knownMessages);
  // Curator and Kafka report a client that continues without SASL as a failed authentication.
  const lacksSasl = entries.some(({ text }) => text.includes('server without SASL'));
  const unknown = entries.filter(
    (entry) =>
      (entry.level === 'warn' || isError(entry)) &&
      !(lacksSasl && /Authentication failed$|\] Auth failed\./m.test(entry.text)) &&
      knownMessageIn(entry.text) === undefined,
  );
  const errors = hasCause || unknown.some(isError) ? unknown.filter(isError) : unknown;
  const last = lastDistinct(errors);
  // The launcher's errors, such as `The input line is too long`, have neither a level nor the words of an error.
  const output = entries.filter(({ isLogged, text }) => !isLogged && knownMessageIn(text) === undefined);
  const possible = hasCause ? undefined : possibleCause(participants, [...errors, ...output]);
  const evidence = last
    .filter((entry) => entry !== possible?.entry)
    .flatMap((entry) => evidenceOf({ entry, index: 0 }));
  const quoted: LogNote[] =
    evidence.length === 0 ? [] : [{ kind: 'notUnderstood', what: messages.notUnderstood, evidence }];
  if (!hasCause && last.some(({ text }) => dataCode.test(text)))
    quoted.push({
      kind: 'explained',
      what: messages.inDataCode({ fix: fixText('unreadableData') }),
      evidence: [],
    });
  const explanations = explained.slice(0, accountsMax);
  const hasKnownError = explanations.some(({ what }) => knownErrors.some(([known]) => known === what));
  return [
    ...(possible ? [possible.note] : []),
    ...(errors.some(isError) && !hasKnownError ? [...quoted, ...explanations] : [...explanations, ...quoted]),
  ];
}

const precedes = (a: Entry, b: Entry): boolean =>
  a.file === b.file && a.at === b.at ? (a.numbers[0] ?? 0) < (b.numbers[0] ?? 0) : byTime(a, b) < 0;

/**
 * Explains the errors that belong to no cause. The result is empty if a cause concerns the data. If one has stopped a
 * server, only its earlier errors count, such as the failed `reconfig` that left its id out of the list. A fix that
 * the result already gives is not repeated.
 */
function explainBesideCauses(
  findings: readonly CauseFinding[],
  others: readonly Entry[],
): readonly LogNote[] {
  const active = findings.filter(({ isActive }) => isActive);
  const causes = active.filter((finding) => !isOnlySymptom(finding));
  if (causes.some(concernsData)) return [];
  const fatal = causes.filter(stopsServer);
  const isEarlier = (entry: Entry) =>
    fatal.every(({ entries: [first] }) => first !== undefined && precedes(entry, first));
  const known = causes.length === 0 ? knownErrors : fatal.length > 0 ? serverErrors : independentErrors;
  const fixes = active.map((finding) => String(selectFix(finding).fix));
  const entries = [...others, ...active.flatMap((it) => it.entries)].filter(isEarlier).sort(byTime);
  return explain(entries, known).filter(({ what }) => !fixes.includes(String(what)));
}

/** A server also mentions a feature when nothing has failed, as in `reconfig feature is disabled, skip …`. */
const isRoutine = ({ level, isLogged, text }: Entry) =>
  isLogged && (level === 'info' || level === 'debug') && !/Exception|Error/.test(text);

/** Quotes the last entry with each of the messages. */
function explain(entries: readonly Entry[], known: readonly KnownMessage[]): readonly LogNote[] {
  const latest = new Map(entries.map((entry) => [knownMessageIn(entry.text)?.[1], entry]));
  return known.flatMap(([what, pattern]) => {
    const entry = latest.get(pattern);
    if (entry === undefined || (isRoutine(entry) && serverErrors.some((it) => it[1] === pattern))) return [];
    return {
      kind: 'explained',
      what,
      evidence: [...evidenceOf({ entry, index: positionOf(pattern, entry.text) })],
    };
  });
}

/** A rule for a failed server knows one of the errors, but nothing shows that it has stopped a server. */
function possibleCause(participants: readonly Participant[], errors: readonly Entry[]) {
  const known = participants
    .flatMap(({ observations }) => observations)
    .filter(({ entry, signature }) => {
      const { scope } = signature as ErrorSignature;
      return (
        errors.includes(entry) &&
        (scope === 'startup' || (scope === 'process' && !foreignFrame.test(entry.text)))
      );
    });
  const [observation] = known.sort(
    (a, b) => vaguenessOf(a.signature as ErrorSignature) - vaguenessOf(b.signature as ErrorSignature),
  );
  const cause = observation && causeOfSignature.get(observation.signature);
  if (observation === undefined || cause === undefined || rules[cause].needsData) return undefined;
  const { entry, values } = observation;
  const variant = observation.signature as ErrorSignature;
  if (!variant.isGeneric) return undefined;
  const evidence = [...evidenceOf(observation)];
  const { fix } = selectFix({
    cause,
    scope: 'startup',
    variant,
    isActive: true,
    server: undefined,
    member: null,
    values,
    evidence,
    entries: [entry],
  });
  const note: LogNote = { kind: 'explained', what: messages.possibleCause({ fix }), evidence };
  return { entry, note };
}

/** The entries since the last recovery that belong to no finding. */
function unusedEntries(participant: Participant, findings: readonly CauseFinding[]): readonly Entry[] {
  const causes = new Set(findings.map(({ cause }) => cause));
  const quoted = new Set(findings.flatMap(({ entries }) => entries.map(({ text }) => text)));
  const since = recoveredAt(participant) ?? 0;
  const isOrdinaryStop = (entry: Entry) =>
    failedUnit.test(entry.text) && followsRequestedStop(participant, entry);
  return participant.streams.flatMap(({ observations, entries }) => {
    const used = observations.filter((it) => {
      const cause = causeOfSignature.get(it.signature);
      return cause === undefined ? causes.size > 0 && signOf(it)?.sign !== 'fact' : causes.has(cause);
    });
    const usedEntries = new Set(used.map(({ entry }) => entry));
    return entries.filter(
      (entry) =>
        (entry.at ?? since) >= since &&
        !usedEntries.has(entry) &&
        !quoted.has(entry.text) &&
        !isOrdinaryStop(entry),
    );
  });
}

/** Errors that differ only in times, ids and addresses are the same. */
function lastDistinct(entries: readonly Entry[]): readonly Entry[] {
  const byKind = new Map<string, Entry>();
  for (const entry of entries) {
    const kind = withoutNumbers(entry.text.split('\n', 2).join());
    byKind.delete(kind);
    byKind.set(kind, entry);
  }
  return [...byKind.values()].slice(-errorsMax);
}
