// npm's `prepare` script: builds dist/ for `npm install`, `npm pack` and installs from a git URL.
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, realpathSync, unlinkSync } from 'node:fs';
import { basename, join } from 'node:path';
import { make, repositoryRoot } from './make.js';

// npm does not install the build tools for `npm pack` in a new clone, or for a global install from git.
if (!existsSync(join(repositoryRoot, 'node_modules/vite'))) {
  const npm = process.env['npm_execpath'];
  if (npm === undefined) throw new Error('The build tools are missing. Run `npm install`.');
  // These override what is inherited from the outer npm command.
  const flags = [
    '--include=dev',
    '--global=false',
    '--location=project',
    '--dry-run=false',
    `--prefix=${repositoryRoot}`,
  ];
  // Standard output belongs to the outer command: `npm pack` prints the file name there.
  execFileSync(process.execPath, [npm, 'ci', '--ignore-scripts', '--no-audit', ...flags], {
    cwd: repositoryRoot,
    stdio: ['ignore', 2, 2],
  });
}
await make();

// For a global install from git, npm links its temporary clone into the global folder, unpacks the package through
// that link and then deletes the clone. Replacing the link with a folder keeps the installation. npm runs this script
// twice; the first run, which has _PACOTE_NO_PREPARE_, still needs the link.
const { npm_config_global_prefix: prefix, _PACOTE_NO_PREPARE_: isFirstRun } = process.env;
if (prefix !== undefined && !isFirstRun && basename(repositoryRoot).startsWith('git-clone')) {
  const target = join(prefix, process.platform === 'win32' ? '' : 'lib', 'node_modules/muster');
  if (existsSync(target) && realpathSync(target) === repositoryRoot) {
    unlinkSync(target);
    mkdirSync(target);
  }
}
