// `node build/run.js NAME args…`: rebuilds if necessary, then runs NAME.ts of `cluster/bin` or `verify/bin`.
import { existsSync } from 'node:fs';
import { delimiter, join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { make, repositoryRoot } from './make.js';

/**
 * The command that messages suggest instead of `muster` in a source checkout. `npm run -s` would fail without a word
 * in another folder.
 * @param {string} program
 */
export function checkoutCommand(program = join(repositoryRoot, 'dist/node/muster.js')) {
  if (/^[\w.:/-]+$/.test(program)) return `node ${program}`;
  return process.platform === 'win32' ? `node "${program}"` : `node '${program.replaceAll("'", "'\\''")}'`;
}

/**
 * Runs the program in this process, so that signals and the exit code need no forwarding.
 * @param {string} name @param {readonly string[]} args
 */
export async function run(name, args) {
  await make({
    only:
      name === 'muster' && ['up', 'connect', 'drill'].includes(args[0] ?? '')
        ? ['node', 'renderer']
        : ['node'],
  });
  const program = join(repositoryRoot, 'dist/node', `${name}.js`);
  if (!existsSync(program)) throw new Error(`unknown program: no \`bin\` folder has ${name}.ts`);
  if (name === 'muster') returnToCaller(args, process.env);
  process.env['MUSTER_COMMAND'] ??= checkoutCommand();
  process.argv = [process.execPath, program, ...args];
  await import(pathToFileURL(program).href);
}

/**
 * npm runs a script in the root of its package, but a path belongs to the folder in which the user has typed the command.
 * The application of `muster test` also gets none of the programs and the settings of this package.
 * @param {readonly string[]} args @param {NodeJS.ProcessEnv} env
 */
function returnToCaller(args, env) {
  const folder = env['INIT_CWD'];
  const isOwnScript = resolve(env['npm_package_json'] ?? '') === join(repositoryRoot, 'package.json');
  if (folder === undefined || !isOwnScript || resolve(folder) === resolve(repositoryRoot)) return;
  process.chdir(folder);
  env['PWD'] = folder;
  if (args[0] !== 'test') return;
  const ownPrograms = join(repositoryRoot, 'node_modules', '.bin');
  env['PATH'] = env['PATH']
    ?.split(delimiter)
    .filter((it) => it !== ownPrograms)
    .join(delimiter);
  for (const name of Object.keys(env))
    if (/^npm_(?:package_|lifecycle_|config_(?:(?:local_|global_)?prefix|globalconfig|loglevel)$)/.test(name))
      delete env[name];
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) {
  const [name, ...args] = process.argv.slice(2);
  if (name === undefined) throw new Error('usage: node build/run.js NAME [arguments]');
  await run(name, args);
}
