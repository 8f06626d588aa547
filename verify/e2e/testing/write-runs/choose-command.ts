/** Generates the writing commands of a run. None has an option that accepts a risk. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isWithin, parentPath } from '#base/path.ts';
import type { SeededRandom } from '#base/seeded-random.ts';
import { digestIdOf } from '#features/production/remote/tree/testing/store-sessions.ts';
import type { ObservedTree } from './observed-tree.ts';
import type { Operation } from './write-rules.ts';

export interface Command extends Operation {
  readonly words: readonly string[];
  /** The paths that an import or a restore in place has in its source. */
  readonly paths?: readonly string[];
}

export interface Source {
  readonly file: string;
  readonly root: string;
  readonly tree: ObservedTree;
}

export interface Situation {
  readonly tree: ObservedTree;
  readonly random: SeededRandom;
  readonly folder: string;
  /** Is different for each command. */
  readonly key: string;
  readonly newValue: (open: number) => string;
  readonly exports: readonly Source[];
  readonly backup: Source;
  /** The undo files from the oldest to the newest, with the commands that saved them. */
  readonly undoFiles: readonly (readonly [string, Command])[];
}

const weights = {
  create: 2,
  set: 1,
  rm: 1,
  'rm -r': 3,
  setacl: 1,
  cp: 1,
  mv: 3,
  import: 3,
  'import to a path': 1,
  'import from zkui': 1,
  restore: 2,
  undo: 6,
} as const;

export const commandNames = Object.keys(weights) as readonly (keyof typeof weights)[];

export function chooseCommand(situation: Situation): Command {
  const { random, undoFiles, key } = situation;
  const names = commandNames.flatMap((name) => Array.from({ length: weights[name] }, () => name));
  const name = random.pick(names.filter((it) => it !== 'undo' || undoFiles.length > 0));
  return { name, key, ...fieldsOf(name, situation) };
}

function fieldsOf(
  name: keyof typeof weights,
  situation: Situation,
): Pick<Command, 'words'> & Partial<Command> {
  const { tree, random, newValue, exports, backup, undoFiles } = situation;
  const [root = '', ...below] = tree.keys();
  const path = random.pick(below.length > 0 ? below : [`${root}/a`]);
  const parent = random.pick([root, ...below.filter((it) => !isWithin(it, path))]);
  const added = `${parent}/${random.pick(['a', 'e', 'f/g'])}`;
  switch (name) {
    case 'create':
      return { words: ['create', '--parents', added, newValue(openAt(tree, added))] };
    case 'set':
      return { words: ['set', path, newValue(openAt(tree, path))] };
    case 'rm':
      return { words: ['rm', ...new Set([path, path].map(() => leafBelow(situation, path)))] };
    case 'rm -r':
      return { words: ['rm', '-r', path] };
    case 'setacl': {
      const acl = `digest:${digestIdOf('ann:secret').id}:cdrwa`;
      return { words: ['setacl', ...random.pick([[], ['-r']]), path, acl] };
    }
    case 'cp':
      return { words: ['cp', path, added] };
    case 'mv':
      return { words: ['mv', path, added], moves: { from: path, to: added } };
    case 'import':
    case 'restore': {
      const { file, root: top, tree: saved } = name === 'import' ? random.pick(exports) : backup;
      const part =
        name === 'import' ? top : random.pick([...saved.keys()].filter((it) => it.split('/').length < 5));
      const words = name === 'import' ? ['import', file] : ['backup', 'restore', file, '--path', part];
      const versions = new Map([...saved].map(([at, { version }]) => [at, version]));
      return {
        words,
        key: `${file}${part}`,
        versions,
        paths: [...saved.keys()].filter((it) => isWithin(it, part)),
      };
    }
    case 'import to a path': {
      const { file } = random.pick(exports);
      const to = random.pick([added, path]);
      return { words: ['import', file, to], key: `${file}${to}` };
    }
    case 'import from zkui': {
      const file = join(situation.folder, `${situation.key}.txt`);
      writeFileSync(file, `${added}=password=${newValue(openAt(tree, `${added}/password`))}\n`);
      return { words: ['import', file] };
    }
    case 'undo': {
      const [id, undone] = random.pick(undoFiles.slice(-3));
      return { words: ['undo', id], key: id, undoesMove: undone.moves && undone.key };
    }
  }
}

/** The permissions of everyone on a znode, or else on its nearest ancestor. */
function openAt(tree: ObservedTree, path: string): number {
  return tree.get(path)?.open ?? openAt(tree, parentPath(path));
}

function leafBelow({ tree, random }: Situation, path: string): string {
  const leaves = [...tree].filter(([at, { children }]) => children === 0 && isWithin(at, path));
  return leaves.length === 0 ? path : random.pick(leaves)[0];
}
