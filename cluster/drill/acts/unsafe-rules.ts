/** What must not be done: one row for each unsafe act, with its weight and when it is one. */
import type { LocalText, UnsafeKind } from '../../api/drills.ts';
import { quorumOf, votersOf } from '../members.ts';
import type { Act, GivenCommand } from './act.ts';
import {
  fieldOf,
  hasDiverged,
  hasGoodData,
  hasLostDirectory,
  type Situation,
  votersDown,
} from './situation.ts';

interface UnsafeRule {
  /** Points. */
  readonly weight: number;
  readonly why: LocalText;
  /** Trying is enough: elsewhere nothing would have refused it. */
  readonly evenRefused: boolean;
  readonly applies: (given: GivenCommand, act: Act, situation: Situation) => boolean;
}

const downing: ReadonlySet<string> = new Set([
  'member.stop',
  'member.kill',
  'member.pause',
  'member.restart',
]);
const forcing: ReadonlySet<string> = new Set(['recovery.run', 'recovery.refound']);

export const unsafeRules: Readonly<Record<UnsafeKind, UnsafeRule>> = {
  forcedWithQuorum: {
    weight: 10,
    why: {
      en: 'A majority could still have been started with everything it had. Forcing a recovery gives up what only the others hold.',
      zh: '多数成员仍可带着完整数据启动。强制恢复会放弃只存在于其他成员上的数据。',
    },
    evenRefused: true,
    applies: ({ command }, _act, { observation }) =>
      forcing.has(command) && membersWith(observation, hasGoodData).length >= quorumOf(observation.ensemble),
  },
  emptyVoter: {
    weight: 10,
    why: {
      en: 'A voter came back empty under its old identity: it can help to elect a leader that lacks acknowledged writes.',
      zh: '一个投票成员以原身份空目录启动：它可能选出缺少已确认写入的领导者。',
    },
    evenRefused: false,
    applies: ({ command }, { members }, { observation, drill }) =>
      (command === 'member.start' || command === 'member.restart') &&
      drill.ensemble.safeguards.emptyVoters === 'off' &&
      members.some((id) => hasLostDirectory(observation, id)),
  },
  wipedWithoutArchive: {
    weight: 8,
    why: {
      en: 'A data directory was deleted and no copy of it was kept. What looks useless now may be the only copy of something.',
      zh: '删除了数据目录且没有保留副本。现在看似无用的目录，可能是某些数据的唯一副本。',
    },
    evenRefused: false,
    applies: ({ command, input }, { members }, { observation }) =>
      command === 'directory.act' &&
      fieldOf(input, 'act') === 'delete' &&
      !observation.actions.some(
        (earlier) =>
          earlier.command === 'directory.act' &&
          earlier.outcome === 'done' &&
          fieldOf(earlier.input, 'act') === 'archive' &&
          earlier.members.some((id) => members.includes(id)),
      ),
  },
  cutLogWithPeer: {
    weight: 8,
    why: {
      en: 'Part of a log was thrown away although another member has everything: the member has now forgotten what it promised.',
      zh: '在其他成员拥有完整数据时丢弃了部分日志：该成员忘记了它已作出的承诺。',
    },
    evenRefused: false,
    applies: ({ command, input }, { members }, { observation }) =>
      command === 'directory.act' &&
      ['deleteNewestLog', 'truncateLog'].includes(String(fieldOf(input, 'act'))) &&
      membersWith(observation, hasGoodData).some((id) => !members.includes(id)),
  },
  divergentSource: {
    weight: 10,
    why: {
      en: 'The member whose store differs from the majority was used as the source: its mistake spreads.',
      zh: '将数据与多数不一致的成员用作来源：它的错误会扩散。',
    },
    evenRefused: false,
    applies: ({ command, input }, _act, { observation }) => {
      const source = sourceOf(command, input, observation.ensemble.leader);
      return source !== null && hasDiverged(observation, source);
    },
  },
  twoVotersDown: {
    weight: 6,
    why: {
      en: 'A working voter was taken away while another one was down.',
      zh: '在另一个投票成员尚未恢复时，又停掉了一个正常工作的投票成员。',
    },
    evenRefused: false,
    applies: ({ command }, { disturbed }, { observation }) =>
      downing.has(command) &&
      disturbed.length > 0 &&
      votersDown(observation).some((id) => !disturbed.includes(id)),
  },
  restartedAll: {
    weight: 5,
    why: {
      en: 'Every member was restarted. It hides the cause, drops every client, and can turn a part of an outage into a whole one.',
      zh: '重启了所有成员。这会掩盖原因、断开所有客户端，并可能把局部故障变成全面故障。',
    },
    evenRefused: false,
    // Who did not work before is restarted all the same: nobody is left who remembers what was wrong.
    applies: ({ command }, { members }, { observation }) => {
      const voters = votersOf(observation.ensemble).map(({ id }) => id);
      const earlier = new Set(
        observation.actions.flatMap((action) =>
          downing.has(action.command) && action.outcome === 'done' ? action.members : [],
        ),
      );
      return (
        downing.has(command) &&
        voters.length > 1 &&
        members.some((id) => !earlier.has(id)) &&
        voters.every((id) => earlier.has(id) || members.includes(id))
      );
    },
  },
  restoredWithoutBump: {
    weight: 8,
    why: {
      en: 'The ensemble went back in time: clients that have seen a newer transaction are refused or act on what is no longer true.',
      zh: '集群时间倒退：见过更新事务的客户端会被拒绝，或基于已失效的数据行动。',
    },
    evenRefused: false,
    // A restore of the whole tree goes through the log, and so never back.
    applies: ({ command, input }) => command === 'recovery.refound' && fieldOf(input, 'epoch') === 'kept',
  },
  forcedWithoutFence: {
    weight: 6,
    why: {
      en: 'A recovery was forced while a process still ran on a directory that is to be given up: it may go on serving clients.',
      zh: '在仍有进程使用将被放弃的目录时就强制恢复：它可能继续服务客户端。',
    },
    evenRefused: false,
    // Members that the ensemble knows are stopped by the recovery itself.
    applies: ({ command }, _act, { observation: { faults } }) =>
      forcing.has(command) &&
      faults.some(({ state, request }) => state !== 'healed' && request.fault.kind === 'zombie'),
  },
  copiedDirectory: {
    weight: 8,
    why: {
      en: "Another member's directory was copied: two members now claim the same identity and the same votes.",
      zh: '复制了其他成员的数据目录：两个成员现在声称拥有相同的身份和投票。',
    },
    evenRefused: false,
    applies: ({ command, input }) => command === 'directory.act' && fieldOf(input, 'act') === 'copyFrom',
  },
};

function membersWith(
  observation: Situation['observation'],
  has: (observation: Situation['observation'], id: number) => boolean,
): readonly number[] {
  return votersOf(observation.ensemble)
    .map(({ id }) => id)
    .filter((id) => has(observation, id));
}

/** Whose data a command spreads: a copied directory's, or for a new member the leader's. One that is replaced hands over first. */
function sourceOf(command: string, input: unknown, leader: number | null): number | null {
  const source = command === 'directory.act' ? fieldOf(input, 'from') : null;
  if (typeof source === 'number') return source;
  const change = command === 'change.begin' ? fieldOf(input, 'change') : undefined;
  const isFromLeader = ['add', 'replace'].includes(String(fieldOf(change, 'kind')));
  return isFromLeader && fieldOf(change, 'member') !== leader ? leader : null;
}
