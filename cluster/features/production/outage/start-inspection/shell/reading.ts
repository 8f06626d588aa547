/** What reading the scripts of a start has found: its input files, its Java commands, and everything else that it does. */
import { posix } from 'node:path';
import type { HostFiles } from '../host-files.ts';
import type { Ending, Shell } from './state.ts';
import {
  known,
  noOrigins,
  type Origins,
  originOf,
  originsOf,
  separator,
  union,
  type Value,
  wildcard,
} from './values.ts';

/** `tested`: a condition asks about it. `script`: Muster has read it. `named`: a program that Muster does not follow may read it. */
const uses = ['tested', 'script', 'named'] as const;
export type InputUse = (typeof uses)[number];

/** A command whose result Muster does not work out. It is known to work only if the last start ran it in the same way. */
export interface Step {
  readonly file: string;
  /** The command with its resolved arguments. */
  readonly text: string;
  readonly origins: Origins;
  /** The step only computes a text. */
  readonly isQuery: boolean;
}

export interface Launch {
  /** The program `java` and its arguments. */
  readonly words: readonly Value[];
  /** The words of a program that starts it, such as `start-stop-daemon`. */
  readonly wrapper: readonly Value[];
  readonly environment: ReadonlyMap<string, Value>;
  /** The files that receive its output. */
  readonly outputs: readonly string[];
  readonly isInBackground: boolean;
  /**
   * Whether the launch was followed exactly. The value is false if it was reached through a program such as `su`,
   * which may change its environment.
   */
  readonly isFollowed: boolean;
}

/** Where a command stands. The lists receive the states that leave early. */
export interface Frame {
  readonly file: string;
  /** `$0`. */
  readonly script: string;
  readonly isBash: boolean;
  readonly isFollowed: boolean;
  readonly depth: number;
  readonly isCondition?: boolean;
  readonly isInBackground?: boolean;
  /** The frame's output is the value of a command substitution. */
  readonly isCaptured?: boolean;
  /** The output of the previous command in a pipeline. */
  readonly input?: Value | undefined;
  readonly outputs?: readonly string[];
  readonly exits: Ending[];
  readonly returns: Ending[];
  readonly loop?: { readonly breaks: Shell[]; readonly continues: Shell[] };
}

export interface Surroundings {
  readonly files: HostFiles;
  /** The variables of the running server. */
  readonly environment: ReadonlyMap<string, string>;
  /** The output of the commands that describe the host or the user, such as `uname -n`. */
  readonly answers: ReadonlyMap<string, string>;
  /** The folder of the start script which the class path of the running server shows. */
  readonly scriptFolder: string | undefined;
  /** Where a file is looked for if only its name is known. */
  readonly usualFolders: readonly string[];
  /** The start runs as root, and not as the server's user. */
  readonly isRoot: boolean;
  hasChanged(path: string): boolean;
  /** A file that a running server or its start writes. Its present state says nothing about the next start. */
  isOutput(path: string): boolean;
}

const matchesMax = 200;
/** No value has this origin, so no word of the Java command can confirm a command in a changed file. */
const stepMark = ';';

export class Reading {
  readonly surroundings: Surroundings;
  readonly inputs = new Map<string, InputUse>();
  readonly shellScripts = new Set<string>();
  readonly steps: Step[] = [];
  readonly launches: Launch[] = [];
  /** The variables that a script uses. */
  readonly usedVariables = new Set<string>();
  readonly createdFolders = new Set<string>();
  /** The scripts that read a file whose name is unknown. */
  readonly withUnknownInputs = new Set<string>();
  /** The reading is incomplete if a command may have set variables that Muster does not know. */
  isComplete = true;
  /** The last text that a script prints, which explains a failure. */
  lastMessage = '';

  constructor(surroundings: Surroundings) {
    this.surroundings = surroundings;
  }

  addInput(path: string, use: InputUse): void {
    if (uses.indexOf(use) >= uses.indexOf(this.inputs.get(path) ?? use)) this.inputs.set(path, use);
  }

  /** Whether a script is in the folder of the start script that the class path shows. */
  isOfRelease(path: string): boolean {
    const { files, scriptFolder } = this.surroundings;
    return (
      !!scriptFolder && files.status(posix.dirname(path))?.realPath === files.status(scriptFolder)?.realPath
    );
  }

  changeOf(file: string, variable?: string): Origins {
    return this.surroundings.hasChanged(file) ? new Set([originOf(file, variable)]) : noOrigins;
  }

  addStep({ file }: Pick<Frame, 'file'>, { control }: Shell, words: readonly Value[], isQuery = false): void {
    const text = words.map(({ texts }) => texts.join('|')).join(separator);
    this.steps.push({
      file,
      text,
      origins: union(control, originsOf(words), this.changeOf(file, stepMark)),
      isQuery,
    });
  }

  /** An assignment is no change if the running server has that variable with the same value. */
  assignmentOrigins(file: string, name: string, value: Value): Origins {
    const text = known(value);
    return text !== undefined && this.surroundings.environment.get(name) === text
      ? noOrigins
      : union(value.origins, this.changeOf(file, name));
  }

  /** The files that a name may stand for. Null if they cannot be listed. */
  candidates(name: string, { file }: Frame, shell: Shell): readonly string[] | null {
    const { files, usualFolders } = this.surroundings;
    const path = pathIn(shell, name);
    if (!path.includes(wildcard)) return [path];
    if (path.startsWith('/')) {
      const matches = files.matching(path, wildcard);
      return matches !== undefined && matches.length <= matchesMax ? matches : null;
    }
    const base = posix.basename(path);
    if (base.includes(wildcard)) return null;
    return [posix.dirname(file), ...usualFolders]
      .map((folder) => posix.join(folder, base))
      .filter((it) => files.status(it)?.kind === 'file');
  }
}

/** Keeps links, as the shell does in `$PWD`. */
export function pathIn({ variables }: Shell, name: string): string {
  const isAbsolute = name.startsWith('/') || name.startsWith(wildcard);
  return isAbsolute ? name : `${known(variables.get('PWD')) ?? wildcard}/${name}`;
}
