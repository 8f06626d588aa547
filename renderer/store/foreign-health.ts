/** Derives the health of a remote ensemble from its servers' status responses. */
import type { ForeignView, ServerLook } from '../../cluster/api/connections.ts';

export interface ForeignHealth {
  /**
   * `noQuorum`: no server is serving. `shut`: servers are up, but the console cannot connect. `unknown`:
   * no server has been polled yet.
   */
  readonly level: 'healthy' | 'degraded' | 'noQuorum' | 'shut' | 'unknown';
  readonly serving: number;
  readonly total: number;
}

export function foreignHealth({ servers, session }: Pick<ForeignView, 'servers' | 'session'>): ForeignHealth {
  const serving = servers.filter(
    ({ state }) => state.kind === 'answered' || state.kind === 'withheld',
  ).length;
  const total = servers.length;
  const isUnknown = servers.every(({ state }) => state.kind === 'unknown');
  const isShut = session.kind === 'connecting' && session.words !== null;
  const open = serving < total ? 'degraded' : 'healthy';
  const level = isUnknown ? 'unknown' : serving === 0 ? 'noQuorum' : isShut ? 'shut' : open;
  return { level, serving, total };
}

/** Lag behind the highest zxid. Null if the server's zxid is unknown or from another epoch. */
export function transactionsBehind(server: ServerLook, all: readonly ServerLook[]): number | null {
  const own = zxidOf(server);
  const furthest = all.reduce((most, one) => {
    const zxid = zxidOf(one) ?? 0n;
    return zxid > most ? zxid : most;
  }, 0n);
  if (own === null || own >> 32n !== furthest >> 32n) return null;
  return Number(furthest - own);
}

function zxidOf({ state }: ServerLook): bigint | null {
  return state.kind === 'answered' && /^0x[0-9a-f]+$/i.test(state.zxid) ? BigInt(state.zxid) : null;
}
