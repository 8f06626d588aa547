/** The shell of one ZooKeeper server, in which a scripted player can type only the commands of the course. */
import { execFile } from 'node:child_process';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { shellScriptName } from '#control/drivers/zookeeper/scripts.ts';
import type { TaughtCommand } from '#drills/course/taught-commands.ts';
import { commandLine, type Placeholders } from './examine.ts';

const limits = { timeout: 180_000, maxBuffer: 64 * 1024 ** 2 };

export class ServerShell {
  /** The number in the prompt. */
  readonly id: number;
  /** The first output of each command that was typed. */
  readonly outputs = new Map<TaughtCommand, string>();
  readonly #folder: string;

  constructor({ id, path }: { readonly id: number; readonly path: string }) {
    this.id = id;
    this.#folder = path;
  }

  /** Returns what the screen shows. The exit code is ignored, because a person does not see it. */
  type(name: TaughtCommand, placeholders: Placeholders = {}): Promise<string> {
    const args = ['sh', '-c', `exec 2>&1; ${commandLine(name, placeholders)}`];
    return new Promise((resolve, reject) => {
      execFile(join(this.#folder, 'bin', shellScriptName), args, limits, (failure, output) => {
        if (!this.outputs.has(name)) this.outputs.set(name, output);
        if (failure !== null && typeof failure.code !== 'number') reject(failure);
        else resolve(output.trim());
      });
    });
  }

  /** Opens the earlier version of a file that a colleague has left in the folder `aside`. */
  readSaved(name: string): string {
    const aside = join(this.#folder, 'aside');
    const saved = readdirSync(aside, { recursive: true, encoding: 'utf8' }).find((path) =>
      path.includes(name),
    );
    return readFileSync(join(aside, saved ?? name), 'utf8');
  }

  /** Changes a text file, as an editor would. */
  edit(file: string, change: (text: string) => string): void {
    const path = join(this.#folder, file);
    writeFileSync(path, change(readFileSync(path, 'utf8')));
  }
}
