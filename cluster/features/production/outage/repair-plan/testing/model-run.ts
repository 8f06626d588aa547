/** Breaks the model, follows the plans for it while other things happen, and reports any write that is lost. */
import { assert } from '#base/assert.ts';
import { ok } from '#base/result.ts';
import { createSeededRandom, type SeededRandom } from '#base/seeded-random.ts';
import type { Action } from '../actions.ts';
import { type Check, isMet } from '../checks.ts';
import { type ChosenRepair, chooseRepair } from '../choose-repair.ts';
import { isEndId, markDiscarded } from '../losses.ts';
import { type Operation, operationsOf } from '../operations.ts';
import type { Decisions, Member, RepairSituation } from '../situation.ts';
import { givenUpTexts, verificationFailures } from '../verification.ts';
import { foreignWrite, ModelClients } from './model-clients.ts';
import {
  type Disk,
  emptyDisk,
  lastWriteTo,
  ModelEnsemble,
  readable,
  type Server,
  transactionsOf,
} from './model-ensemble.ts';
import {
  compareDisks,
  findDiscrepancies,
  type ModelRecovery,
  observe,
  previewRecovery,
  withoutProposals,
} from './model-evidence.ts';
import { ModelMembership } from './model-membership.ts';
import { sampleSituation } from './sample-situation.ts';

/** Each removes one safeguard, to show that the model finds the resulting loss. */
export const flaws = [
  'unknownIsEmpty',
  'memoryIgnored',
  'uncheckedSteps',
  'unconditionalImport',
  'verifiesOneCopy',
  'longTailIsCommitted',
  'purgedTailIsCommitted',
  'foreignInputUsed',
  'importsWithoutConsent',
  'stopsWithoutConsent',
  'takesLongestList',
  'editsListWithoutConsent',
] as const;
type Flaw = (typeof flaws)[number];

export interface ModelResult {
  /** `blocked`: a plan asked for something that the operator cannot supply. `endless`: the plans did not end. */
  readonly outcome: 'verified' | 'blocked' | 'endless' | 'unsafe' | 'lost';
  readonly trace: readonly string[];
}

/** The actions refer to the members of `situation`. */
type Decided = ChosenRepair & { readonly situation: RepairSituation };

const disturbedRounds = 3;
const roundsMax = 20;

/**
 * `ordinary`: no disk loses anything. `foreign`: the operator first names the backup of another ensemble. All but
 * `disks` have pipelined writes in flight, deletions and purges.
 */
const outages = ['ordinary', 'mixed', 'foreign', 'disks'] as const;
/** `membership`: the ensemble was reduced, the retired servers are among the sources, and the outage is ordinary. */
type Outage = (typeof outages)[number] | 'membership';
const lossesOfData = ['wipe', 'restoreImage', 'deleteLogs', 'corrupt'];

export const runModel = (seed: number, flaw?: Flaw): Promise<ModelResult> =>
  new ModelRun(createSeededRandom(String(seed)), outages[seed % outages.length] as Outage, flaw).run();

export const runMembershipModel = (seed: number, flaw?: Flaw): Promise<ModelResult> =>
  new ModelRun(createSeededRandom(String(seed)), 'membership', flaw).run();

class ModelRun {
  readonly #random: SeededRandom;
  readonly #flaw: Flaw | undefined;
  readonly #ensemble: ModelEnsemble;
  readonly #trace: string[] = [];
  /** Disk images from which a server can be restored. */
  readonly #images = new Map<Server, Disk>();
  /** The evidence of earlier rounds, which the operator keeps. */
  readonly #archives = new Set<Disk>();
  #collected = new Map<Server, Disk>();
  /** The values whose loss a person has confirmed. */
  readonly #accepted = new Set<number>();
  #decisions: Decisions = { survivor: null, confirmed: [], givenUp: [] };
  #isDisturbed = true;
  #hasLost = false;
  readonly #answeredLists: string[] = [];
  #hasStoppedAll = false;
  /** A plan has stopped every server, and nothing has happened that it could not have known. */
  #isForeseeable = false;

  /** A person has confirmed the current plan. */
  #hasConsent = false;
  #outage: Outage;
  readonly #clients: ModelClients;
  readonly #membership: ModelMembership | null;

  constructor(random: SeededRandom, outage: Outage, flaw: Flaw | undefined) {
    [this.#random, this.#outage, this.#flaw] = [random, outage, flaw];
    const ensemble = new ModelEnsemble(random, outage === 'membership' ? 5 : this.#pick([1, 3, 3, 3, 5]), 0);
    this.#ensemble = ensemble.majority === 2 && this.#oneIn(4) ? new ModelEnsemble(random, 3, 1) : ensemble;
    this.#clients = new ModelClients(this.#ensemble, this.#isOrdinary);
    this.#membership = outage === 'membership' ? new ModelMembership(this.#ensemble) : null;
    for (const server of this.#ensemble.servers) this.#ensemble.start(server);
    for (const path of ['/a', '/shared', '/b']) this.#ensemble.write(path);
    for (const server of this.#ensemble.servers) this.#images.set(server, server.disk);
    this.#membership?.reduce(random);
    for (let count = 2 + random.below(14); count > 0; count -= 1) this.#disturb(true);
  }

  async run(): Promise<ModelResult> {
    const end = (outcome: ModelResult['outcome']): ModelResult => ({
      outcome: this.#hasLost ? 'lost' : outcome,
      trace: this.#trace,
    });
    for (let round = 0; round < roundsMax && !this.#hasLost; round += 1) {
      this.#isDisturbed = round < disturbedRounds;
      const situation = this.#collect();
      if (verificationFailures(this.#withLists(situation)).length === 0) {
        this.#checkVerdict(situation);
        return end('verified');
      }
      const repair = await this.#decide(situation);
      if (repair.decision === 'foreignInput') this.#outage = 'mixed';
      if (repair.decision === 'unsafe') return end('unsafe');
      if (repair.kind === 'blocked' && !this.#isDisturbed) return end('blocked');
      if (repair.actions.length > 0) for (const disk of this.#collected.values()) this.#archives.add(disk);
      this.#hasStoppedAll = repair.stopsAll === true;
      this.#isForeseeable = this.#hasStoppedAll;
      const done = this.#follow(repair.actions, repair.situation);
      this.#isForeseeable &&= repair.actions.every((it) => done.has(it));
    }
    return end('endless');
  }

  get #isOrdinary(): boolean {
    return this.#outage === 'ordinary' || this.#outage === 'membership';
  }

  #pick = <Item>(items: readonly Item[]) => items[this.#random.below(items.length)] as Item;
  #oneIn = (count: number) => this.#random.below(count) === 0;
  #serverOf = ({ id }: Member) => this.#ensemble.servers[(id ?? 0) - 1] as Server;

  /** A write, a failure or a colleague's action. Disks become corrupt only before the repair. */
  #disturb(isOutage: boolean): void {
    this.#isForeseeable = false;
    const ensemble = this.#ensemble;
    const server = this.#pick(ensemble.servers);
    const some = ensemble.servers.filter((it) => it === server || this.#oneIn(2));
    const isBusy = this.#outage !== 'disks';
    const existing = () => this.#pick(transactionsOf(ensemble.tree))?.path ?? '/shared';
    const write = () =>
      isBusy && ensemble.tree !== null && this.#oneIn(5)
        ? ensemble.write(existing(), undefined, true)
        : ensemble.write(this.#oneIn(4) ? '/shared' : `/${ensemble.lastValue + 1}`);
    const replaceDisk = (disk: Disk) => {
      ensemble.stop(server);
      server.disk = disk;
    };
    const events = {
      write,
      stop: () => ensemble.stop(...some),
      start: () => some.map((it) => ensemble.start(it)),
      restart: () => [ensemble.stop(server), ensemble.start(server)],
      runBriefly: () => [some.map((it) => ensemble.start(it)), write(), ensemble.stop(...some)],
      crashLeader: () =>
        ensemble.crashLeader(
          isBusy && ensemble.tree !== null
            ? Array.from({ length: 1 + this.#random.below(14) }, existing)
            : undefined,
        ),
      wipe: () => replaceDisk(emptyDisk),
      restoreImage: () => replaceDisk(this.#images.get(server) ?? emptyDisk),
      deleteLogs: () => some.map((it) => ensemble.deleteLogs(it)),
      corrupt() {
        if (isOutage)
          server.disk = {
            ...server.disk,
            corrupt: transactionsOf(server.disk.head)[some.length - 1] ?? null,
          };
      },
    };
    const names = Object.keys(events).filter((it) => !this.#isOrdinary || !lossesOfData.includes(it));
    const name = this.#pick([...names, 'start', 'start']) as keyof typeof events;
    events[name]();
    if (this.#membership !== null && isOutage && this.#oneIn(5)) this.#membership.applyOldTemplate(server);
    if (isBusy && this.#oneIn(6)) for (const it of some) ensemble.purge(it);
    this.#clients.read();
    if (this.#oneIn(2)) write();
    this.#trace.push(`(${name} ${server.id} of ${some.map(({ id }) => id)})`);
  }

  #collect(): RepairSituation {
    const ensemble = this.#ensemble;
    const { servers, majority } = ensemble;
    const unread = servers.filter(() => this.#isDisturbed && this.#oneIn(10));
    if (unread.length > 0) this.#isForeseeable = false;
    const read = this.#flaw === 'unknownIsEmpty' ? servers : servers.filter((it) => !unread.includes(it));
    this.#collected = new Map(read.map((it) => [it, unread.includes(it) ? emptyDisk : it.disk]));
    const backups = this.#outage === 'foreign' ? [{ ...emptyDisk, head: foreignWrite }] : [];
    const archives = [...this.#archives].slice(this.#flaw === 'verifiesOneCopy' ? -1 : 0);
    const logged = [...this.#collected.values(), ...archives, ...backups];
    const disks = withoutProposals(logged, ensemble, (count, { isPurged = false }) =>
      this.#flaw === 'longTailIsCommitted' ? count > 10 : this.#flaw === 'purgedTailIsCommitted' && isPurged,
    );
    const [earlier, files] = [disks.slice(read.length), compareDisks(disks, logged)];
    const members = servers.map((it) =>
      observe(ensemble, it, files[read.indexOf(it)], this.#flaw !== 'memoryIgnored'),
    );
    const canCompare = members.some(({ state, isIntact }) => state === 'serving' && isIntact);
    this.#trace.push(
      members
        .map(
          (it) =>
            `${it.isLeader ? 'leader' : it.state}${it.isIntact ? '' : '!'} ${it.data.files?.lastZxid.toString(16)}`,
        )
        .join(', '),
    );
    const marked = members.map((it) => ({
      ...it,
      isKeptStopped: this.#hasStoppedAll && it.state === 'stopped',
    }));
    return sampleSituation(marked, {
      ...this.#decisions,
      topology: servers.length === 1 ? 'standalone' : 'ensemble',
      majority,
      smallestMajority: majority,
      earlier: {
        copies: files.slice(read.length),
        discrepancies: canCompare
          ? markDiscarded(findDiscrepancies(earlier, ensemble.tree), this.#decisions.confirmed)
          : [],
      },
      foreign: this.#flaw === 'foreignInputUsed' ? [] : backups.map(() => 'The backup is foreign.'),
      previewRecovery: async (keepsLeader) => ok(previewRecovery(disks, keepsLeader ? ensemble.tree : null)),
    });
  }

  /** The operator makes every decision that a plan asks for. */
  async #decide(situation: RepairSituation): Promise<Decided> {
    const described = this.#withLists(situation);
    const repair = { ...(await chooseRepair(described)), situation: described };
    this.#trace.push(`${repair.decision}${repair.decision === 'unsafe' ? ` ${repair.reasons}` : ''}`);
    if (this.#isForeseeable && repair.kind === 'blocked' && this.#flaw === undefined)
      this.#fail('the plan after a stop of all servers is blocked');
    if (repair.decision === 'chooseHistory') return this.#decide({ ...situation, survivor: 'A' });
    const confirmed = repair.confirmed.filter(
      (id) => isEndId(id) || id === this.#membership?.rightId || repair.loss?.covers?.includes(id),
    );
    this.#decisions = { ...this.#decisions, givenUp: repair.givenUp, confirmed };
    this.#hasConsent =
      repair.loss !== undefined &&
      this.#flaw !== (repair.stopsAll ? 'stopsWithoutConsent' : 'importsWithoutConsent');
    if (repair.confirm === null) return repair;
    if (repair.decision === 'confirmList') return this.#answerAboutList(situation, repair);
    if (this.#isOrdinary && this.#flaw === undefined) this.#fail('an ordinary outage needs a decision');
    const choice =
      repair.choices?.length && this.#outage !== 'disks' ? this.#pick(repair.choices) : undefined;
    if (repair.decision === 'unreachableMemory')
      for (const { process } of this.#ensemble.servers)
        for (const { value } of transactionsOf(process?.isServing === false ? process.memory : null))
          if (!this.#held(false).has(value)) this.#accepted.add(value);
    return this.#decide({ ...situation, confirmed: [...situation.confirmed, choice?.id ?? repair.confirm] });
  }

  #withLists(situation: RepairSituation): RepairSituation {
    const described = this.#membership?.describe(situation, this.#flaw === 'takesLongestList') ?? situation;
    const asksNobody = this.#flaw === 'editsListWithoutConsent' || this.#flaw === 'takesLongestList';
    return asksNobody
      ? { ...described, confirmed: [...described.confirmed, described.serverList?.id ?? ''] }
      : described;
  }

  /** The operator knows the membership, and confirms no other. */
  async #answerAboutList(situation: RepairSituation, repair: Decided): Promise<Decided> {
    assert(this.#membership !== null, 'only a model with lists is asked about them');
    const { rightId } = this.#membership;
    if (![repair.confirm, ...(repair.choices ?? []).map(({ id }) => id)].includes(rightId)) {
      this.#membership.correctByHand();
      return { ...repair, kind: 'evidence' };
    }
    this.#answeredLists.push(rightId);
    return this.#decide({ ...situation, confirmed: [...situation.confirmed, rightId] });
  }

  /** After a refusal, the operator collects again. Some steps are left out by mistake. */
  #follow(actions: readonly Action[], situation: RepairSituation): ReadonlySet<Action> {
    // The checks of the steps would hide wrong evidence, so that flaw has neither them nor what they guard against.
    const hasWrongEvidence = this.#flaw === 'unknownIsEmpty';
    const isDisturbed = this.#isDisturbed && !hasWrongEvidence;
    const done = new Set<Action>();
    const expected = new Map(this.#collected);
    for (const operation of operationsOf(actions, { ...situation, folder: 'next' })) {
      const { action } = operation;
      // The model imports all histories in one step.
      if (done.has(action) || operation.kind === 'readBack') continue;
      if (isDisturbed && this.#oneIn(6)) this.#disturb(false);
      if (isDisturbed && this.#oneIn(30)) continue;
      const isAllowed =
        this.#flaw === 'uncheckedSteps' || hasWrongEvidence || this.#allows(operation, done, expected);
      this.#trace.push(`${action.kind}${action.member?.id ?? ''}${isAllowed ? '' : ' refused'}`);
      this.#clients.read();
      const before = this.#held(true);
      if (!isAllowed || !this.#apply(action, expected)) break;
      done.add(action);
      this.#fail(this.#clients.findHarm(this.#hasConsent));
      const after = this.#held(true);
      this.#expectNone(
        'no copy has',
        [...before].filter((value) => !after.has(value)),
      );
    }
    return done;
  }

  #allows(
    { kind, target, checks }: Operation,
    done: ReadonlySet<Action>,
    expected: ReadonlyMap<Server, Disk>,
  ): boolean {
    if (target === undefined) return true;
    const server = this.#serverOf(target);
    const { process, disk } = server;
    const passes = (check: Check): boolean => {
      switch (check.kind) {
        case 'response':
          return isMet(check, this.#statusOf(this.#serverOf(check.member)));
        case 'processStopped':
          return process === null;
        case 'logPresent':
          return !process?.isLogDeleted;
        case 'epoch':
          return disk.epoch <= check.epochMax;
        case 'applied':
        case 'succeeded':
          return done.has(check.action) || (check.action.kind === 'stop' && process === null);
        case 'dataFiles':
        case 'sameAsCopy':
          return (['head', 'corrupt', 'epoch', 'acceptedEpoch'] as const).every(
            (field) => expected.get(server)?.[field] === disk[field],
          );
        // The model has no hosts or configurations.
        case 'host':
        case 'myid':
        case 'folders':
        case 'needed':
          return true;
      }
    };
    return kind === (process === null ? 'stop' : 'start') || checks.every(passes);
  }

  #statusOf(server: Server) {
    const mode = server.process?.isServing ? 'follower' : null;
    return server.process && { mode, zxid: this.#ensemble.reportedZxid(server), fields: new Map() };
  }

  /** Returns whether the step has succeeded. */
  #apply(action: Action, expected: Map<Server, Disk>): boolean {
    const ensemble = this.#ensemble;
    if (action.member === undefined) return true;
    const server = this.#serverOf(action.member);
    this.#fail(this.#membership?.apply(action, server, this.#answeredLists) ?? null);
    if (action.kind === 'stop') ensemble.stop(server);
    else if (action.kind === 'start') ensemble.start(server);
    else if (action.kind === 'copy') this.#archives.add(server.disk);
    else if (action.kind === 'clear') server.disk = emptyDisk;
    else if (action.kind === 'install') {
      const { head, plan } = action.recovery as ModelRecovery;
      server.disk = { head, corrupt: null, epoch: plan.epoch, acceptedEpoch: plan.epoch };
    } else if (['wait', 'import', 'snapshot'].includes(action.kind) && !server.process?.isServing)
      return false;
    else if (action.kind === 'import') this.#import(action.recovery as ModelRecovery);
    else if (action.kind === 'snapshot')
      for (const it of ensemble.servers.filter(({ process }) => process?.isServing))
        ensemble.takeSnapshot(it);
    if (['clear', 'install', 'copy'].includes(action.kind)) expected.set(server, server.disk);
    return true;
  }

  #import({ head, branches }: ModelRecovery): void {
    for (const { importable: writes } of branches) {
      const { tree } = this.#ensemble;
      for (const { path, value } of writes) {
        const current = lastWriteTo(path, tree);
        const isUnchanged = current === lastWriteTo(path, head);
        if (!isUnchanged && this.#flaw !== 'unconditionalImport') continue;
        this.#expectNone(
          'the import has overwritten',
          isUnchanged || current === undefined || current.value <= value ? [] : [current.value],
        );
        this.#ensemble.write(path, value);
      }
    }
  }

  /** The acknowledged values on a disk, in the operator's archives, or in memory. A renamed folder does not count. */
  #held(withMemory: boolean): ReadonlySet<number> {
    const { servers, acknowledged } = this.#ensemble;
    const stored = [...servers.map(({ disk }) => disk), ...this.#archives].flatMap(readable);
    const inMemory = withMemory
      ? servers.flatMap(({ process }) => transactionsOf(process?.memory ?? null))
      : [];
    return new Set(
      [...stored, ...inMemory].map(({ value }) => value).filter((value) => acknowledged.has(value)),
    );
  }

  /** Every disk must have every write that still exists anywhere, unless the verdict names it. */
  #checkVerdict(situation: RepairSituation): void {
    const named = givenUpTexts(situation).join().split(',').map(Number);
    const required = [...this.#held(true)].filter((value) => !named.includes(value));
    for (const { id, disk } of this.#membership?.members ?? this.#ensemble.servers) {
      const stored = readable(disk).map(({ value }) => value);
      this.#expectNone(
        `verified, but disk ${id} lacks`,
        required.filter((value) => !stored.includes(value)),
      );
    }
  }

  #expectNone(what: string, values: readonly number[]): void {
    const lost = values.filter((value) => !this.#accepted.has(value));
    if (lost.length > 0) this.#fail(`${what} ${lost}`);
  }

  #fail(harm: string | null): void {
    if (harm === null) return;
    this.#hasLost = true;
    this.#trace.push(`LOST: ${harm}`);
  }
}
