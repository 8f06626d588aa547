// `node build/run.js NAME args…`: rebuilds if necessary, then runs cluster/bin/NAME.ts.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { make, repositoryRoot } from './make.js';

/** The command that messages suggest instead of `muster` in a source checkout. */
export const checkoutCommand = 'npm run -s muster --';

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
  if (!existsSync(program)) throw new Error(`unknown program: cluster/bin/${name}.ts does not exist`);
  process.env['MUSTER_COMMAND'] ??= checkoutCommand;
  process.argv = [process.execPath, program, ...args];
  await import(pathToFileURL(program).href);
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) {
  const [name, ...args] = process.argv.slice(2);
  if (name === undefined) throw new Error('usage: node build/run.js NAME [arguments]');
  await run(name, args);
}
