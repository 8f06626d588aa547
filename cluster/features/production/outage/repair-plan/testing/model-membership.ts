/** The static server lists of the model: five voters are reduced, and an old template can restore the five. */
import { majorityOf } from '#base/majority.ts';
import type { SeededRandom } from '#base/seeded-random.ts';
import type { Action } from '../actions.ts';
import { listIdOf } from '../losses.ts';
import { findNewestList } from '../newest-list.ts';
import type { Member, NamedList, RepairSituation } from '../situation.ts';
import type { ModelEnsemble, Server } from './model-ensemble.ts';

const named = (voters: readonly number[]): NamedList => ({
  id: listIdOf(String(voters)),
  roles: String(voters),
  lines: voters.map(String),
});

export class ModelMembership {
  readonly #ensemble: ModelEnsemble;
  readonly #first: readonly number[];
  #committed: readonly number[];
  /** The voters in the files of each server. */
  readonly #lists: Map<Server, readonly number[]>;

  constructor(ensemble: ModelEnsemble) {
    this.#ensemble = ensemble;
    this.#first = ensemble.servers.map(({ id }) => id);
    this.#committed = this.#first;
    this.#lists = new Map(ensemble.servers.map((server) => [server, this.#first]));
  }

  get members(): readonly Server[] {
    return this.#ensemble.servers.filter(({ id }) => this.#committed.includes(id));
  }

  /** The id that a person who knows the membership confirms. */
  get rightId(): string {
    return named(this.#committed).id;
  }

  /** Stops all servers and starts those that remain. One of them can stay down and keep its list. */
  reduce(random: SeededRandom): void {
    const ensemble = this.#ensemble;
    const leaving = [random.below(5) + 1, random.below(5) + 1];
    ensemble.stop(...ensemble.servers);
    this.#committed = this.#first.filter((id) => !leaving.includes(id));
    ensemble.majority = majorityOf(this.#committed.length);
    const edited = this.members.slice(random.below(2));
    for (const server of ensemble.servers)
      this.#write(server, edited.includes(server) ? this.#committed : this.#first);
    for (const server of edited) ensemble.start(server);
  }

  /** Some server that has followed the latest leader keeps the right list, or no evidence could show it. */
  applyOldTemplate(server: Server): void {
    const isWitness = (other: Server) =>
      other !== server && this.#lists.get(other) === this.#committed && other.disk.epoch > 1;
    if (!this.members.some(isWitness)) return;
    this.#ensemble.stop(server);
    this.#write(server, this.#first);
  }

  /** What a person does who is asked to confirm only a wrong list. */
  correctByHand(): void {
    const outdated = this.members.filter(({ hasOtherList }) => hasOtherList);
    this.#ensemble.stop(...outdated);
    for (const server of outdated) this.#write(server, this.#committed);
  }

  #write(server: Server, voters: readonly number[]): void {
    this.#lists.set(server, voters);
    server.hasOtherList = voters !== this.#committed;
  }

  /** Adds what a diagnosis finds out about the lists. With `takesLongest`, it ignores which data is the newest. */
  describe(situation: RepairSituation, takesLongest: boolean): RepairSituation {
    const holders = this.#ensemble.servers.map((server, index) => ({
      id: server.id,
      voters: this.#lists.get(server) ?? [],
      observers: [],
      version: 0,
      epoch: situation.members[index]?.data.files?.epochs.current ?? 0,
      isInUse: server === this.#ensemble.leader && situation.members[index]?.isLeader === true,
      hasOwnWrites: false,
    }));
    const { holder, rival } = findNewestList(holders);
    const chosen = [holder, rival].find((it) => it && situation.confirmed.includes(named(it.voters).id));
    const voters = takesLongest ? this.#first : (chosen ?? holder).voters;
    const rivalList =
      rival === undefined || chosen !== undefined || takesLongest ? null : named(rival.voters);
    const members = situation.members.map((member, index): Member => {
      if (!voters.includes(member.id ?? 0)) return { ...member, role: 'unlisted' };
      const own = holders[index]?.voters ?? [];
      const correctedList = { lines: voters.map(String), oldLines: own.map(String) };
      return own === voters ? member : { ...member, otherVoters: own, correctedList };
    });
    const isRetired = ({ role, data }: Member) =>
      role === 'unlisted' && data.kind !== 'unknown' && !rivalList;
    return {
      ...situation,
      members: members.filter((member) => !isRetired(member)),
      serverList: named(voters),
      rivalList,
      majority: majorityOf(voters.length),
      smallestMajority: majorityOf(this.#committed.length),
    };
  }

  /** Returns the harm that the action does, or null. */
  apply({ kind, member }: Action, server: Server, confirmed: readonly string[]): string | null {
    if (kind === 'start' && !this.members.includes(server))
      return `the retired server ${server.id} is started`;
    if (kind !== 'writeServerList') return null;
    if (String(member.correctedList?.lines) !== String(this.#committed)) return 'an obsolete list is written';
    this.#write(server, this.#committed);
    return confirmed.includes(this.rightId) ? null : 'a list is changed without consent';
  }
}
