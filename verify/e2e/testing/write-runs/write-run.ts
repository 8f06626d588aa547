/**
 * Runs a generated sequence of the built CLI's writing commands against a real server. Commands are interrupted and
 * repeated, another client works between their requests, and the rules judge the tree after every request.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import type { TreeWarning } from '#api/tree/tree-warnings.ts';
import { createSeededRandom, type SeededRandom } from '#base/seeded-random.ts';
import type { ZkClient } from '#client/client.ts';
import type { ApacheServer } from '#client/testing/apache.ts';
import { expectSuccess } from '#client/testing/outcomes.ts';
import { type Command, chooseCommand, type Source } from './choose-command.ts';
import { type ObservedTree, observeTree } from './observed-tree.ts';
import { OtherClient } from './other-client.ts';
import { type SteppingProxy, startSteppingProxy, type WriteHook } from './stepping-proxy.ts';
import { WriteRules } from './write-rules.ts';

export interface RunOptions {
  readonly program: string;
  readonly server: Pick<ApacheServer, 'clientPort' | 'configurationFile'>;
  readonly clients: Readonly<Record<'owner' | 'anonymous', ZkClient>>;
  readonly folder: string;
  readonly seed: number;
  readonly commands: number;
}

const interruptions = ['kill before', 'kill after', 'disconnect', 'Ctrl-C'] as const;
type Interruption = { readonly kind: (typeof interruptions)[number]; at: number };
type Login = 'ann' | 'anonymous';

const commandTimeoutMs = 120_000;
/** A larger tree is not copied further. */
const znodesMax = 70;

export class WriteRun {
  /** What has happened so far, which a failure prints. */
  readonly steps: string[] = [];
  /** The name of each command that has sent a write, and each kind of interruption that has taken effect. */
  readonly covered: string[] = [];
  readonly rules: WriteRules;
  readonly #options: RunOptions;
  readonly #random: SeededRandom;
  readonly #root: string;
  readonly #home: string;
  readonly #other: OtherClient;
  readonly #undoFiles = new Map<string, Command>();
  #onWrite: WriteHook = async () => 'disconnect';
  #proxy: SteppingProxy | null = null;

  constructor(options: RunOptions) {
    this.#options = options;
    this.#random = createSeededRandom(`writes ${options.seed}`);
    this.#root = `/run-${options.seed}`;
    this.#home = join(options.folder, this.#root);
    this.rules = new WriteRules(join(this.#home, 'undo'));
    this.#other = new OtherClient(options.clients.owner, { random: this.#random, rules: this.rules });
  }

  async run(): Promise<void> {
    this.#proxy = await startSteppingProxy(this.#options.server.clientPort, (send) => this.#onWrite(send));
    try {
      const sources = await this.#prepare(this.#proxy.address);
      for (let index = 0; index < this.#options.commands; index += 1) {
        const tree = await this.#observe();
        this.rules.addSource(tree);
        const command = chooseCommand({
          ...sources,
          tree,
          random: this.#random,
          folder: this.#home,
          key: `command-${index}`,
          newValue: (open) => this.#other.newValue(open),
          undoFiles: [...this.#undoFiles],
        });
        if (tree.size < znodesMax || !/^cp|path/.test(command.name)) await this.#play(command);
      }
    } finally {
      await this.#proxy.close();
    }
  }

  /** Saves the connections, and takes exports and a backup. Two subtrees then get other values and ACLs. */
  async #prepare(address: string): Promise<{ exports: readonly Source[]; backup: Source }> {
    const { clients, server } = this.#options;
    mkdirSync(this.#home, { recursive: true });
    const hosts = ['--hosts', `local://${server.configurationFile}`];
    await this.#succeed(['connect', address, '--name', 'ann', '--digest', 'ann', ...hosts, '--save-only']);
    await this.#succeed(['connect', address, '--name', 'anonymous', '--save-only']);
    await expectSuccess(clients.owner.create({ path: this.#root }));
    const roots = ['a', 'b', 'c'].map((name) => `${this.#root}/${name}`);
    for (const root of roots) await this.#other.createTree(root, 2);
    const tree = await this.#observe();
    this.rules.addSource(tree);
    const exports = roots.map((root, index) => ({ file: join(this.#home, `${index}.jsonl`), root, tree }));
    for (const { root, file } of exports) await this.#succeed(['export', root, file, '--connection', 'ann']);
    const { backup } = await this.#succeed(['backup', 'take', '--connection', 'ann']);
    for (const path of [...tree.keys()]
      .reverse()
      .filter((it) => it !== this.#root && !it.startsWith(`${roots[0]}`)))
      await expectSuccess(clients.owner.delete({ path }));
    await this.#other.createTree(`${roots[1]}`, 2);
    return { exports, backup: { file: backup.file, root: this.#root, tree } };
  }

  /** Runs a command, lets the other client work on what it has created, and often runs it again. */
  async #play(command: Command): Promise<void> {
    const random = this.#random;
    const login = random.below(4) === 0 ? 'anonymous' : 'ann';
    const interruption =
      random.below(3) === 0 ? { kind: random.pick(interruptions), at: random.below(3) } : null;
    const before = await this.#observe();
    const attempt = () => this.#attempt(command, { login, interruption });
    await (random.below(10) === 0 ? this.#withoutUndoFolder(attempt) : attempt());
    const written = [...(await this.#observe()).keys()].filter(
      (path) => !before.has(path) || command.paths?.includes(path),
    );
    const isRepeatable = /import|restore|undo/.test(command.name) && written.length > 0;
    for (let left = random.below(3) + Number(isRepeatable); left > 0; left -= 1) await this.#work(written);
    if (interruption !== null || isRepeatable) await this.#attempt(command, { login, interruption: null });
  }

  /** The operator declines half of the plans that open znodes to everyone, and those that do not name them all. */
  async #attempt(
    command: Command,
    use: { readonly login: Login; readonly interruption: Interruption | null },
  ) {
    const words = [...command.words, '--connection', use.login, '--allow-writes', use.login];
    this.steps.push(`${command.words.join(' ')} (${use.login}) ${use.interruption?.kind ?? ''}`);
    const first = await this.#runJudged(command, words, use.interruption);
    const plan = first.output?.dryRun ? first.output.id : first.output?.error?.facts?.plan;
    if (plan === undefined) return;
    const preview = first.output.dryRun ? first : await this.#execute([...words, '--dry-run']);
    const { warnings = [] }: { warnings?: TreeWarning[] } = preview.output?.difference ?? preview.output;
    const named = (kinds: RegExp) => warnings.flatMap(({ kind, paths }) => (kinds.test(kind) ? paths : []));
    const opened = named(/^open/);
    const count = preview.output?.impact?.opened ?? 0;
    if (count > opened.length || (count > 0 && this.#random.below(2) === 0)) this.steps.push('  declined');
    else {
      if (count > 0) this.covered.push('confirmed opening');
      const confirmed = { ...command, exceptions: named(/^notSaved$/), opened };
      await this.#runJudged(confirmed, [...words, '--confirm', plan], use.interruption);
    }
  }

  async #runJudged(command: Command, words: readonly string[], interruption: Interruption | null) {
    const result = await this.#execute(words, (kill) => async (send) => {
      if (this.#random.below(8) === 0) await this.#work([]);
      const kind = interruption !== null && interruption.at-- === 0 ? interruption.kind : null;
      if (kind !== null) this.covered.push(kind);
      if (kind === 'Ctrl-C') kill('SIGINT');
      if (kind !== 'kill before') {
        const before = await this.#observe();
        await send();
        const { length } = this.rules.violations;
        this.rules.judge(command, before, await this.#observe());
        for (const { text } of this.rules.violations.slice(length)) this.steps.push(`  VIOLATION ${text}`);
        this.covered.push(command.name);
      }
      if (kind?.startsWith('kill')) kill('SIGKILL');
      return kind === null || kind === 'Ctrl-C' ? 'continue' : 'disconnect';
    });
    const { error } = result.output ?? {};
    this.steps.push(`  exit ${result.code} ${error?.facts?.reason ?? error?.code ?? ''}`);
    if (result.output?.dryRun === false) this.rules.countLeftOut(command, await this.#observe());
    if (result.code === 0 && result.output?.undo && command.paths)
      this.rules.addImported(command, command.paths);
    const folder = join(this.#home, 'undo');
    for (const name of existsSync(join(folder, '.')) && !existsSync(`${folder}-saved`)
      ? readdirSync(folder)
      : [])
      if (name.endsWith('.jsonl') && !this.#undoFiles.has(name.slice(0, 20)))
        this.#undoFiles.set(name.slice(0, 20), command);
    return result;
  }

  async #work(paths: readonly string[]): Promise<void> {
    this.steps.push(`  the other client ${await this.#other.work(await this.#observe(), paths)}`);
    this.rules.addSource(await this.#observe());
  }

  async #withoutUndoFolder(action: () => Promise<void>): Promise<void> {
    const folder = join(this.#home, 'undo');
    mkdirSync(folder, { recursive: true });
    renameSync(folder, `${folder}-saved`);
    writeFileSync(folder, '');
    this.steps.push('no undo file can be saved');
    await action();
    rmSync(folder);
    renameSync(`${folder}-saved`, folder);
  }

  async #succeed(words: readonly string[]) {
    const { code, output } = await this.#execute(words);
    if (code !== 0)
      throw new Error(`muster ${words.join(' ')} exited with ${code}: ${JSON.stringify(output)}`);
    return output;
  }

  /** Without `hookOf`, a write of the command is an error. */
  async #execute(words: readonly string[], hookOf?: (kill: (signal: NodeJS.Signals) => void) => WriteHook) {
    const child = spawn(process.execPath, [this.#options.program, ...words, '--json'], {
      env: { ...process.env, MUSTER_HOME: this.#home, MUSTER_PASSWORD: 'secret' },
      stdio: ['ignore', 'pipe', 'ignore'],
      timeout: commandTimeoutMs,
    });
    const unexpected: WriteHook = () =>
      Promise.reject(new Error(`muster ${words.join(' ')} has sent a write`));
    this.#onWrite = hookOf?.((signal) => child.kill(signal)) ?? unexpected;
    const [printed, [code]] = await Promise.all([text(child.stdout), once(child, 'close')]);
    await this.#proxy?.settled();
    return { code, output: printed === '' ? null : JSON.parse(printed) };
  }

  #observe(): Promise<ObservedTree> {
    return observeTree(this.#options.clients, this.#root);
  }
}
