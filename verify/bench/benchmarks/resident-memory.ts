/** Reads the resident memory of processes from Linux's /proc. */
import { readFileSync } from 'node:fs';

const bytesPerKibibyte = 1_024;
const samplePeriodMs = 100;

export function residentBytes(pid: number): number {
  const kibibytes = /^VmRSS:\s+(\d+) kB/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1];
  return Number(kibibytes) * bytesPerKibibyte;
}

/** Measures the peak RSS growth of any one of the processes during `work`. */
export async function growthDuring<Value>(
  pids: readonly number[],
  work: () => Promise<Value>,
): Promise<{ readonly value: Value; readonly grownBytes: number }> {
  const before = pids.map(residentBytes);
  let grownBytes = 0;
  const sample = (): void => {
    pids.forEach((pid, index) => {
      grownBytes = Math.max(grownBytes, residentBytes(pid) - (before[index] ?? 0));
    });
  };
  const timer = setInterval(sample, samplePeriodMs);
  try {
    const value = await work();
    sample();
    return { value, grownBytes };
  } finally {
    clearInterval(timer);
  }
}
