/** Finds the last handshake and the last login of a client that each server has rejected. */
import { findCauses } from '../../diagnosis/analysis/findings.ts';
import { messageOf } from '../../diagnosis/analysis/frequent-warnings.ts';
import type { Ensemble } from '../../diagnosis/servers/ensemble.ts';
import { collected } from '../../diagnosis/servers/running-state.ts';

export interface LoggedRejection {
  readonly server: string;
  readonly cause: 'tlsHandshake' | 'authenticationFailed';
  /** The time in the server's log. */
  readonly atMs: number;
  readonly message: string;
  /** The log has not gone on for long since. */
  readonly isRecent: boolean;
  /** The current process has logged this rejection. */
  readonly isOfProcess: boolean;
}

const recentMsMax = 600_000;

/** The diagnosis leaves out the handshakes of Muster's own probes. */
export function loggedRejections(ensemble: Ensemble): readonly LoggedRejection[] {
  return findCauses(ensemble).flatMap(({ cause, scope, server, entries }) => {
    const entry = entries.at(-1);
    const isRejection = cause === 'tlsHandshake' || cause === 'authenticationFailed';
    if (!isRejection || scope !== 'request' || server === undefined || entry?.at == null) return [];
    const lastEntry = server.streams.find(({ file }) => file === entry.file)?.entries.at(-1);
    return {
      server: collected(server, 'name') ?? server.name,
      cause,
      atMs: entry.at,
      message: messageOf(entry),
      isRecent: (server.lastAt ?? entry.at) - entry.at <= recentMsMax,
      isOfProcess: entry.run === (lastEntry ?? entry).run,
    };
  });
}
