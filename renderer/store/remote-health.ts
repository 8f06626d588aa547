/** Derives the health of a remote ensemble from its servers' status responses. */
import type { RemoteEnsembleView } from '../../cluster/api/connections.ts';
import type { RemoteServerStatus } from '../../cluster/api/remote-status.ts';

export interface RemoteHealth {
  /**
   * `noQuorum`: no server is serving. `noSession`: servers are up, but the console cannot connect. `unknown`:
   * no server has been polled yet.
   */
  readonly level: 'healthy' | 'degraded' | 'noQuorum' | 'noSession' | 'unknown';
  readonly serving: number;
  readonly total: number;
}

export function remoteHealth({
  servers,
  session,
}: Pick<RemoteEnsembleView, 'servers' | 'session'>): RemoteHealth {
  const serving = servers.filter(
    ({ state }) => state.kind === 'answered' || state.kind === 'withheld',
  ).length;
  const total = servers.length;
  const isUnknown = servers.every(({ state }) => state.kind === 'unknown');
  const cannotConnect = session.kind === 'connecting' && session.words !== null;
  const servingLevel = serving < total ? 'degraded' : 'healthy';
  const level = isUnknown
    ? 'unknown'
    : serving === 0
      ? 'noQuorum'
      : cannotConnect
        ? 'noSession'
        : servingLevel;
  return { level, serving, total };
}

/** Lag behind the highest zxid. Null if the server's zxid is unknown or from another epoch. */
export function transactionsBehind(
  server: RemoteServerStatus,
  all: readonly RemoteServerStatus[],
): number | null {
  const serverZxid = zxidOf(server);
  const highest = all.reduce((max, peer) => {
    const zxid = zxidOf(peer) ?? 0n;
    return zxid > max ? zxid : max;
  }, 0n);
  if (serverZxid === null || serverZxid >> 32n !== highest >> 32n) return null;
  return Number(highest - serverZxid);
}

function zxidOf({ state }: RemoteServerStatus): bigint | null {
  return state.kind === 'answered' && /^0x[0-9a-f]+$/i.test(state.zxid) ? BigInt(state.zxid) : null;
}
