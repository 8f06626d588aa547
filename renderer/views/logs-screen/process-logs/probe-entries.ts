/** Recognizes what a ZooKeeper server logs for each four-letter word with which it is monitored. */
import type { ProcessLogEntry } from '#api/history/process-logs.ts';

const probe = /Processing (?:srvr|mntr|conf|cons|ruok|stat|isro|envi|wchs|dirs) command from (\S+)$/;
/** Releases before 3.6 also log the start and the end of the probe's connection, and its output. */
const connection = /(?:Accepted socket connection from|Closed socket connection for client) (\S+)/;
const output = /Stat command output$/;

/** The lines of a connection are removed only if the same server logs a probe from that address and port. */
export function withoutProbes(entries: readonly ProcessLogEntry[]): readonly ProcessLogEntry[] {
  const keyOf = (pattern: RegExp, { member, level, text }: ProcessLogEntry) => {
    const address = level === 'info' ? pattern.exec(text)?.[1] : undefined;
    return address === undefined ? null : `${member} ${address}`;
  };
  const probes = new Set(entries.flatMap((entry) => keyOf(probe, entry) ?? []));
  return entries.filter(
    (entry) => !probes.has(keyOf(probe, entry) ?? keyOf(connection, entry) ?? '') && !output.test(entry.text),
  );
}
