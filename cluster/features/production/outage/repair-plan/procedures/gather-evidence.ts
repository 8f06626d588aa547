/** Plans that change no transaction, and end with a decision or with new evidence. */
import { assert } from '#base/assert.ts';
import { concatText, type DisplayText } from '#i18n/message.ts';
import { dataRepairMessages } from '#i18n/messages/data-repair.en.ts';
import { planMessages as messages } from '#i18n/messages/plan.en.ts';
import { act, type Repair } from '../actions.ts';
import type { Facts } from '../facts.ts';
import { confirmationId } from '../losses.ts';
import { memberName, memberNames } from '../names.ts';
import { formsQuorum, hasUnusableFiles, isServing, leaderLast } from '../predicates.ts';
import { isContainer } from '../site.ts';
import type { Member, RepairSituation } from '../situation.ts';
import { abandonIdOf, describeRepair, openRepairs } from '../unfinished-repairs.ts';
import { adviceFor, copyIfNeeded } from './prepare-member.ts';

/** The advice is what can be done meanwhile. */
export const withoutRepair = (
  kind: 'evidence' | 'blocked' | 'advice',
  { members }: RepairSituation,
  ...reasons: readonly DisplayText[]
): Repair => ({ kind, reasons, actions: members.flatMap(adviceFor) });

/** Another collection helps only if a server was left out, or was answering while the others were not. */
export function askAgain(facts: Facts, reason: DisplayText): Repair {
  const { members, quorum } = facts;
  const isFinal =
    members.every(({ wasCollected }) => wasCollected) && (quorum !== null || !members.some(isServing));
  return withoutRepair(isFinal ? 'blocked' : 'evidence', facts, reason);
}

export function askForData(unknown: readonly Member[], situation: RepairSituation): Repair {
  const servers = unknown.length === 0 ? messages.eachServer : memberNames(unknown);
  const reasons = unknown.flatMap(({ data, ...member }) =>
    data.kind === 'unknown'
      ? data.reasons
          .slice(0, 3)
          .map((reason) => concatText`${messages.isUnknown({ server: memberName(member) })} ${reason}`)
      : [],
  );
  if (unknown.length === 0 || !unknown.every(({ wasCollected }) => wasCollected))
    return withoutRepair('evidence', situation, ...reasons, messages.needsData({ servers }));
  const ids = unknown.flatMap(({ id }) => id ?? []).join(',');
  const others = situation.members.filter((member) => !unknown.includes(member));
  // A server that is serving cannot be given up, because it goes on accepting writes.
  const canOmit = ids !== '' && others.length > 0 && !unknown.some(isServing);
  const otherWay = formsQuorum(others, situation) ? messages.giveUp({ ids }) : messages.replaceHosts;
  return withoutRepair(
    'blocked',
    situation,
    ...reasons,
    ...(unknown.every(hasUnusableFiles) ? [] : [messages.notCollected({ servers })]),
    ...(canOmit ? [otherWay] : []),
  );
}

/** The first offer for a foreign disk is to continue without its server. */
export function refuseForeignInput(facts: Facts): Repair {
  const { foreign, foreignDisks: { ids = [], ownId } = {}, members, omitted } = facts;
  const refusal = { kind: 'blocked', reasons: foreign, actions: [] } as const;
  if (ids.length === 0) return refusal;
  const isForeign = ({ id }: Member) => ids.includes(id ?? -1);
  const running = [...members, ...omitted].filter((it) => isForeign(it) && it.state !== 'stopped');
  const without = [...new Set([...omitted.flatMap(({ id }) => id ?? []), ...ids])];
  const canOmit = formsQuorum(
    members.filter((it) => !isForeign(it)),
    facts,
  );
  const reasons = [
    ...foreign,
    ...(running.length > 0 ? [messages.stopForeignServer({ servers: memberNames(running) })] : []),
    canOmit ? messages.leaveDiskOut({ ids: without.join(',') }) : messages.moveDiskAside,
  ];
  return {
    ...refusal,
    reasons,
    ...(canOmit && { without }),
    ...(ownId && { loss: { id: ownId, texts: [...reasons, messages.acceptForeignDisk], ranges: [] } }),
  };
}

const listEdits = (members: readonly Member[]) =>
  act(
    'writeServerList',
    members.filter(({ correctedList }) => correctedList !== null),
  );

/**
 * Files that are still being written cannot be combined. The lists are corrected at once, because the next plan cannot
 * ask the processes for theirs. A container gets its list with its next start.
 */
export function stopAll(
  { members, leaders, stopLoss, recovery, confirmed }: Facts,
  reason: DisplayText,
): Repair {
  const conflicting = (recovery?.branches ?? []).filter(({ paths }) => paths.changedInBoth.length > 0);
  // The consent to the stop includes the choice of a history.
  const alternatives = confirmed.includes(stopLoss.id) ? [] : conflicting;
  const withoutFiles = leaders.filter(({ isIntact }) => !isIntact);
  return {
    kind: 'evidence',
    reasons: [
      reason,
      messages.stopWriters,
      ...alternatives.map(({ history }) => messages.keepOtherHistory({ history })),
    ],
    loss: stopLoss,
    actions: [
      ...act('saveTree', withoutFiles),
      ...act('stop', leaderLast(members)),
      ...listEdits(members.filter(({ site }) => !isContainer(site))),
    ],
    stopsAll: true,
  };
}

export function stopStandalones(facts: Facts): Repair {
  const { standalones } = facts;
  const texts = [messages.stopStandalone({ servers: memberNames(standalones) })];
  const id = confirmationId(facts, ...texts, ...standalones.map(({ site }) => site.pid));
  return {
    kind: 'evidence',
    reasons: [],
    actions: act('stop', standalones),
    later: [...listEdits(standalones), ...act('start', standalones)],
    loss: { id, texts, ranges: [] },
  };
}

export const askForFiles = (facts: Facts): Repair =>
  facts.preview?.ok === false
    ? withoutRepair('blocked', facts, concatText`${facts.preview.error.what} ${facts.preview.error.todo}`)
    : withoutRepair('evidence', facts, messages.needsFiles);

export function correctFolders({ wrongFolders }: Facts): Repair {
  const actions = wrongFolders.flatMap((member) => {
    const count = member.data.files?.misplaced.length ?? 0;
    const correction =
      count === 2 ? act('swapFolders', [member]) : [...copyIfNeeded(member), ...act('moveFiles', [member])];
    return [...act('stop', [member]), ...(count === 0 ? adviceFor(member) : correction)];
  });
  return {
    kind: 'evidence',
    reasons: [messages.correctFolders({ servers: memberNames(wrongFolders) })],
    actions,
  };
}

/** Only the incident of that repair knows what the servers lack, so a person must find it or do without. */
export function askAboutRepair(facts: Facts): Repair {
  const repairs = openRepairs(facts);
  const [first] = repairs;
  assert(first !== undefined, 'a repair is unfinished');
  const texts = [...repairs.map(describeRepair), dataRepairMessages.finishRepair];
  const loss = { id: abandonIdOf(first), texts, ranges: [], covers: repairs.map(abandonIdOf) };
  return { ...withoutRepair('blocked', facts), loss };
}
