/** The shells of the console's terminal: one for each member, with a `muster` command for this ensemble. */

import { randomUUID } from 'node:crypto';
import { existsSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import type { CommandInput, CommandOutput } from '#api/commands.ts';
import type { ApiError } from '#api/errors.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { sameToken } from '#control/console-server/guard.ts';
import type { Handlers } from '#control/console-server/handlers.ts';
import { quoteArgument, searchPath } from '#control/console-server/invocation.ts';
import { hostContext, stateFolder } from '#control/console-server/state-folder.ts';
import { shellScriptName } from '#control/drivers/zookeeper/scripts.ts';
import { writeServerFile } from '#control/drivers/zookeeper/server-directory.ts';
import { memberFolders } from '#control/supervisor/data-folder.ts';
import { errorText } from '#i18n/error.ts';
import { supervisorErrors } from '#i18n/messages/supervisor.en.ts';
import { terminalErrors } from '#i18n/messages/terminal.en.ts';
import { endShells } from './end-shells.ts';
import { loadPtyLibrary } from './pty.ts';
import { ShellSession } from './shell-session.ts';
import { TypedCommands } from './typed-commands.ts';

export interface TerminalAccess {
  /** Clients must present it in addition to the console's token. */
  readonly key: string;
  /** The program and the arguments that run `muster`. */
  readonly command: readonly string[];
}

interface TerminalOptions {
  /** Without it, every command is refused. */
  readonly access: TerminalAccess | undefined;
  readonly dataFolder: string;
  readonly memberIds: () => readonly number[];
  /** Without it, the typed commands are not looked at. */
  readonly onTyped?: ((member: number, command: string) => void) | undefined;
  readonly onOutput?: ((member: number, line: string) => void) | undefined;
}

type Target = Pick<CommandInput<'terminal.open'>, 'key' | 'member'>;

const isWindows = process.platform === 'win32';
/** Shells that have exited are remembered, because their jobs may still run. */
const shellsMax = 100;

export class TerminalService {
  readonly #options: TerminalOptions;
  readonly #id = randomUUID();
  readonly #current = new Map<number, ShellSession>();
  #exited: readonly ShellSession[] = [];
  #isClosed = false;

  constructor(options: TerminalOptions) {
    this.#options = options;
  }

  get handlers() {
    return {
      'terminal.open': async (input) => this.#open(input),
      'terminal.read': async (input) => {
        const shell = this.#find(input);
        return shell.ok ? ok(await shell.value.read(input.after)) : shell;
      },
      'terminal.write': async (input) => this.#whileRunning(input, (shell) => shell.write(input.text)),
      'terminal.resize': async (input) =>
        this.#whileRunning(input, (shell) => shell.resize(input.columns, input.rows)),
    } satisfies Handlers;
  }

  close(): Promise<void> {
    this.#isClosed = true;
    return this.endShells();
  }

  /** Ends every shell and its jobs. New shells can be opened afterwards. */
  endShells(): Promise<void> {
    return endShells([...this.#exited, ...this.#current.values()], `MUSTER_TERMINAL=${this.#id}`);
  }

  #authorize(key: string): Result<TerminalAccess, ApiError> {
    const { access } = this.#options;
    if (this.#isClosed) return fail(supervisorErrors.shuttingDown());
    return access !== undefined && sameToken(key, access.key) ? ok(access) : fail(terminalErrors.disabled());
  }

  #find({ key, member }: Target): Result<ShellSession, ApiError> {
    const access = this.#authorize(key);
    if (!access.ok) return access;
    const shell = this.#current.get(member);
    return shell === undefined ? fail(terminalErrors.notOpen({ member })) : ok(shell);
  }

  /** The client learns of an exit from `terminal.read`. */
  #whileRunning(target: Target, action: (shell: ShellSession) => void): Result<null, ApiError> {
    const shell = this.#find(target);
    if (!shell.ok) return shell;
    if (!shell.value.hasExited) action(shell.value);
    return ok(null);
  }

  #open({
    key,
    member,
    columns,
    rows,
  }: CommandInput<'terminal.open'>): Result<CommandOutput<'terminal.open'>, ApiError> {
    const access = this.#authorize(key);
    if (!access.ok) return access;
    if (!this.#options.memberIds().includes(member)) return fail(supervisorErrors.unknownMember({ member }));
    const previous = this.#current.get(member);
    if (previous?.hasExited === false) {
      previous.resize(columns, rows);
      return ok({ isNew: false });
    }
    const library = loadPtyLibrary();
    if (!library.ok) return library;
    const cwd = dirname(memberFolders(this.#options.dataFolder, member).data);
    const serverShell = join(cwd, 'bin', shellScriptName);
    const userShell = isWindows ? process.env['ComSpec'] || 'cmd.exe' : process.env['SHELL'] || '/bin/sh';
    try {
      const options = {
        name: 'xterm-256color',
        cols: columns,
        rows,
        cwd,
        env: this.#environment(access.value),
      };
      const pty = library.value.spawn(existsSync(serverShell) ? serverShell : userShell, [], options);
      const { onTyped, onOutput } = this.#options;
      const commands =
        onTyped &&
        new TypedCommands(
          columns,
          (command) => onTyped(member, command),
          (line) => onOutput?.(member, line),
        );
      this.#current.set(member, new ShellSession(pty, commands));
    } catch (failure) {
      return fail(terminalErrors.notStarted({ problem: errorText(failure) }));
    }
    if (previous !== undefined) this.#exited = [...this.#exited, previous].slice(-shellsMax);
    return ok({ isNew: true });
  }

  #environment({ command }: TerminalAccess): NodeJS.ProcessEnv {
    const { dataFolder } = this.#options;
    const bin = join(dataFolder, 'bin');
    const line = command.map((word) => quoteArgument(word)).join(' ');
    // cmd.exe reads a batch file in the console's code page, so only a variable keeps a path that is not ASCII.
    if (isWindows) writeServerFile(join(bin, 'muster.cmd'), '@%MUSTER_PROGRAM% %*\r\n');
    else writeServerFile(join(bin, 'muster'), `#!/bin/sh\nexec ${line} "$@"\n`, 0o700);
    // Windows spells it `Path`. The others describe the terminal or the launcher that started Muster.
    const replaced = /^(PATH|COLUMNS|LINES|TMUX|STY|MUSTER_STARTED_MARKER)$/i;
    return {
      ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !replaced.test(name))),
      PATH: [bin, ...searchPath(process.env)].join(delimiter),
      MUSTER_HOME: stateFolder(hostContext()),
      MUSTER_DATA: dataFolder,
      MUSTER_COMMAND: 'muster',
      ...(isWindows && { MUSTER_PROGRAM: line }),
      MUSTER_TERMINAL: this.#id,
      // Shortens the folder in Bash's prompt to `members/ID`.
      PROMPT_DIRTRIM: '2',
    };
  }
}
