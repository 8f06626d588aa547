// `npm run dist [-- TARGET…]`: builds the desktop packages for this platform; `dir` is the unpacked app.
// Targets are built separately so that one failure does not block the others.
import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { make, repositoryRoot } from './make.js';

/** Includes downloads and Apple's notarization. Offline, a target fails within a minute. */
const targetTimeoutMs = 30 * 60_000;
const output = join(repositoryRoot, 'release');

/** @type {Readonly<Partial<Record<NodeJS.Platform, { readonly flag: string, readonly targets: readonly string[] }>>>} */
const systems = {
  linux: { flag: '--linux', targets: ['AppImage', 'deb', 'rpm', 'tar.gz'] },
  darwin: { flag: '--mac', targets: ['dmg'] },
  win32: { flag: '--win', targets: ['nsis'] },
};

/** @param {string} flag @param {string} target @returns {Promise<string | null>} why it could not be built, or null */
function build(flag, target) {
  const cli = join(repositoryRoot, 'node_modules/electron-builder/cli.js');
  const args = [cli, flag, target, '--config', 'build/electron-builder.config.js', '--publish', 'never'];
  return new Promise((resolve, reject) => {
    const child = spawn(process.execPath, args, { cwd: repositoryRoot, stdio: ['ignore', 'pipe', 'pipe'] });
    const deadline = setTimeout(() => child.kill('SIGKILL'), targetTimeoutMs);
    let text = '';
    for (const stream of [child.stdout, child.stderr])
      stream.setEncoding('utf8').on('data', (chunk) => {
        text += chunk;
      });
    child.once('error', reject);
    child.once('close', (code, signal) => {
      clearTimeout(deadline);
      writeFileSync(join(output, `${target}.log`), text);
      if (code === 0) resolve(null);
      else
        resolve(signal === null ? extractError(text) : `timed out after ${targetTimeoutMs / 60_000} minutes`);
    });
  });
}

/**
 * Extracts a one-line error from electron-builder's output.
 * @param {string} text
 */
function extractError(text) {
  const unreachable = /(ENOTFOUND|EAI_AGAIN|ECONNREFUSED|ETIMEDOUT) ([\w.-]+)/.exec(text);
  if (unreachable !== null)
    return `Electron or a helper could not be downloaded from ${unreachable[2]} (${unreachable[1]})`;
  const errorLine = text.split('\n').find((line) => line.includes('⨯'));
  return errorLine?.replace('⨯', '').trim() ?? 'electron-builder failed without an error message';
}

/** In the format of `sha256sum --check`. */
function writeChecksums() {
  const lines = readdirSync(output)
    .filter((name) => /\.(AppImage|deb|rpm|tar\.gz|dmg|exe)$/.test(name))
    .map(
      (name) =>
        `${createHash('sha256')
          .update(readFileSync(join(output, name)))
          .digest('hex')}  ${name}\n`,
    );
  if (lines.length > 0) writeFileSync(join(output, 'SHA256SUMS'), lines.join(''));
}

async function main() {
  const system = systems[process.platform];
  if (system === undefined) throw new Error(`packaging is not supported on ${process.platform}`);
  const requested = process.argv.slice(2);
  const unknown = requested.filter((target) => ![...system.targets, 'dir'].includes(target));
  if (unknown.length > 0) {
    console.error(
      `Unknown target ${unknown.join(', ')}. This system builds ${system.targets.join(', ')} and dir.`,
    );
    process.exitCode = 2;
    return;
  }
  await make();
  mkdirSync(output, { recursive: true });
  let failed = 0;
  for (const target of requested.length > 0 ? requested : system.targets) {
    const reason = await build(system.flag, target);
    console.log(
      reason === null
        ? `built      ${target} (in release/)`
        : `not built  ${target}: ${reason} (see release/${target}.log)`,
    );
    if (reason !== null) failed += 1;
  }
  writeChecksums();
  const otherSystems = Object.values(systems).filter((other) => other !== system);
  console.log(
    `skipped    ${otherSystems.flatMap(({ targets }) => targets).join(', ')}: require another operating system`,
  );
  process.exitCode = failed === 0 ? 0 : 1;
}

await main();
