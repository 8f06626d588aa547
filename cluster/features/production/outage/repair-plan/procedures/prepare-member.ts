/** The actions that make one server ready to start. */
import { type Action, act, type MemberAction } from '../actions.ts';
import { holds, isUnknown } from '../predicates.ts';
import type { Member } from '../situation.ts';

export type DataHandling = 'keep' | 'clear' | 'install';

/** A consequence ends with its cause. */
export const adviceFor = (member: Member): readonly Action[] =>
  member.faults
    .filter(({ isConsequence, needsData }) => !isConsequence && !(needsData && isUnknown(member)))
    .map((fault) => ({ kind: 'advice', member, fault }));

/** The changes to the files of a stopped server. The caller installs a recovered directory. */
function changesFor(member: Member, handling: DataHandling): readonly Action[] {
  const {
    data: { files },
    isDiskFull,
    isIntact,
    correctedList,
    myid,
  } = member;
  const changes: readonly (readonly [MemberAction, unknown])[] = [
    ['setAside', handling === 'keep' && files?.invalidFiles.length],
    ['purge', isDiskFull && isIntact && files?.needed],
    ['checkSpace', isDiskFull || handling === 'install'],
    ['writeEpochs', handling === 'keep' && files?.epochs.needRepair],
    ['writeServerList', correctedList],
    ['clear', handling === 'clear'],
    ['writeMyid', myid === 'wrong'],
  ];
  return changes.flatMap(([kind, isNeeded]) => (isNeeded ? act(kind, [member]) : []));
}

export const copyIfNeeded = (member: Member): readonly Action[] =>
  act('copy', member.isCopied || isUnknown(member) ? [] : [member]);

/** The copy, the advice and the changes, which follow the stop. */
export const prepare = (member: Member, handling: DataHandling): readonly Action[] => [
  ...copyIfNeeded(member),
  ...adviceFor(member),
  ...changesFor(member, handling),
];

/** Whether a server can stay as it is if it runs, and needs no more than a start if it does not. */
export const isReady = (member: Member): boolean =>
  member.isIntact &&
  typeof member.processVoters !== 'number' &&
  !member.faults.some(
    ({ affects, advice }) => affects === 'server' || advice.some(({ isRestart }) => isRestart),
  ) &&
  changesFor(member, 'keep').length === 0;

const staysStopped = ({ state, site }: Member) =>
  state === 'stopped' && ['script', 'manual'].includes(site.supervisor);

/** A process that no supervisor restarts, and whose files do not change, needs no stop. */
export const stopIfNeeded = (member: Member, handling: DataHandling): readonly Action[] =>
  member.isKeptStopped ||
  (staysStopped(member) && handling === 'keep' && changesFor(member, handling).length === 0)
    ? []
    : act('stop', [member]);

export const startInTurn = (members: readonly Member[]): readonly Action[] =>
  members.flatMap((member) => [...act('start', [member]), ...act('wait', [member])]);

/** `afterStop` runs once the server is down. */
export const restart = (
  member: Member,
  handling: DataHandling,
  afterStop: readonly Action[] = [],
): readonly Action[] => [
  ...stopIfNeeded(member, handling),
  ...afterStop,
  ...prepare(member, handling),
  ...startInTurn([member]),
];

/** A server keeps its files only if each possible leader can bring them up to date, and is accepted by it. */
export function handlingAmong(member: Member, sources: readonly Member[], epoch: number): DataHandling {
  const { kind, files } = member.data;
  const hasLaterLogs = ({ data: { files: own } }: Member) =>
    !own?.hasFlawedLogs || (files?.lastZxid ?? 0) >= (own.logsCompleteFrom ?? Number.POSITIVE_INFINITY);
  const canCatchUp = (source: Member) =>
    holds(source, member) && (hasLaterLogs(source) || kind === 'empty' || holds(member, source));
  return member.isIntact && sources.every(canCatchUp) && (files?.epochs.accepted ?? 0) <= epoch
    ? 'keep'
    : 'clear';
}
