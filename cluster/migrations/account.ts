/**
 * Gives the failures of a format 1 recording, and the lanes of an earlier drill report, their present shape. Every text
 * is kept. A figure that the recording lacks becomes unknown, or a lower bound of what the recording shows.
 */
import { openingMessages } from '#i18n/messages/opening.en.ts';
import { repairMessages } from '#i18n/messages/repair.en.ts';
import { changeMapping, isMapping, type Mapping } from './mapping.ts';

const fieldsOf = (value: unknown): Mapping => (isMapping(value) ? value : {});
const listOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);
const recordsOf = (value: unknown): readonly Mapping[] => listOf(value).filter(isMapping);

/** A value that is not a failure of format 1 is returned as it is, for the schema to judge. */
export function migrateFailure(stored: unknown): unknown {
  if (!isMapping(stored) || !Array.isArray(stored['sentences'])) return stored;
  const { sentences: _sentences, recovery: _recovery, marks: _marks, isOver, account, ...failure } = stored;
  const { answers: _answers, ...facts } = isMapping(account) ? account : factsOfSentences(stored);
  return {
    ...failure,
    account: {
      outstanding: [],
      ...facts,
      clients: recordsOf(facts['clients']).map((client) => ({ outcome: client['text'], ...client })),
      summary: summaryOf(stored, facts, isOver === true),
    },
  };
}

/** The first recordings have three sentences, and perhaps the times of the events and the effects on the data. */
function factsOfSentences(stored: Mapping): Mapping {
  const [cause = '', service = ''] = listOf(stored['sentences']);
  const texts: Mapping = { cause, election: service, repair: repairMessages.unspecified };
  const marks = recordsOf(stored['marks']);
  // The end was not recorded, so the last recorded time is used instead.
  const lastAtMs = Math.max(
    Number(stored['lastCauseAtMs'] ?? stored['atMs']),
    ...marks.map(({ atMs }) => Number(atMs)),
  );
  return {
    endedAtMs: stored['isOver'] === true ? lastAtMs : null,
    events: [
      ...marks.map((mark) => ({ ...mark, text: texts[String(mark['kind'])] })),
      ...listOf(stored['recovery']).map((text) => ({ kind: 'data', atMs: lastAtMs, text })),
    ],
    data: [],
    clients: [],
    clientCount: 0,
    hasUndismissedLoss: false,
    isChanging: stored['isOver'] !== true,
  };
}

function summaryOf(stored: Mapping, facts: Mapping, isOver: boolean): Mapping {
  const [headline = '', service = '', clients = ''] = listOf(stored['sentences']);
  const losses = recordsOf(facts['data']).filter(({ kind }) => kind !== 'discarded');
  const lostWrites = losses.flatMap(({ kind, count }) => (kind === 'lost' ? Number(count) : []));
  const summary = {
    headline,
    service,
    data: '',
    clients,
    writesStopped: { durationMs: 0, isOngoing: false, isLowerBound: true },
    writesLost: {
      count: lostWrites.length === 0 ? null : lostWrites.reduce((sum, count) => sum + count),
      isLowerBound: lostWrites.length > 0,
    },
    sessionsLost: recordsOf(facts['clients']).filter(({ end }) => end !== null).length,
    losses: losses.map(({ text }) => text),
    workload: null,
    repair: null,
    timeToHealth: null,
    comparison: null,
    ...fieldsOf(fieldsOf(stored['account'])['answers']),
    ...fieldsOf(facts['summary']),
  };
  const opening = {
    severity: severityOf(summary, losses.length > 0),
    headline: summary.headline,
    reason: summary.service,
    state: stored['state'] ?? (isOver ? openingMessages.over : ''),
    isResolved: isOver && listOf(facts['outstanding']).length === 0,
    otherLosses: summary.losses,
    stoppedAtMs: null,
  };
  return { opening, notes: listOf(summary.losses).map((text) => ({ text, isLoss: true })), ...summary };
}

function severityOf({ sessionsLost, writesStopped }: Mapping, hasLostData: boolean): string {
  if (hasLostData) return 'data';
  if (Number(sessionsLost) > 0) return 'session';
  return Number(fieldsOf(writesStopped)['durationMs']) > 0 ? 'writes' : 'degraded';
}

/** `engine` is that of the report that holds the lanes. */
export function migrateLanes(stored: unknown, engine: unknown): unknown {
  return isMapping(stored) ? { engine, ...stored } : stored;
}

/** Each client is a group of its own, and the list of outstanding items is all that is known of their number. */
export function withClientGroups(failure: Mapping): Mapping {
  const account = changeMapping(failure['account'], (facts) => ({
    ...facts,
    clientGroups: recordsOf(facts['clients']).map(({ firstMember, lastMember, end, ...client }) => ({
      ...client,
      count: 1,
      firstMembers: [firstMember],
      lastMembers: [lastMember],
      hasEnded: end !== null,
    })),
    outstandingCount: { count: listOf(facts['outstanding']).length, isLowerBound: true },
  }));
  return { ...failure, account };
}
