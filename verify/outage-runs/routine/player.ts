/** Follows the page, takes its decisions, and runs the commands of Muster to which it leads. */
import { appendFileSync } from 'node:fs';
import { shellQuote } from '#base/command-text.ts';
import type { InstructionName, RoutineStep } from '#drills/course/routine.ts';
import type { TaughtCommand } from '#drills/course/taught-commands.ts';
import { isLeader, type Placeholders } from '../../drill-runs/course/examine.ts';
import { RoutineOperator } from '../../drill-runs/course/routine-operator.ts';
import { transcript } from '../lives/operator.ts';
import { type Outcome, runLocally, workFolder } from '../repair/hosts.ts';
import { hostName, shell } from '../sandbox.ts';
import type { Oracle } from './oracle.ts';
import { RootShell } from './root-shell.ts';
import type { Servers } from './servers.ts';

const recoveriesMax = 4;

async function runMuster(command: string): Promise<Outcome> {
  const outcome = await runLocally(
    `MUSTER_COMMAND=muster MUSTER_HOME=${workFolder}/home timeout 400 ${command}`,
  );
  appendFileSync(transcript, `\n## ${command}\n${outcome.stderr}${outcome.stdout}`);
  return outcome;
}

export class Player extends RoutineOperator<RootShell> {
  /** The leaves, verdicts and commands of Muster so far. */
  readonly path: string[] = [];
  readonly #servers: Servers;
  readonly #oracle: Oracle;
  /** The follower that exits after its next `zk_check`. */
  #exiting: number | null;
  #hasBegunAgain = false;

  constructor(servers: Servers, oracle: Oracle, exiting: number | null) {
    const shells = servers.reachable.map((id) => new RootShell(servers.at(id), servers, oracle));
    super(shells, { carryOut: (name) => this.#carryOut(name) });
    this.#servers = servers;
    this.#oracle = oracle;
    this.#exiting = exiting;
  }

  /** Only the comparison needs an action here: the generated outages change no configuration. */
  async #carryOut(name: InstructionName): Promise<void> {
    if (name !== 'compareCopies') return;
    const comparison = await this.#compareCopies();
    const holder = this.failed.find(({ myid }) => comparison.includes(`Only in server-${myid}: `));
    if (this.leaf?.leaf !== 'compare' || holder === undefined || !this.servers.some(isLeader)) return;
    [this.rare, this.newest] = ['staleQuorum', holder];
    this.abandoned = this.servers.filter(({ hasFailed }) => !hasFailed);
  }

  protected override async type(
    own: RootShell,
    name: TaughtCommand,
    placeholders?: Placeholders,
  ): Promise<string> {
    const output = await super.type(own, name, placeholders);
    if (name === 'check' && own.server.id === this.#exiting) {
      this.#exiting = null;
      await this.#servers.kill(own.server.id);
    }
    return output;
  }

  protected override async step(name: RoutineStep): Promise<void> {
    // The last branch returns to step 4 only from a repair on the second page.
    if (name === 'verify' && this.leaf?.leaf === 'compare' && this.rare !== 'staleQuorum')
      return this.#recover();
    await super.step(name);
    if (name === 'repair')
      this.path.splice(this.#hasBegunAgain ? this.path.length : 0, 0, this.leaf?.leaf ?? '');
    if (name === 'verify') await this.#followVerdict();
  }

  async #followVerdict(): Promise<void> {
    const output = this.checks.at(-1) ?? '';
    const verdict = /^(Verified|NOT VERIFIED|UNKNOWN)/m.exec(output)?.[1] ?? 'no verdict';
    this.path.push(verdict);
    if (verdict === 'Verified') return;
    if ((await this.#oracle.findFault(this.#servers.voters)) === null) {
      const reasons =
        output.match(/(?<=: )(UNKNOWN|NOT|ITS)\b.*|^(The leader fails|FAILED).*|because .*/gm) ?? [];
      const kinds = new Set(reasons.map((reason) => reason.replace(/0x[\w/]+/g, 'ZXID')));
      this.#oracle.remarks.add(`${verdict} although healthy: ${[...kinds].join(' ')}`);
    }
    if (output.includes('begin again at step 1') && (await this.#beginsAgain())) return this.follow();
    const leader = this.shells.find(({ server }) => output.startsWith(`Server ${server.id} `));
    if (leader?.assignRequested(output)) return this.step('verify');
    if (leader !== undefined && output.includes('muster recover --from')) {
      await leader.type('copy');
      await this.#compareCopies();
      if ((await this.#oracle.findFault(this.#servers.reachable)) === null) return;
    }
    await this.#recover();
  }

  /** For a server that is down, the operator repeats the page once. */
  async #beginsAgain(): Promise<boolean> {
    if (this.#hasBegunAgain || this.#servers.settings.prefersMuster) return false;
    const answers = await Promise.all(this.shells.map((shell) => shell.type('ask')));
    this.#hasBegunAgain = answers.some((answer) => /^No process/m.test(answer));
    return this.#hasBegunAgain;
  }

  /** Fetches the newest copy that each server has completed, and returns Muster's comparison. */
  async #compareCopies(): Promise<string> {
    const folder = `copies-${this.path.length}`;
    const folders = this.shells.map(({ server: { id, machine }, lastCopy: copy }) => {
      if (copy === undefined) throw new Error(`Server ${id} has no copy`);
      shell(`mkdir -p ${folder}/server-${id}`, workFolder);
      machine.run(`cp -R ${copy} ${workFolder}/${folder}/server-${id}`);
      return `${folder}/server-${id}/${copy.split('/').at(-1)}`;
    });
    await this.#oracle.requireCopies(`${workFolder}/${folder}`);
    const { isSuccess, stdout, stderr } = await runMuster(`muster recover --from ${folders.join(' ')}`);
    this.path.push('recover --from');
    if (!isSuccess && !/--confirm|--survivor/.test(stdout))
      this.#oracle.report(
        'stuck',
        `muster recover --from has failed: ${`${stdout}${stderr}`.trim().split('\n').at(-1)}`,
      );
    return stdout;
  }

  /** Runs `muster recover` with the hosts, and then the command in the last line of each ending. */
  async #recover(): Promise<void> {
    const { all, settings } = this.#servers;
    const sources = all.map(({ machine, conf }) =>
      shellQuote(`ssh://${hostName(machine.host)}${settings.layout === 'sharedHost' ? conf : ''}`),
    );
    let command: string | undefined = `muster recover ${sources.join(' ')} --yes`;
    for (let count = 0; count < recoveriesMax && command !== undefined; count += 1) {
      const { isSuccess, stdout } = await runMuster(command);
      this.path.push(`recover${command.match(/ --(confirm|without)/g)?.join('') ?? ''}`);
      const { length } = this.#servers.reachable;
      // Muster cannot verify an ensemble with a dead host, but must report that the others serve.
      if (isSuccess || (length < all.length && stdout.includes(`is up on ${length} of ${all.length} `)))
        return;
      const next: string | undefined = /\n {2}(muster recover .*)$/.exec(stdout.trim())?.[1];
      // Kafka's script would stop every server of a shared host, so Muster leaves that stop to the operator.
      const [, stopped] = /^Stop zk-1-(\d) with whatever started it/m.exec(stdout) ?? [];
      if (stopped !== undefined) {
        await this.shells.find(({ server }) => server.id === Number(stopped))?.type('stop');
        continue;
      }
      const givesUpLiveHost = length === all.length && next?.includes('--without');
      command = next === command || givesUpLiveHost ? undefined : next;
    }
    this.#oracle.report('stuck', 'muster recover has not verified the ensemble.');
  }
}
