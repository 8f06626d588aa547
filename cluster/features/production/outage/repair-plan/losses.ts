/** Describes what a repair would give up. Each loss has an id, which changes with it and which only a person confirms. */

import { createHash } from 'node:crypto';
import { includesIndex } from '#api/history/log-ranges.ts';
import { listIdPrefix } from '#api/outage/repair-plan.ts';
import { hexId } from '#base/ids.ts';
import { concatText, type DisplayText, joinText } from '#i18n/message.ts';
import { planMessages as messages } from '#i18n/messages/plan.en.ts';
import type { Loss } from './actions.ts';
import { loginNotes } from './import-access.ts';
import { memberNames, pathList } from './names.ts';
import { formsQuorum, isServing } from './predicates.ts';
import { copyToRestore, restoreIdOf } from './refused-clients.ts';
import type { Decisions, Discrepancy, Member, Recovery, RepairSituation } from './situation.ts';

export const shortId = (...parts: readonly unknown[]): string =>
  createHash('sha256').update(parts.join('\n')).digest('hex').slice(0, 12);

const endPrefix = 'end-';
export const endIdOf = (zxid: number, timeMs: number): string => `${endPrefix}${shortId(zxid, timeMs)}`;
export const isEndId = (id: string): boolean => id.startsWith(endPrefix);

/** This id is among the confirmed ones once an earlier repair has imported the history with that end. */
export const importedIdOf = (endId: string): string => `imported-${endId}`;

const ownDiskPrefix = 'disk-';
/** A person confirms with this id that the history which began at that time is of this ensemble. */
export const ownDiskIdOf = (startMs: number): string => `${ownDiskPrefix}${shortId(startMs)}`;
export const isOwnDiskId = (id: string): boolean => id.startsWith(ownDiskPrefix);

export const listIdOf = (roles: string): string => `${listIdPrefix}${shortId(roles)}`;

/** An id that was confirmed for one ensemble means nothing for another. */
export const confirmationId = ({ members }: RepairSituation, ...parts: readonly unknown[]): string =>
  shortId(...members.map(({ id, site }) => [id, site.host, site.namespace, site.dataDir]), ...parts);

const lossOf = (
  situation: RepairSituation,
  texts: readonly DisplayText[],
  zxids: readonly number[],
): Loss => ({
  id: confirmationId(situation, ...texts, ...zxids),
  texts,
  ranges: zxids.filter((zxid) => zxid > 0).map((zxid) => ({ from: zxid, to: zxid })),
});

export const memoryLoss = (members: readonly Member[], situation: RepairSituation): Loss =>
  lossOf(
    situation,
    [messages.memoryLoss({ servers: memberNames(members) })],
    members.map(({ memoryZxid }) => memoryZxid ?? 0),
  );

export const originTexts = ({ unproven }: RepairSituation): readonly DisplayText[] =>
  unproven.map(({ path: file, hosts }) =>
    hosts.length === 0
      ? messages.originUnknown({ file })
      : messages.origin({ file, source: hosts.join(', ') }),
  );

/** A majority may have acknowledged writes that no other server has. The engine's folders cannot be unmounted. */
export function emptyMajorityLoss(situation: RepairSituation): Loss | undefined {
  const { members, earlier } = situation;
  const zxids = members.map(({ data }) => data.files?.lastZxid ?? 0);
  const hasOnlyBackup = zxids.every((zxid) => zxid === 0);
  const empty = members.filter(
    ({ role, data, site }) =>
      role === 'voter' && (data.kind === 'empty' || hasOnlyBackup) && site.supervisor !== 'engine',
  );
  const zxid = hexId(
    String(Math.max(0, ...zxids, ...(earlier?.copies ?? []).map(({ lastZxid }) => lastZxid))),
  );
  const texts = [
    ...(formsQuorum(empty, situation) ? [messages.emptyMajority({ servers: memberNames(empty), zxid })] : []),
    ...originTexts(situation),
  ];
  const remedy = formsQuorum(empty, situation)
    ? messages.mountVolumes({ servers: memberNames(empty) })
    : undefined;
  const ends = members.map(({ data }) => data.files?.endId);
  return texts.length === 0
    ? undefined
    : { id: confirmationId(situation, ...texts, ...ends), texts, ranges: [], remedy };
}

export const markDiscarded = (
  all: readonly Discrepancy[],
  confirmed: readonly string[],
): readonly Discrepancy[] =>
  all.map((it) =>
    it.endId !== undefined && confirmed.includes(it.endId) ? { ...it, kind: 'superseded' } : it,
  );

export const discrepancyLoss = (discrepancies: readonly Discrepancy[], situation: RepairSituation): Loss =>
  lossOf(
    situation,
    discrepancies.map(({ what }) => what),
    discrepancies.map(({ zxid }) => zxid),
  );

export const isGivenUp = ({ zxid }: Discrepancy, { givenUp }: Decisions): boolean =>
  includesIndex(givenUp, zxid);

const isRepairable = ({ kind }: Discrepancy) => kind === 'znodes' || kind === 'transactions';

/** The loss of what was known before the repair, and what no plan can bring back. */
export function irreparableLoss(situation: RepairSituation): {
  readonly loss: Loss;
  readonly items: readonly Discrepancy[];
} {
  const items = (situation.earlier?.discrepancies ?? []).filter(
    (it) => !isRepairable(it) && it.kind !== 'superseded' && !isGivenUp(it, situation),
  );
  return { loss: discrepancyLoss(items, situation), items };
}

/** The discrepancies that nobody has accepted. What a plan can bring back stays open until it is back. */
export function openDiscrepancies(situation: RepairSituation): readonly Discrepancy[] {
  const { loss, items } = irreparableLoss(situation);
  return [
    ...(situation.earlier?.discrepancies ?? []).filter(isRepairable),
    ...(situation.confirmed.includes(loss.id) ? [] : items),
  ];
}

/** What each history has of its own, and what becomes of it. */
export function historyNotes({ histories, branches }: Recovery): readonly DisplayText[] {
  const candidates = histories.filter(({ isCandidate }) => isCandidate);
  return [
    ...branches.flatMap(({ history, paths, lowerVersions = [] }) =>
      (
        [
          [messages.conflictsDropped, paths.changedInBoth],
          [messages.deletionsRepeated, paths.deleted],
          [messages.znodesOverwritten, paths.changed],
          [messages.znodesImported, paths.added],
          [messages.versionsLower, lowerVersions],
        ] as const
      ).flatMap(([text, list]) => (list.length === 0 ? [] : text({ history, ...pathList(list) }))),
    ),
    ...loginNotes(branches),
    ...(candidates.length > 1 && candidates.some((it) => it.commonZxid === '0')
      ? [messages.noCommonHistory]
      : []),
    ...(candidates.length > 1 ? candidates : []).map(
      ({ id, copies, writes, commonZxid, why }) =>
        concatText`${messages.history({ history: id, copies: copies.join(', '), count: writes, zxid: hexId(commonZxid) })} ${why}`,
    ),
  ];
}

/** The files alone can make a history that is imported look like proposals, which `plan.missing` omits. */
export const missingRanges = ({ plan, histories, branches }: Recovery): Loss['ranges'] => [
  ...plan.missing.map(({ from, to }) => ({ from: Number(from), to: Number(to) })),
  ...histories
    .filter(({ id, isCandidate }) => !isCandidate && branches.some(({ history }) => history === id))
    .map(({ lastZxid, transactions }) => ({
      from: Number(lastZxid) - transactions + 1,
      to: Number(lastZxid),
    })),
];

/**
 * Describes the loss of a recovery. Its id is that of `muster recover`, so the plan passes on only what the person
 * has typed.
 */
export function recoveryLoss(recovery: Recovery, situation: RepairSituation): Loss | undefined {
  const { id, isComplete, missing, warnings } = recovery.plan;
  const empty = emptyMajorityLoss(situation);
  if (isComplete && recovery.branches.length === 0) return empty;
  const unreadable = missing
    .filter(({ reason }) => reason !== 'otherHistory')
    .map(({ from, to, count, what, entries }) => {
      const writes = entries.map(
        ({ operation, path }) => `\`${operation}${path === null ? '' : ` ${path}`}\``,
      );
      return concatText`${messages.lost({ count, from: hexId(from), to: hexId(to) })} ${what} ${joinText(writes, ', ')}`;
    });
  return {
    id,
    texts: [...unreadable, ...historyNotes(recovery), ...warnings, ...(empty?.texts ?? [])],
    ranges: missingRanges(recovery),
    remedy: empty?.remedy,
    imports: recovery.branches,
  };
}

/**
 * Identifies what a recovery keeps and loses. Unlike its own id, this stays the same while servers append to their
 * histories, so that a person can decide before they are stopped.
 */
export const recoveryOutline = ({ plan, branches }: Recovery): string =>
  shortId(
    ...plan.missing.map(({ reason, from, fromMs, to }) => [
      reason,
      from,
      fromMs,
      reason !== 'otherHistory' && to,
    ]),
    plan.warningDetails.map(({ kind }) => kind),
    branches.some(({ paths }) => paths.changedInBoth.length > 0),
  );

/** The consent to stop serving servers, which includes the decisions about the recovery that follows. */
export function stopLoss(situation: RepairSituation, recovery: Recovery | null): Loss {
  const { members } = situation;
  const empty = emptyMajorityLoss(situation);
  const next = recovery === null ? empty : recoveryLoss(recovery, situation);
  const outline = recovery !== null && next?.id === recovery.plan.id ? [recoveryOutline(recovery)] : [];
  const restored = copyToRestore(situation);
  const states = members.map((it) =>
    isServing(it) ? [it.site.pid, it.data.files?.epochs.current] : it.data.files?.endId,
  );
  return {
    id: confirmationId(situation, 'stop', ...states, ...outline),
    texts: [
      messages.stopsService({ servers: memberNames(members.filter(isServing)) }),
      ...(next?.texts ?? []),
    ],
    ranges: [],
    covers: [
      ...outline,
      ...(empty === undefined ? [] : [empty.id]),
      ...(restored === undefined ? [] : [restoreIdOf(restored)]),
    ],
    imports: recovery?.branches,
  };
}
