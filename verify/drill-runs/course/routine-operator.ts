/**
 * An operator who follows the routine line by line. It reads the steps, the tree and the commands from the routine's
 * definition, and decides only by the words that the page tells it to look for.
 */
import { epochOf } from '#api/history/log-ranges.ts';
import {
  type Answer,
  branchFor,
  type InstructionName,
  instructions,
  type Leaf,
  type Place,
  type Question,
  type QuestionName,
  type RareName,
  type RoutineStep,
  rareCases,
  routine,
  tree,
} from '#drills/course/routine.ts';
import type { TaughtCommand } from '#drills/course/taught-commands.ts';
import { answerIn, type Examined, examine, isLeader, type Placeholders, type Shell } from './examine.ts';

/** What the page leaves to the reader's knowledge of the installation. */
export interface Knowledge<Own extends Shell> {
  /** Carries out an instruction without a command, such as "Remove the cause". */
  carryOut(name: InstructionName, operator: RoutineOperator<Own>): Promise<void>;
}

export class RoutineOperator<Own extends Shell> {
  servers: readonly Examined<Own>[] = [];
  leaf: Leaf | undefined;
  rare: RareName | undefined;
  /** The output of step 4, in the order in which it was typed. */
  checks: string[] = [];
  /** The operator has changed something that needs a restart. */
  hasChange = false;
  /** The server that the leaf starts first. */
  newest: Examined<Own> | undefined;
  abandoned: readonly Examined<Own>[] = [];
  protected readonly shells: readonly Own[];
  readonly #knowledge: Knowledge<Own>;
  #search = '';
  #writes: readonly Placeholders[] = [];

  constructor(shells: readonly Own[], knowledge: Knowledge<Own>) {
    this.shells = shells;
    this.#knowledge = knowledge;
  }

  get failed(): readonly Examined<Own>[] {
    return this.servers.filter(({ hasFailed }) => hasFailed);
  }

  async follow(): Promise<void> {
    for (const { name } of routine) await this.step(name);
  }

  protected type(shell: Own, name: TaughtCommand, placeholders?: Placeholders): Promise<string> {
    return shell.type(name, placeholders);
  }

  protected async step(name: RoutineStep): Promise<void> {
    if (name === 'repair') return this.#repair();
    if (name === 'verify') return this.#verify();
    if (name === 'examine') {
      const examineOne = (shell: Own) => examine(shell, (command) => this.type(shell, command));
      for (const _ of ['first', 'second']) {
        this.servers = await Promise.all(this.shells.map(examineOne));
        if (this.servers.some(isLeader) || this.servers.every(({ mode }) => mode === undefined)) break;
      }
      return;
    }
    const commands = routine.find((step) => step.name === name)?.commands ?? [];
    for (const shell of this.shells) for (const command of commands) await this.type(shell, command);
  }

  protected async answer({ question }: Question): Promise<Answer> {
    const answers: Readonly<Record<QuestionName, () => Promise<Answer> | Answer>> = {
      leaders: () => (['none', 'one'] as const)[this.servers.filter(isLeader).length] ?? 'other',
      hasFailed: () => (this.failed.length > 0 ? 'yes' : 'no'),
      isOnLeader: () => this.#find(this.servers.find(isLeader), this.failed),
      hasKeptRunning: () => this.#askSince(),
      isNewestComplete: () => this.#findNewest(),
    };
    return answers[question]();
  }

  async #find(server: Examined<Own> | undefined, others: readonly Examined<Own>[]): Promise<Answer> {
    if (server === undefined) return 'other';
    this.#search = await this.type(server.shell, 'find', { ID: others.flatMap(({ ids }) => ids) });
    return answerIn(this.#search) ?? 'other';
  }

  async #askSince(): Promise<Answer> {
    const { servers } = this;
    const ids = this.#search.match(/(?<=^Not found: )\S+/gm) ?? [];
    let witnesses = servers.filter(({ hasFailed }) => !hasFailed);
    for (const ID of ids) {
      const outputs = await Promise.all(witnesses.map(({ shell }) => this.type(shell, 'since', { ID })));
      witnesses = witnesses.filter((_, at) => outputs[at]?.includes('has kept running'));
    }
    const doListsAgree = new Set(servers.map(({ voters }) => voters.join())).size === 1;
    return ids.length > 0 && witnesses.length * 2 > (servers[0]?.voters.length ?? 0) && doListsAgree
      ? 'yes'
      : 'other';
  }

  async #findNewest(): Promise<Answer> {
    let ofMajority: { newest: Examined<Own>; search: string } | undefined;
    for (const server of this.servers) {
      this.newest = server;
      const others = this.servers.filter((other) => other !== server);
      if ((await this.#find(server, others)) === 'yes') return 'yes';
      if (this.#search.includes('A majority has data'))
        ofMajority ??= { newest: server, search: this.#search };
    }
    if (ofMajority === undefined) return 'other';
    [this.newest, this.#search] = [ofMajority.newest, ofMajority.search];
    return 'unknown';
  }

  async #repair(): Promise<void> {
    let node: Question | Leaf = tree;
    while ('question' in node) node = branchFor(node, await this.answer(node));
    this.leaf = node;
    await this.carryOut(node.lines);
    // The operator decides to go on wherever the page leaves that open.
    if (node.afterDecision !== undefined) await this.carryOut(node.afterDecision.lines);
    if (this.rare !== undefined) await this.carryOut(rareCases[this.rare].lines);
  }

  protected async carryOut(lines: readonly InstructionName[]): Promise<void> {
    for (const name of lines) {
      const { on, command } = instructions[name];
      if (name === 'seeRareCases') this.#chooseRareCase();
      else if (on === undefined || command === undefined) await this.#knowledge.carryOut(name, this);
      else
        for (const server of this.#serversAt(on))
          for (const placeholders of this.#uses(name, server)) {
            const output = await this.type(server.shell, command, placeholders);
            if (name === 'listWrites') this.#writes = createdZnodes(output);
          }
    }
  }

  #serversAt(place: Place): readonly Examined<Own>[] {
    const { servers, newest, abandoned } = this;
    const kept = servers.filter((server) => !abandoned.includes(server));
    const places: Partial<Record<Place, readonly Examined<Own>[]>> = {
      failed: this.failed,
      followersFirst: servers.toSorted((a, b) => Number(isLeader(a)) - Number(isLeader(b))),
      newest: servers.filter((server) => server === newest),
      others: servers.filter((server) => server !== newest),
      abandoned,
      oneAbandoned: abandoned.filter(isLeader),
      leader: kept.filter((server) => isLeader(server) || server === newest),
    };
    return places[place] ?? servers;
  }

  /** The placeholders of each use of an instruction on a server. Empty if its condition does not hold there. */
  #uses(name: InstructionName, { last, errors, myid, answer }: Examined<Own>): readonly Placeholders[] {
    const isDamaged = answerIn(last) !== 'yes' || errors.includes('Unable to load database');
    const conditions: Partial<Record<InstructionName, boolean>> = {
      restartInTurn: this.hasChange || this.servers.some((server) => server.last.includes('Deleted')),
      clearDamaged: isDamaged,
      clearOthers: isDamaged || this.#search.includes(`Clear server ${myid}:`),
      trimFailed: /^Empty/m.test(last),
      trimNewest: /^Empty/m.test(last),
    };
    if (name === 'repeatWrites') return this.#writes;
    if (name === 'listWrites')
      return [{ EPOCH: epochOf(Number(/^Zxid: (\w+)/m.exec(answer)?.[1])).toString(16) }];
    return conditions[name] === false ? [] : [{}];
  }

  #chooseRareCase(): void {
    const { servers, failed } = this;
    const leaders = servers.filter(isLeader);
    const [highest] = servers.toSorted((a, b) => b.lastZxid - a.lastZxid);
    if (leaders.length > 1) {
      this.rare = 'twoQuorums';
      const most = Math.max(...servers.map(({ voters }) => voters.length));
      this.abandoned = servers.filter(({ voters }) => voters.length < most);
    } else if (leaders.length === 0 && / [1-9]\d* corrupt/.test(highest?.last ?? ''))
      this.rare = 'corruptLogs';
    else if (answerIn(this.#search) === 'no' && leaders[0]?.errors.includes('as it has seen zxid')) {
      this.rare = 'staleQuorum';
      [this.newest] = failed;
      this.abandoned = servers.filter(({ hasFailed }) => !hasFailed);
    }
  }

  /** The page says to do what a message asks for, so a server that the leader misses is asked once more. */
  async #verify(): Promise<void> {
    const answers = await Promise.all(this.shells.map((shell) => shell.type('ask')));
    const leads = (shell: Own) =>
      /^Mode: (leader|standalone)/m.test(answers[this.shells.indexOf(shell)] ?? '');
    const leaderLast = this.shells.toSorted((a, b) => Number(leads(a)) - Number(leads(b)));
    for (const _ of ['first', 'second']) {
      this.checks = [];
      for (const shell of leaderLast) this.checks.push(await this.type(shell, 'check'));
      if (!/Run zk_check there|Finish with zk_check|^$/.test(this.checks.at(-1) ?? '')) return;
    }
  }
}

/** Reads the output of `zk_writes`. */
function createdZnodes(listed: string): readonly Placeholders[] {
  return (listed.match(/^0x.*/gm) ?? []).map((line) => {
    const [, ZNODE, VALUE = ''] = / create2? ([^,]+),(.*),\[/.exec(line) ?? [];
    if (ZNODE === undefined) throw new Error(`The operator cannot repeat this write: ${line}`);
    return { ZNODE, VALUE };
  });
}
