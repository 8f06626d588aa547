/** Scripts for the replays at the start of the course's lessons. replays.test.ts verifies their captions. */
import { lessonText as text } from './messages/lessons.en.ts';
import { type LessonStep, Script } from './script.ts';

export type ReplayName = 'election' | 'quorum' | 'partition' | 'uncommitted';

export interface ReplayStep extends LessonStep, Scene {}

interface Scene {
  /** The members whose links to all others are down. */
  readonly isolated?: readonly number[];
  readonly showsVotes?: true;
  /** A client has sent a write to the leader. */
  readonly client?: 'waiting' | 'answered';
}

type Explain = (text: LessonStep['text'], scene?: Scene) => void;

/** No run shows the outcome about which its lesson asks. */
const replays: Readonly<
  Record<ReplayName, { readonly size: 3 | 5; play(script: Script, explain: Explain): void }>
> = {
  election: {
    size: 3,
    play(script, explain) {
      explain(text.replayNoLeader);
      script.timeout(1);
      explain(text.replayCandidate);
      script.drop(3).exchange(1, 2);
      explain(text.replayElected, { showsVotes: true });
      script.deliverAll().act({ kind: 'heartbeatTimeout', member: 1 }).deliverAll().propose(1);
      explain(text.replayProposed, { client: 'waiting' });
      script.deliverAll([3]);
      explain(text.replayCommitted, { client: 'answered' });
      script.crash(1);
      explain(text.replayLeaderCrashed);
    },
  },
  quorum: {
    size: 5,
    play(script, explain) {
      script.timeout(1).deliverAll();
      explain(text.replayFiveMembers);
      script.crash(4).crash(5).propose(1).deliverAll();
      explain(text.replayTwoCrashed);
      script.crash(3).propose(1).deliverAll();
      explain(text.replayThreeCrashed);
    },
  },
  partition: {
    size: 3,
    play(script, explain) {
      script.timeout(1).deliverAll();
      explain(text.replayBeforePartition);
      script.propose(1).drop();
      explain(text.replayCutOff, { isolated: [1] });
      script.timeout(2).deliverAll([1]).propose(2).deliverAll([1]);
      explain(text.replayOtherSide, { isolated: [1] });
      script.act({ kind: 'heartbeatTimeout', member: 2 }).deliverAll();
      explain(text.replayHealed);
    },
  },
  uncommitted: {
    size: 3,
    play(script, explain) {
      script.timeout(1).deliverAll().propose(1).deliverAll();
      explain(text.replayAllCommitted);
      script.propose(1).drop().crash(1);
      explain(text.replayOnlyLogged);
      script.timeout(2).deliverAll().propose(2).deliverAll();
      explain(text.replaySuccessor);
      script.restart(1).act({ kind: 'heartbeatTimeout', member: 2 }).deliverAll();
      explain(text.replayDiscarded);
    },
  },
};

export function replaySteps(name: ReplayName): readonly ReplayStep[] {
  const { size, play } = replays[name];
  const script = new Script({ algorithm: 'raft', size });
  const steps: ReplayStep[] = [];
  play(script, (message, scene) => steps.push({ ...script.explain(message), ...scene }));
  return steps;
}
