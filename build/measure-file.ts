/** Appends the CPU and wall time of each test file to the file that TEST_TIMES_FILE names. */
import { appendFileSync, readdirSync, readFileSync } from 'node:fs';
import { afterAll, afterEach } from 'vitest';
import type { FileTime } from './test-times.js';

const clockTicksPerSecond = 100;

/** Reads the parent and the CPU time of a process, including that of the children that it has waited for. */
function readProcess(pid: string) {
  const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
  // These are the fields from the third on, as proc_pid_stat(5) lists them.
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  const ticks = fields.slice(11, 15).reduce((sum, field) => sum + Number(field), 0);
  return { pid, parent: fields[1], cpuS: ticks / clockTicksPerSecond };
}

function cpuSeconds(): number {
  if (process.platform === 'linux') return readProcess('self').cpuS;
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
}

/** Also counts the descendants that still run. */
function treeCpuSeconds(): number {
  const processes = readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .flatMap((pid) => {
      try {
        return readProcess(pid);
      } catch (error) {
        if (/ENOENT|ESRCH/.test(String(error))) return [];
        throw error;
      }
    });
  const below = (pid: string): number =>
    processes.filter(({ parent }) => parent === pid).reduce((sum, it) => sum + it.cpuS + below(it.pid), 0);
  return cpuSeconds() + below(String(process.pid));
}

function measureFile(timesFile: string): void {
  // A test may replace `performance.now`, but fake timers leave `process.uptime` alone.
  const start = { cpuS: cpuSeconds(), wallS: process.uptime() };
  let highestCpuS = 0;

  // Chromium does not wait for all its processes, so their CPU time must be read before it exits.
  afterEach(({ task }) => {
    if (process.platform === 'linux' && task.file.name.includes('.browser.'))
      highestCpuS = Math.max(highestCpuS, treeCpuSeconds());
  });

  // biome-ignore lint/correctness/noEmptyPattern: Vitest reads the names of fixtures from the first parameter.
  afterAll(({}, { file }) => {
    const time: FileTime = {
      file: file.name,
      project: file.projectName ?? '',
      cpuS: Math.max(highestCpuS, cpuSeconds()) - start.cpuS,
      wallS: process.uptime() - start.wallS,
    };
    appendFileSync(timesFile, `${JSON.stringify(time)}\n`);
  });
}

const { TEST_TIMES_FILE: timesFile } = process.env;
if (timesFile !== undefined) measureFile(timesFile);
