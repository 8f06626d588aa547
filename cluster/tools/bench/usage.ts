/** Who used the processors during a measure: a result is worth as much as its members got of them. */
import { readFileSync } from 'node:fs';
import { cpus } from 'node:os';

/** Linux's USER_HZ, the same on every platform that Node runs on. */
const ticksPerSecond = 100;
/** In /proc/PID/stat, counted after the name in parentheses. */
const userField = 11;
const systemField = 12;

/** In processors. */
export interface Usage {
  /** While requests were under way, and not while sessions were opened and closed. */
  readonly generator: number;
  readonly members: number;
  /** Every other program on this machine. */
  readonly others: number;
}

export interface Measured<Value> {
  readonly value: Value;
  /** User and system time of the members; NaN where there is no /proc. */
  readonly memberSeconds: number;
  readonly usage: Usage;
}

/** Does `work`, and tells what the processes `pids` and the rest of the machine used meanwhile. */
export async function measureUsage<
  Value extends { readonly processorMs: number; readonly elapsedMs: number },
>(pids: readonly number[], work: () => Promise<Value>): Promise<Measured<Value>> {
  const before = { members: processorSeconds(pids), machine: machineSeconds(), atMs: performance.now() };
  const value = await work();
  const seconds = (performance.now() - before.atMs) / 1e3;
  const memberSeconds = processorSeconds(pids) - before.members;
  const members = memberSeconds / seconds;
  const all = (machineSeconds() - before.machine) / seconds;
  const others = Math.max(0, all - members - value.processorMs / 1e3 / seconds);
  const generator = value.processorMs / value.elapsedMs;
  return { value, memberSeconds, usage: { members, generator, others } };
}

export function processorSeconds(pids: readonly number[]): number {
  return pids.reduce((sum, pid) => sum + secondsOf(pid), 0);
}

function secondsOf(pid: number): number {
  if (process.platform !== 'linux') return Number.NaN;
  const stat = readFileSync(`/proc/${pid}/stat`, 'latin1');
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  return (Number(fields[userField]) + Number(fields[systemField])) / ticksPerSecond;
}

/** All time in which a processor of this machine was busy. */
export function machineSeconds(): number {
  return cpus().reduce((sum, { times }) => sum + times.user + times.nice + times.sys + times.irq, 0) / 1e3;
}
