/** Attributes CPU usage during a benchmark to the members, the load generator and other processes. */
import { existsSync, readFileSync } from 'node:fs';
import { cpus } from 'node:os';

/** Linux's USER_HZ, the same on every platform that Node runs on. */
const ticksPerSecond = 100;
/** In /proc/PID/stat, counted after the name in parentheses. */
const userField = 11;
const systemField = 12;

/** CPU usage during a load. `generator`, `members` and `others` are measured in cores. */
export interface Usage {
  /** Excludes session setup and teardown. */
  readonly generator: number;
  readonly members: number;
  readonly others: number;
  /** The mean share of the time in which a member's main thread waited on a run queue, or NaN if unknown. */
  readonly waitingShare: number;
}

export interface Measured<Value> {
  readonly value: Value;
  /** User and system time of the members; NaN where there is no /proc. */
  readonly memberSeconds: number;
  readonly usage: Usage;
}

export async function measureUsage<
  Value extends { readonly processorMs: number; readonly elapsedMs: number },
>(pids: readonly number[], work: () => Promise<Value>): Promise<Measured<Value>> {
  const before = {
    members: cpuSeconds(pids),
    waiting: meanWaitingSeconds(pids),
    machine: machineCpuSeconds(),
    atMs: performance.now(),
  };
  const value = await work();
  const seconds = (performance.now() - before.atMs) / 1e3;
  const memberSeconds = cpuSeconds(pids) - before.members;
  const members = memberSeconds / seconds;
  const all = (machineCpuSeconds() - before.machine) / seconds;
  const others = Math.max(0, all - members - value.processorMs / 1e3 / seconds);
  const generator = value.processorMs / value.elapsedMs;
  const waitingShare = (meanWaitingSeconds(pids) - before.waiting) / seconds;
  return { value, memberSeconds, usage: { members, generator, others, waitingShare } };
}

/** The second field of `schedstat` is the time on a run queue, in nanoseconds. Not every kernel has the file. */
function meanWaitingSeconds(pids: readonly number[]): number {
  const waits = pids
    .map((pid) => `/proc/${pid}/schedstat`)
    .map((file) => (existsSync(file) ? Number(readFileSync(file, 'latin1').split(' ')[1]) : Number.NaN));
  return waits.reduce((sum, waitNs) => sum + waitNs, 0) / 1e9 / pids.length;
}

export function cpuSeconds(pids: readonly number[]): number {
  return pids.reduce((sum, pid) => sum + processCpuSeconds(pid), 0);
}

function processCpuSeconds(pid: number): number {
  if (process.platform !== 'linux') return Number.NaN;
  const stat = readFileSync(`/proc/${pid}/stat`, 'latin1');
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  return (Number(fields[userField]) + Number(fields[systemField])) / ticksPerSecond;
}

/** Total busy time of all CPUs. */
export function machineCpuSeconds(): number {
  return cpus().reduce((sum, { times }) => sum + times.user + times.nice + times.sys + times.irq, 0) / 1e3;
}

/**
 * With `node --import`, makes a program print its resource usage to standard error when it exits. The peak memory is
 * read from /proc, because `maxRSS` includes that of the parent process at the fork.
 */
export const reportUsage = `data:text/javascript,${encodeURIComponent(`
import { readFileSync } from 'node:fs';
process.on('exit', () => {
  const maxRSS = Number.parseInt(readFileSync('/proc/self/status', 'utf8').split('VmHWM:')[1], 10);
  process.stderr.write(JSON.stringify({ ...process.resourceUsage(), maxRSS }));
});`)}`;
