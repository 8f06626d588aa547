/** The experiments of the Overview: the fault that each injects, and its texts. */
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import { kindUnavailableReason } from '#api/faults/fault-support.ts';
import type { Fault } from '#api/faults/faults.ts';
import { majorityOf } from '#base/majority.ts';
import type { LabelKey } from '#renderer/i18n/translate.ts';
import type { ExperimentName } from './frame.ts';

interface Experiment {
  readonly title: LabelKey;
  readonly question: LabelKey;
  readonly watch: LabelKey;
  /** A command stands for an experiment whose clients the server starts, and whose faults it injects. */
  readonly fault: Fault | 'experiment.loseDisks' | 'experiment.cutLockHolder';
  /** Selects the targets from the voters. The followers come first, and the leader is the last. */
  readonly targets: (voters: readonly number[]) => readonly number[];
  readonly needsPeers?: true;
}

const leader = (voters: readonly number[]) => voters.slice(-1);
const follower = (voters: readonly number[]) => voters.slice(0, 1);

const loseDisks = {
  question: 'experiment.loseDisks.question',
  watch: 'experiment.loseDisks.watch',
  fault: 'experiment.loseDisks',
  targets: () => [],
  needsPeers: true,
} as const;

export const experiments: Readonly<Record<ExperimentName, Experiment>> = {
  loseTwoDisks: { ...loseDisks, title: 'experiment.loseTwoDisks' },
  loseMostDisks: { ...loseDisks, title: 'experiment.loseMostDisks' },
  killLeader: {
    title: 'experiment.killLeader',
    question: 'experiment.killLeader.question',
    watch: 'experiment.killLeader.watch',
    fault: { kind: 'kill' },
    targets: leader,
  },
  isolateLeader: {
    title: 'experiment.isolateLeader',
    question: 'experiment.isolateLeader.question',
    watch: 'experiment.isolateLeader.watch',
    fault: { kind: 'partition' },
    targets: leader,
    needsPeers: true,
  },
  loseQuorum: {
    title: 'experiment.loseQuorum',
    question: 'experiment.loseQuorum.question',
    watch: 'experiment.loseQuorum.watch',
    fault: { kind: 'kill' },
    targets: (voters) => voters.slice(0, voters.length - majorityOf(voters.length) + 1),
  },
  slowDisk: {
    title: 'experiment.slowDisk',
    question: 'experiment.slowDisk.question',
    watch: 'experiment.slowFollower.watch',
    fault: { kind: 'slowDisk', delayMs: 300 },
    targets: follower,
    needsPeers: true,
  },
  slowLink: {
    title: 'experiment.slowLink',
    question: 'experiment.slowLink.question',
    watch: 'experiment.slowFollower.watch',
    fault: { kind: 'delayLinks', delayMs: 150, jitterMs: 0, peers: null },
    targets: follower,
    needsPeers: true,
  },
  cutLockHolder: {
    title: 'experiment.cutLockHolder',
    question: 'experiment.cutLockHolder.question',
    watch: 'experiment.cutLockHolder.watch',
    fault: 'experiment.cutLockHolder',
    targets: () => [],
  },
};

/** Muster cannot slow the disk of a ZooKeeper server, so it slows that server's links instead. */
export function offeredExperiments({ engine, health }: EnsembleView): readonly ExperimentName[] {
  const canSlowDisk = kindUnavailableReason(engine, 'slowDisk') === null;
  return [
    health.total > 3 ? 'loseMostDisks' : 'loseTwoDisks',
    'killLeader',
    'isolateLeader',
    'loseQuorum',
    canSlowDisk ? 'slowDisk' : 'slowLink',
    'cutLockHolder',
  ];
}

/** Why the experiment would not show what its text promises, or null. */
export function experimentObstacle(
  name: ExperimentName,
  { leader: id, health }: EnsembleView,
): LabelKey | null {
  if (experiments[name].needsPeers && health.total < 3) return 'experiment.needsPeers';
  return id === null || health.working < health.total ? 'experiment.repairFirst' : null;
}

export function experimentTargets(name: ExperimentName, view: EnsembleView): readonly number[] {
  const voters = view.members.filter(({ membership }) => membership === 'voter').map(({ id }) => id);
  return experiments[name].targets(
    voters.toSorted((a, b) => Number(a === view.leader) - Number(b === view.leader)),
  );
}
