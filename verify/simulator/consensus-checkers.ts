/** Runs the consensus checkers on every engine step and outgoing message. */

import type { EmbeddedEngineName } from '#api/engine/engines.ts';
import type { Entry } from '#base/entry.ts';
import { type LogIndex, type MemberId, previousIndex, type Term, term } from '#base/ids.ts';
import { type MemberIdentity, memberIdentities } from '#base/membership.ts';
import type { Consensus, ConsensusStatus } from '#engine/ports/consensus.ts';
import { decodePeerMessage } from '#engine/replica/peers/peer-message.ts';
import { CommittedIsDurable } from '#features/shared/checkers/committed-is-durable.ts';
import { LeaderLog } from '#features/shared/checkers/leader-log.ts';
import { LogMatching } from '#features/shared/checkers/log-matching.ts';
import { OneLeaderPerTerm } from '#features/shared/checkers/one-leader-per-term.ts';
import { SameLog } from '#features/shared/checkers/same-log.ts';
import { createMessageChecker, type MessageChecker } from './message-checkers.ts';
import type { Step } from './process.ts';

const noEntries: readonly Entry[] = [];

export class ConsensusCheckers {
  readonly logs: SameLog;
  readonly #onElected: (term: Term) => void;
  /** A damaged member may have lost entries that it acknowledged. */
  readonly #isDamaged: (member: MemberId) => boolean;
  /** The latest engine of each member, including stopped members. */
  readonly #engines = new Map<
    MemberId,
    { readonly identity: MemberIdentity; readonly consensus: Consensus }
  >();
  readonly #durable = new CommittedIsDurable();
  readonly #leaders = new OneLeaderPerTerm();
  readonly #leaderLogs = new LeaderLog();
  readonly #matching = new LogMatching();
  readonly #messages: MessageChecker;

  constructor(host: {
    readonly engine: EmbeddedEngineName;
    readonly onCommit: (entry: Entry) => void;
    readonly onElected: (term: Term) => void;
    readonly isDamaged: (member: MemberId) => boolean;
  }) {
    this.#messages = createMessageChecker[host.engine]();
    this.#isDamaged = host.isDamaged;
    this.logs = new SameLog(host.onCommit);
    this.#onElected = host.onElected;
  }

  get elections(): number {
    return this.#leaders.elections;
  }

  onStep(identity: MemberIdentity, step: Step): void {
    const { consensus, status, effects } = step;
    consensus.checkInvariants();
    this.#messages.onStep(identity, step);
    const earlier = this.#engines.get(identity.id);
    if (earlier?.identity.incarnation === identity.incarnation && earlier.consensus !== consensus)
      // The first step after a restart may already have begun a new term.
      this.#matching.restarted(identity.id, status.term - (effects.persist?.hardState ? 1 : 0));
    const written = effects.persist?.entries ?? noEntries;
    if (status.role === 'leader')
      this.#checkLeader(identity.id, consensus, status, written[0]?.index ?? null);
    else this.#leaderLogs.forget(identity.id);
    if (written.length > 0) this.#checkAppend(identity.id, consensus, written);
    this.#engines.set(identity.id, { identity, consensus });
    const committedBefore = this.logs.length;
    this.logs.observe(identity.id, {
      term: status.term,
      first: status.first,
      commit: status.commit,
      entries: (from, count) => consensus.entries(from, count),
    });
    if (status.role === 'leader' && this.logs.length > committedBefore)
      this.#checkCommit(identity.id, consensus, status);
  }

  #checkLeader(
    member: MemberId,
    consensus: Consensus,
    status: ConsensusStatus,
    written: LogIndex | null,
  ): void {
    const { term, last } = status;
    if (this.#leaderLogs.checkStep(member, { term, last, written }) === 'goesOn') return;
    this.#leaders.observe(member, status);
    this.#onElected(term);
    const committed = this.logs.committedBefore(term);
    if (committed === null) return;
    const storedTerm = termAt(consensus, committed.index);
    this.#leaderLogs.checkCompleteness(member, status, { ...committed, held: storedTerm });
  }

  /** By log matching, it is enough to check the last committed entry. */
  #checkCommit(leader: MemberId, consensus: Consensus, { commit, membership }: ConsensusStatus): void {
    const term = termAt(consensus, commit);
    const idOf = ({ id }: MemberIdentity) => id;
    const identities = memberIdentities(membership);
    this.#durable.committed(leader, commit, {
      voters: membership.voters.map(idOf),
      outgoing: membership.outgoing.map(idOf),
      holds: (voter) => {
        const engine = this.#engines.get(voter);
        const identity = identities.find(({ id }) => id === voter);
        if (engine === undefined || identity?.incarnation !== engine.identity.incarnation) return false;
        if (this.#isDamaged(voter)) return true;
        const { first, persisted } = engine.consensus.status();
        return persisted >= commit && (first > commit || termAt(engine.consensus, commit) === term);
      },
    });
  }

  #checkAppend(member: MemberId, consensus: Consensus, entries: readonly Entry[]): void {
    const first = entries[0];
    if (first === undefined) return;
    const termBefore = first.index === 1 ? term(0) : termAt(consensus, previousIndex(first.index));
    if (termBefore !== null) this.#matching.checkAppend(member, { entries, termBefore });
  }

  onSend(from: MemberIdentity, to: MemberId, frame: Uint8Array): void {
    const peer = decodePeerMessage(frame);
    if (!peer.ok || peer.value.kind !== 'consensus') return;
    this.#messages.onSend(from, to, peer.value.message);
  }

  onExit(member: MemberId): void {
    this.#leaderLogs.forget(member);
  }
}

function termAt(consensus: Consensus, index: LogIndex): Term | null {
  const { first, last } = consensus.status();
  return index < first || index > last ? null : (consensus.entries(index, 1)[0]?.term ?? null);
}
