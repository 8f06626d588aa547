/**
 * The safety check. It follows the actions of a plan, and rejects the first one that could lose a transaction which a
 * disk or a process has. It imports only types, so that it does not share a mistake with the planner.
 */
import type { Action } from './actions.ts';
import type { Member, RepairSituation } from './situation.ts';

interface Server {
  readonly member: Member;
  /** `disabled`: an action has stopped it, so that no supervisor restarts it. */
  process: 'serving' | 'running' | 'stopped' | 'disabled';
  /** `synchronized`: it was cleared, and has since received the leader's tree. */
  disk: 'original' | 'cleared' | 'synchronized' | 'recovered';
  hasUnsavedTree: boolean;
  /** The kinds of the actions so far. */
  readonly done: Set<Action['kind']>;
}

/** Returns the first action that is unsafe or unknown. */
export function findUnsafe(
  actions: readonly Action[],
  situation: RepairSituation,
  isMemoryGivenUp = false,
): Action | undefined {
  const simulation = new Simulation(
    situation,
    isMemoryGivenUp,
    actions.some(({ kind }) => kind === 'import'),
  );
  return actions.find((action) => !simulation.apply(action));
}

const epoch = (zxid: number) => Math.floor(zxid / 2 ** 32);
const votes = ({ member }: Server) => member.role === 'voter';
const hasProcess = ({ process }: Server) => process === 'serving' || process === 'running';

/** Whether the evidence shows the transactions in the files of `other` on the intact disk of `member`. */
function covers(member: Member, other: Member): boolean {
  const [own, theirs] = [member.data.files, other.data.files];
  const missing = theirs && own?.lacks.get(theirs);
  if (!member.isIntact || own === undefined || theirs === undefined || missing === undefined) return false;
  const areBothServing = member.state === 'serving' && other.state === 'serving';
  return (
    missing.transactions === 0 ||
    (areBothServing && missing.isContinuation && epoch(theirs.lastZxid) >= own.epochs.current)
  );
}

function outvotes({ data: { files: own } }: Member, { data: { files: theirs } }: Member): boolean {
  if (own === undefined || theirs === undefined) return false;
  return own.epochs.current === theirs.epochs.current
    ? own.votedZxid > theirs.votedZxid
    : own.epochs.current > theirs.epochs.current;
}

class Simulation {
  readonly #situation: RepairSituation;
  readonly #servers: readonly Server[];
  /** All files are known, and no quorum can have added to them since they were copied. */
  readonly #areFilesFinal: boolean;
  #hasQuorum: boolean;
  /** The kinds of the actions so far. */
  readonly #done = new Set<Action['kind']>();

  readonly #hasImport: boolean;

  constructor(situation: RepairSituation, isMemoryGivenUp: boolean, hasImport: boolean) {
    this.#hasImport = hasImport;
    const { members, smallestMajority } = situation;
    this.#situation = situation;
    this.#servers = members.map((member) => ({
      member,
      process: member.isKeptStopped ? 'disabled' : member.state === 'unknown' ? 'running' : member.state,
      disk: 'original',
      hasUnsavedTree: member.hasUnsavedTree && (member.state === 'serving' || !isMemoryGivenUp),
      done: new Set(member.isCopied ? ['copy'] : []),
    }));
    this.#hasQuorum = members.filter(({ isLeader }) => isLeader).length === 1;
    this.#areFilesFinal =
      members.every(({ state, data }) => state !== 'serving' && data.kind !== 'unknown') &&
      members.filter(({ state, role }) => state === 'unknown' && role !== 'observer').length <
        smallestMajority;
  }

  /** Returns whether the action is safe. */
  apply(action: Action): boolean {
    const server = this.#servers.find(({ member }) => member === action.member);
    if (this.#situation.foreign.length > 0) return false;
    const isSafe = server === undefined ? this.#applyLocally(action) : this.#applyTo(server, action.kind);
    this.#done.add(action.kind);
    server?.done.add(action.kind);
    return isSafe;
  }

  #applyLocally(action: Action): boolean {
    if (action.kind !== 'recover') return action.kind === 'advice' || action.kind === 'export';
    const { isComplete, id } = action.recovery.plan;
    return this.#areFilesFinal && (isComplete || this.#situation.confirmed.includes(id));
  }

  #applyTo(server: Server, kind: Action['kind']): boolean {
    const { member, process, done } = server;
    const hasNewPaths = done.has('swapFolders') || done.has('moveFiles');
    const canChange =
      process === 'disabled' && done.has('copy') && member.data.kind !== 'unknown' && !hasNewPaths;
    switch (kind) {
      case 'advice':
      case 'saveTree':
      case 'checkSpace':
        return true;
      case 'snapshot':
        return done.has('saveTree') && this.#serving().every((other) => other.done.has('checkSpace'));
      case 'stop':
        return this.#stop(server);
      case 'copy':
        return process !== 'serving';
      case 'setAside':
      case 'writeEpochs':
      case 'purge':
        return canChange && member.isIntact;
      case 'moveFiles':
        return canChange;
      case 'writeServerList':
        return process === 'disabled' && this.#isListConfirmed();
      case 'writeMyid':
      case 'swapFolders':
        return process === 'disabled';
      case 'clear':
        server.disk = 'cleared';
        return (
          canChange &&
          (this.#isExportedForImport() || this.#isGivenUp(member) || this.#survivesOn(this.#servers, member))
        );
      case 'transfer':
        return this.#done.has('recover');
      case 'install':
        server.disk = 'recovered';
        return canChange && done.has('transfer') && !this.#servers.some(hasProcess);
      case 'import':
        return this.#hasQuorum && (this.#done.has('export') || this.#done.has('recover'));
      case 'start':
        server.process = 'running';
        if (member.role === 'unlisted' || this.#formsOtherQuorum()) return false;
        return !hasNewPaths && (this.#hasQuorum ? this.#canJoin(server) : this.#canElect());
      case 'wait':
        server.process = 'serving';
        if (server.disk === 'cleared') server.disk = 'synchronized';
        this.#hasQuorum ||= this.#hasServingMajority();
        return process === 'running' || process === 'serving';
      default:
        // A new kind of action is a type error here until it has a case.
        kind satisfies 'recover' | 'export';
        return false;
    }
  }

  #serving = () => this.#servers.filter(({ process }) => process === 'serving');
  #hasServingMajority = () => this.#isQuorum(this.#serving().filter(votes));
  /** The export and the copy keep the other history until the import at the end of the plan. */
  #isExportedForImport = () => this.#hasQuorum && this.#hasImport && this.#done.has('export');
  #isGivenUp = ({ data }: Member) =>
    this.#hasQuorum && this.#situation.confirmed.some((id) => id === data.files?.endId);

  #isListConfirmed = () => this.#situation.confirmed.some((id) => id === this.#situation.serverList?.id);

  /** Running servers with an outdated list could elect a leader by that list, unless a server in it corrects them. */
  #formsOtherQuorum(): boolean {
    const running = this.#servers.filter(hasProcess);
    const votersOf = ({ member, done }: Server) => (done.has('writeServerList') ? null : member.otherVoters);
    return running.some((server) => {
      const voters = votersOf(server) ?? [];
      const reached = running.filter(({ member }) => voters.includes(member.id ?? -1));
      return 2 * reached.length > voters.length && reached.every((it) => votersOf(it) !== null);
    });
  }

  #isQuorum(servers: readonly Server[]): boolean {
    const { groups, majority } = this.#situation;
    if (groups.length === 0) return servers.length >= majority;
    const sum = (weights: Iterable<number>) => [...weights].reduce((a, b) => a + b, 0);
    const won = groups.filter(
      (group) => 2 * sum(servers.map(({ member }) => group.get(member.id ?? -1) ?? 0)) > sum(group.values()),
    );
    return 2 * won.length > groups.filter((group) => sum(group.values()) > 0).length;
  }

  /** A tree that is not on its own disk must stay in a quorum, or be on a disk that the evidence has checked. */
  #stop(server: Server): boolean {
    const { member, process, hasUnsavedTree } = server;
    server.process = 'disabled';
    server.hasUnsavedTree = false;
    if (process !== 'serving') return !hasUnsavedTree;
    if (votes(server)) this.#hasQuorum &&= this.#hasServingMajority();
    const rest = this.#serving();
    if (hasUnsavedTree && member.isLeader)
      return this.#hasQuorum && rest.filter(votes).every((it) => it.member.isIntact);
    return this.#hasQuorum || !(hasUnsavedTree || rest.some((it) => it.hasUnsavedTree));
  }

  #survivesOn(servers: readonly Server[], member: Member): boolean {
    const isInMemoryOf = ({ isLeader, state, memoryZxid }: Member) =>
      state === 'serving'
        ? isLeader && member.state === 'serving'
        : (memoryZxid ?? 0) > (member.data.files?.lastZxid ?? 0);
    return servers.some(
      (other) =>
        other.member !== member &&
        other.disk === 'original' &&
        (other.hasUnsavedTree ? isInMemoryOf(other.member) : covers(other.member, member)),
    );
  }

  /** A leader truncates whatever it does not have, and passes on its own tree. */
  #canJoin({ member, disk }: Server): boolean {
    const serving = this.#serving();
    const damagedLeader = serving.find(
      (it) => it.member.isLeader && !it.member.isIntact && it.disk === 'original',
    );
    if (damagedLeader !== undefined) return damagedLeader.hasUnsavedTree && disk === 'cleared';
    return disk !== 'original' || (member.isIntact && this.#survivesOn(serving, member));
  }

  /** Every majority of the running voters must elect one that has all transactions. */
  #canElect(): boolean {
    const { members, topology, earlier, givenUp } = this.#situation;
    // A standalone server overwrites no other copy.
    if (topology === 'standalone' && members.every(({ data }) => data.kind === 'unknown'))
      return !members.some(({ faults }) =>
        faults.some(({ needsData, cause }) => needsData || cause === 'diskFull'),
      );
    if (topology === 'unknown' || !this.#areFilesFinal) return false;
    const running = this.#servers.filter(hasProcess);
    const hasDiscardedProposals = ({ data: { files } }: Member) =>
      members.some(({ data }) => files !== undefined && data.files?.lacks.get(files)?.proposals);
    const hasEverything = (member: Member) =>
      !hasDiscardedProposals(member) &&
      members.every((other) => covers(member, other)) &&
      (earlier?.copies ?? []).every((copy) => {
        const missing = member.data.files?.lacks.get(copy);
        return (
          missing !== undefined &&
          (missing.transactions === 0 ||
            (!missing.isContinuation &&
              givenUp.some(({ from, to }) => from <= copy.lastZxid && copy.lastZxid <= to)))
        );
      });
    const inMemory = running.filter(({ hasUnsavedTree }) => hasUnsavedTree);
    const onDisk = running.filter(
      ({ member, disk }) => disk === 'recovered' || (disk === 'original' && hasEverything(member)),
    );
    const current = inMemory.length > 0 ? inMemory : onDisk;
    const stale = running.filter((server) => !current.includes(server));
    const candidates = current.filter(({ member }) => member.role !== 'observer');
    const cannotWin = ({ member, disk }: Server) =>
      disk === 'cleared' || (member.isIntact && candidates.every((other) => outvotes(other.member, member)));
    return (
      stale.every(cannotWin) && !this.#isQuorum(stale.filter(({ member }) => member.role !== 'observer'))
    );
  }
}
