/** Reads a diagnosis in ordinary words. It does not know the drill, so its result reveals nothing. */

import { causeLabels } from '#api/drills/cause-labels.ts';
import type { Diagnosis } from '#api/drills/drills.ts';
import type { IncidentCause } from '#api/drills/incident-causes.ts';
import { incidentCause } from '#api/drills/incident-causes.ts';
import { chineseGrammar as chinese } from './cause-words.zh.ts';
import { findSettings } from './setting-names.ts';

const disk = /\b(disks?|drives?|volumes?|storage|fsyncs?|i\/?o|file ?system)\b/;
const network = /\b(network|links?|peers?)\b/;
const slow = /\b(slow|latency|delay|lag)/;
const damaged = /\b(corrupt|damage|torn|truncated|bad|broken|invalid|unreadable)/;
const removed = /\b(delet|remov|missing|lost|loss|gone|wiped|erased|empty|blank)/;

/** Each cause has alternatives, and an alternative matches if the text has all its patterns. */
const phrases: Readonly<Record<IncidentCause, readonly (readonly RegExp[])[]>> = {
  processTerminated: [[/\b(crash|(sig)?kill|die[ds]\b|dead\b|down\b|exit|stopped|terminated|not running)/]],
  processPaused: [[/\b(pause|hung|hang|froze|freeze|suspend|sigstop)/]],
  starved: [[/\b(starv|cpu)/]],
  outOfMemory: [[/\b(oom|out ?of ?memory|heap)/]],
  plannedMaintenance: [[/\b(maintenance|planned|rolling restart)/]],
  failoverControllerDown: [[/\b(zkfc|failover controller)/]],
  partition: [[/\b(partition|isolat|cut (\w+ ){0,3}off|net(work)? ?split)/]],
  oneWayLink: [[/\b(one way|one direction|asymmetric|unidirectional)/]],
  partialLinks: [[/\bpartial/, /\b(partition|network|link)/]],
  slowLinks: [[slow, network]],
  unreliableLinks: [[/\b(lossy|flaky|unreliable)/], [/\bpackets?\b/, /\b(los[st]|drop)/]],
  clientLinks: [[/\bclient/, network]],
  unresolvableHost: [[/\b(dns|(un)?resol[uv]|unknown ?host|host ?name)/]],
  diskFull: [[disk, /\b(full|filled)/], [/\b(enospc|(no|out of) (free |disk )?space)/]],
  diskFailing: [[disk, /\b(errors?|failing|faulty)\b/], [/\beio\b/]],
  diskSlow: [[slow, disk]],
  permissionDenied: [[/\b(permission|eacces|chmod|not writ(e)?able|read only)/]],
  corruptLog: [[damaged, /\b((txn)?logs?|wal)\b/], [/\b(crc|checksum)/]],
  corruptSnapshot: [[damaged, /\bsnapshot/]],
  directoryLost: [[removed, /\b(disks?|director(y|ies)|(data)?dirs?|folders?|databases?)\b/]],
  filesDeleted: [[removed, /\b(files?|(txn)?logs?|snapshots?)\b/]],
  writesLost: [
    [/\blos[ts]/, /\bwrites\b/],
    [/\bfsync/, /\b(ignor|lie|lying)/],
  ],
  inconsistentEpochs: [[/epoch/]],
  oldBackup: [[/\b(old|stale|outdated|restored)/, /\b(backup|image|cop(y|ies)|snapshot)/]],
  staleQuorum: [[/\b(old|stale|outdated)/, /\b(quorum|majority|data)\b/]],
  clockSkew: [[/\b(clock|ntp|skew|time (drift|jump)|wrong time\b)/]],
  misconfiguration: [[/\b(mis)?config|\bzoo\.cfg|\bsetting/]],
  wrongMembership: [[/\bmembership/]],
  removedMemberRunning: [[/\bzombie/], [/\b(removed|decommissioned)/, /\b(running|back)\b/]],
  zxidBehindClients: [[/\bzxid/]],
  splitBrain: [[/\b(split brain|(two|2|second) leader)/]],
  applyStalled: [[/\b(apply|applied|state machine)/]],
  divergence: [[/\b(diverg|digest)/], [/\b(differ|inconsistent)/, /\bdata\b/]],
  overload: [
    [/\b(overload|(retry|watch) storm|(high|heavy|much) (load|traffic)|too many requests|noisy client)/],
  ],
  tooManyConnections: [[/\bconnection/, /\b(many|limit|max)/]],
  requestTooLarge: [
    [/\b(too (large|big)|oversize)/],
    [
      /\b(bigger|larger|exceed|over\b|above|huge)/,
      /\b(values?|requests?|responses?|writes?|packets?|payloads?|znodes?)\b/,
    ],
  ],
  deletedByClient: [[/\b(delet|remov)/, /\b(client|app|znode|subtree)/]],
};

/** The words for the key also match these less specific causes. */
const narrows: Readonly<Partial<Record<IncidentCause, readonly IncidentCause[]>>> = {
  partialLinks: ['partition'],
  oneWayLink: ['partition'],
  clientLinks: ['slowLinks', 'unreliableLinks'],
  writesLost: ['directoryLost'],
  oldBackup: ['staleQuorum'],
  deletedByClient: ['misconfiguration'],
  wrongMembership: ['misconfiguration'],
};

const idList = String.raw`\d+(?:(?:\s*(?:[,&]|${chinese.and})\s*|\s+and\s+|\s+)\d+)*\b`;
const leadingMembers = new RegExp(String.raw`^(?:none\b|${idList})`, 'i');
const memberNoun = String.raw`\b(?:members?|servers?|nodes?|on)\s+#?|(?:${chinese.member})\s*`;
/** A role may be a part of the cause, as in "second leader 3", so it stays in the text. */
const afterRole = String.raw`(?<=\b(?:leaders?|followers?|voters?|replicas?|hosts?)\s+\(?|(?:${chinese.role})\s*)`;
const namedMembers = new RegExp(
  String.raw`(?:${memberNoun}|${afterRole})${idList}|${idList}\s*${chinese.afterNumber}`,
  'gi',
);

/** More matching causes are not offered as choices. */
export const choicesMax = 6;

export interface Answer {
  readonly members: number[];
  /** The answer is unambiguous if there is exactly one. */
  readonly causes: readonly IncidentCause[];
  /** The words only resemble those of `causes`, so the operator has to choose even if there is one. */
  readonly isVague: boolean;
  /** The words are the name of the cause or part of its label, so they need no confirmation. */
  readonly isLiteral: boolean;
  /** The sentence, if it names a setting. */
  readonly setting?: string;
}

/** The name or the label of a cause is accepted even if that cause is not among `offered`. */
export function readAnswer(
  sentence: string,
  offered: readonly IncidentCause[] = incidentCause.options,
): Answer {
  const { members, text } = splitMembers(sentence);
  const exact = findCause(text);
  if (exact !== undefined) return { members, causes: [exact], isVague: false, isLiteral: true };
  const words = text.split(/[\s,]+/);
  const rest = words.filter((word) => findCause(word) === undefined).join(' ');
  const matched = matchPhrases(text);
  const causes = matched.filter((cause) => offered.includes(cause));
  const mayBeSetting = causes.every((cause) => cause === 'misconfiguration' || cause === 'processTerminated');
  if (mayBeSetting && findSettings(rest).length > 0)
    return {
      members,
      causes: ['misconfiguration'],
      isVague: false,
      isLiteral: findCause(words[0] ?? '') === 'misconfiguration',
      setting: rest,
    };
  if (causes.length > 0)
    return {
      members,
      causes,
      isVague: false,
      isLiteral: causes.every((cause) => isPartOfLabel(words, cause)),
    };
  const resembles = (cause: IncidentCause) =>
    words.some(
      (word) =>
        word.length > 2 &&
        !/^(the|not|from|have|does|between)$/i.test(word) &&
        ` ${causeLabels[cause].en}`.includes(` ${word.toLowerCase().slice(0, 6)}`),
    );
  return { members, causes: offered.filter(resembles), isVague: true, isLiteral: false };
}

/** The members that a sentence names, and the rest of it. */
export function splitMembers(sentence: string): { readonly members: number[]; readonly text: string } {
  const ids = leadingMembers.exec(sentence)?.[0] ?? sentence.match(namedMembers)?.join() ?? '';
  return {
    members: [...new Set(ids.match(/\d+/g)?.map(Number))],
    text: sentence.replace(leadingMembers, '').replace(namedMembers, '').trim(),
  };
}

/** Null unless the answer has exactly one cause. */
export function diagnosisOf({ members, causes: [cause, other], isVague, setting }: Answer): Diagnosis | null {
  if (cause === undefined || other !== undefined || isVague) return null;
  return { members, cause, ...(setting === undefined ? {} : { setting }) };
}

function isPartOfLabel(words: readonly string[], cause: IncidentCause): boolean {
  const label = causeLabels[cause].en.toLowerCase().split(/[ ()]+/);
  return words.every((word) => label.includes(word.toLowerCase()));
}

/** Chinese has no patterns, so a phrase must contain the label or be a part of it. */
function isInChineseLabel(text: string, cause: IncidentCause): boolean {
  const label = causeLabels[cause].zh;
  return (text.match(/\p{Script=Han}{2,}/gu) ?? []).some(
    (phrase) => label.includes(phrase) || phrase.includes(label),
  );
}

function matchPhrases(text: string): readonly IncidentCause[] {
  const affirmed = text
    .toLowerCase()
    .replaceAll(/[-_]/g, ' ')
    .replaceAll(/n['’]t\b/g, ' not')
    .replaceAll(
      /\b(?:not|no|never) (?!running|resol|writ|appl|being|(?:free |disk )?space)(?:an? |the )?\w+/g,
      '',
    );
  const named = affirmed.split(/[\s,]+/).map(findCause);
  const found = incidentCause.options.filter(
    (cause) =>
      named.includes(cause) ||
      isInChineseLabel(affirmed, cause) ||
      phrases[cause].some((patterns) => patterns.every((pattern) => pattern.test(affirmed))),
  );
  if (found.length < 2 || /\bor\b/.test(affirmed)) return found;
  // In "crashed because the disk is full", the crash is the effect.
  return found.filter(
    (cause) => cause !== 'processTerminated' && !found.some((other) => narrows[other]?.includes(cause)),
  );
}

function findCause(text: string): IncidentCause | undefined {
  return incidentCause.options.find((cause) =>
    [cause, ...Object.values(causeLabels[cause])].some((name) => name.toLowerCase() === text.toLowerCase()),
  );
}
