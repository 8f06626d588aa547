// The CPU and wall time of each test file. `measure-file.ts` records them, and `node build/test-times.js FILE` prints
// the most expensive files of a whole CI run.
import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';

/** @typedef {{ readonly file: string, readonly project: string, readonly cpuS: number, readonly wallS: number }} FileTime */

/** A file that ran several times, as in the quick and the slow run, has one row with the sums. @param {string} jsonLines */
export function formatFileTimes(jsonLines, count = 20) {
  /** @type {Map<string, { cpuS: number, wallS: number }>} */
  const sums = new Map();
  for (const line of jsonLines.split('\n').filter(Boolean)) {
    /** @type {FileTime} */
    const { file, project, cpuS, wallS } = JSON.parse(line);
    const name = project === 'paxos' ? `${file} (Paxos)` : file;
    const sum = sums.get(name) ?? { cpuS: 0, wallS: 0 };
    sums.set(name, { cpuS: sum.cpuS + cpuS, wallS: sum.wallS + wallS });
  }
  const column = (/** @type {number} */ seconds) => `${Math.round(seconds)} s`.padStart(7);
  const rows = [...sums]
    .sort(([, a], [, b]) => b.cpuS - a.cpuS)
    .slice(0, count)
    .map(([name, { cpuS, wallS }]) => `${column(cpuS)}${column(wallS)}  ${name}`);
  return rows.length === 0
    ? ''
    : ['    CPU   wall  The test files with the most CPU time', ...rows, ''].join('\n');
}

const [, program = '', timesFile = ''] = process.argv;
if (import.meta.url === pathToFileURL(program).href)
  process.stdout.write(formatFileTimes(readFileSync(timesFile, 'utf8')));
