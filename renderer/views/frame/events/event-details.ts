/** Formats the `facts` of an event. Unknown facts are omitted. */

import type { EnsembleEvent } from '#api/history/ensemble-event.ts';
import { hexId } from '#base/ids.ts';
import { type DisplayText, isDisplayText, termText } from '#i18n/message.ts';
import type { NumberFormats } from '#renderer/format/numbers.ts';
import type { Translate } from '#renderer/i18n/translate.ts';
import { triggerLabels } from '../../recovery-screen/backups/trigger-labels.ts';

type Facts = EnsembleEvent['facts'];
type Fact = NonNullable<Facts[string]>;

export interface EventDetail {
  readonly text: DisplayText;
  /** The text comes from the server and is not localized yet. */
  readonly isServerText: boolean;
}

interface Context {
  readonly t: Translate;
  readonly formats: NumberFormats;
  readonly facts: Facts;
}

type Formatter = (fact: Fact, context: Context) => string;

const formatMembers = (fact: Fact) => String(fact).split(',').join(', ');

/** In display order. */
const formatters: Readonly<Record<string, Formatter>> = {
  address: String,
  term: (fact, { t }) => t('fact.term', { term: Number(fact) }),
  withoutLeaderMs: (fact, { t, formats }) =>
    t('fact.withoutLeader', { span: formats.duration(Number(fact)) }),
  total: (fact, { t, facts }) =>
    t('fact.working', { working: Number(facts['working']), total: Number(fact) }),
  faults: (fact, { t }) => t('fact.faults', { count: Number(fact) }),
  members: (fact, { t }) => t('fact.members', { count: Number(fact) }),
  voters: (fact, { t }) => t('fact.voters', { members: formatMembers(fact) }),
  learners: (fact, { t }) => t('fact.learners', { members: formatMembers(fact) }),
  removed: (fact, { t }) =>
    typeof fact === 'number'
      ? t('fact.removed', { count: fact })
      : t('fact.removedMembers', { members: formatMembers(fact) }),
  founded: (_, { t }) => t('fact.bootstrapped'),
  forced: (_, { t }) => t('fact.forced'),
  exitCode: (fact, { t }) => t('fact.exitCode', { code: Number(fact) }),
  signal: String,
  pid: (fact, { t }) => t('process.pid', { pid: String(fact) }),
  index: (fact, { t }) => t('fact.index', { index: Number(fact) }),
  first: (fact, { t }) => t('fact.first', { index: Number(fact) }),
  sizeBytes: (fact, { formats }) => formats.bytes(Number(fact)),
  diskBytes: (fact, { t, formats }) => t('fact.onDisk', { size: formats.bytes(Number(fact)) }),
  bytes: (fact, { formats }) => formats.bytes(Number(fact)),
  tookMs: (fact, { t, formats }) => t('fact.took', { span: formats.duration(Number(fact)) }),
  troubledMs: (fact, { t, formats }) => t('fact.after', { span: formats.duration(Number(fact)) }),
  from: (fact, { t }) => t('fact.from', { member: String(fact) }),
  to: (fact, { t }) => t('fact.to', { member: String(fact) }),
  clients: (fact, { t }) => t('fact.clients', { count: Number(fact) }),
  operationsPerSecond: (fact, { t }) => t('fact.perSecond', { count: Number(fact) }),
  acknowledged: (fact, { t }) => t('fact.acknowledged', { count: Number(fact) }),
  lost: (fact, { t }) => t('fact.lost', { count: Number(fact) }),
  unverified: (fact, { t }) => t('fact.unverified', { count: Number(fact) }),
  added: (fact, { t }) => t('fact.added', { count: Number(fact) }),
  changed: (fact, { t }) => t('fact.changed', { count: Number(fact) }),
  written: (fact, { t }) => t('fact.written', { count: Number(fact) }),
  givenUp: (fact, { t }) => t('fact.fencedMembers', { members: formatMembers(fact) }),
  zxid: (fact) => `zxid ${/^\d+$/.test(String(fact)) ? hexId(String(fact)) : String(fact)}`,
  zxidBefore: (fact, { t }) => t('fact.previously', { value: String(fact) }),
  withinMs: (fact, { t, formats }) => t('fact.within', { span: formats.elapsed(Number(fact)) }),
  why: (fact, { t }) => {
    const label = Object.entries(triggerLabels).find(([trigger]) => trigger === fact)?.[1];
    return label === undefined ? '' : t(label);
  },
  groups: String,
  connect: String,
  path: String,
  name: String,
  archive: String,
};

const serverTextFacts = new Set(['reason', 'problem', 'what', 'done']);

/** Facts that repeat the event's summary or add nothing to it. */
const omittedFacts: Partial<Record<EnsembleEvent['kind'], readonly string[]>> = {
  treeRestored: ['path'],
  changeStarted: ['step'],
  changeFinished: ['step'],
  recoveryStep: ['step'],
};

export function formatEventDetails(
  { t, formats }: Omit<Context, 'facts'>,
  { kind, facts, finding }: EnsembleEvent,
): readonly EventDetail[] {
  const omitted = new Set(omittedFacts[kind]);
  const formatted = Object.entries(formatters).flatMap(([name, format]): readonly EventDetail[] => {
    const fact = facts[name];
    if (fact === undefined || fact === null || fact === '' || fact === false || omitted.has(name)) return [];
    const text = format(fact, { t, formats, facts });
    return text === '' ? [] : [{ text, isServerText: false }];
  });
  const { step } = facts;
  const steps =
    typeof step === 'string' && !omitted.has('step') ? [{ text: termText(step), isServerText: true }] : [];
  const serverTexts = Object.entries(facts).flatMap(([name, fact]): readonly EventDetail[] =>
    serverTextFacts.has(name) && isDisplayText(fact) && fact !== '' && finding === undefined
      ? [{ text: fact, isServerText: true }]
      : [],
  );
  return [...formatted, ...steps, ...serverTexts];
}
