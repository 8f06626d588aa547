/** The operator's shell for one server. After `FAILED`, it assigns the setting or makes the copy that the message asks for. */
import { appendFileSync } from 'node:fs';
import { routineScript } from '#api/runbook/routine-script.ts';
import { shellQuote } from '#base/command-text.ts';
import type { TaughtCommand } from '#drills/course/taught-commands.ts';
import { commandLine, type Placeholders, type Shell } from '../../drill-runs/course/examine.ts';
import { transcript } from '../lives/operator.ts';
import { runOn } from '../repair/hosts.ts';
import type { Variables } from './installations.ts';
import type { Oracle } from './oracle.ts';
import type { Server, Servers } from './servers.ts';

const commandSecondsMax = 200;

export class RootShell implements Shell {
  readonly server: Server;
  /** The folder of the last copy that a command has reported as complete. */
  lastCopy: string | undefined;
  readonly #program: string;
  readonly #oracle: Oracle;
  readonly #known: Variables;
  readonly #variables: Record<string, string>;

  constructor(server: Server, servers: Servers, oracle: Oracle) {
    const peers = servers.voters.filter((id) => id !== server.id);
    this.server = server;
    this.#program = servers.settings.shell;
    this.#oracle = oracle;
    this.#variables = { ...server.variables };
    this.#known = {
      ...server.onRequest,
      CONF: server.conf,
      PORT: String(server.port),
      VOTERS: servers.voters.join(' '),
      PEERS: peers.map((id) => `${id}=${servers.clientAddress(id)}`).join(' '),
    };
    server.machine.write(`/tmp/${routineScript.fileName}`, routineScript.text);
  }

  /** Returns whether the text has asked for a setting that was not yet assigned. */
  assignRequested(text: string): boolean {
    const requested = Object.entries(this.#known).filter(
      ([name]) => !(name in this.#variables) && new RegExp(`\\b[Ss]et ${name}\\b`).test(text),
    );
    for (const [name, value] of requested) {
      this.#variables[name] = value;
      this.#oracle.remarks.add(`set ${name}`);
      appendFileSync(transcript, `\n${this.server.id}# ${name}=${shellQuote(value)}\n`);
    }
    return requested.length > 0;
  }

  async type(name: TaughtCommand, placeholders: Placeholders = {}): Promise<string> {
    const command = commandLine(name, placeholders);
    for (let hasCopied = false; ; ) {
      const output = await this.#oracle.watch(this.server.id, command, () => this.#run(command));
      if (!/^FAILED/m.test(output)) return output;
      if (this.assignRequested(output)) continue;
      if (!hasCopied && output.includes('Run zk_copy first')) {
        hasCopied = true;
        await this.type('copy');
        continue;
      }
      this.#oracle.remarks.add(`${command.split(' 0x')[0]} FAILED`);
      return output;
    }
  }

  async #run(command: string): Promise<string> {
    const assignments = Object.entries(this.#variables).map(
      ([name, value]) => `${name}=${shellQuote(value)}`,
    );
    const script = ['exec 2>&1; cd /tmp', `. ./${routineScript.fileName}`, ...assignments, command].join(
      '\n',
    );
    const startMs = Date.now();
    const { stdout } = await runOn(
      this.server.machine.host,
      `timeout --foreground -v ${commandSecondsMax} ${this.#program} -c ${shellQuote(script)} 2>&1`,
    );
    const seconds = Math.round((Date.now() - startMs) / 1000);
    appendFileSync(transcript, `\n${this.server.id}# ${command}  (${seconds} s)\n${stdout}`);
    this.lastCopy = /^Complete: .* (\/\S+)$/m.exec(stdout)?.[1] ?? this.lastCopy;
    return stdout.trim();
  }
}
