/** Parses ZooKeeper's setting `server.ID=HOST:PORT:PORT[|HOST:PORT:PORT][:ROLE][;[HOST:]PORT]`. */

export interface ServerSetting {
  readonly id: number;
  /** The hosts of the quorum addresses. An IPv6 address has no brackets. */
  readonly hosts: readonly string[];
  /** The quorum port and the election port of each address. */
  readonly ports: readonly number[];
  readonly isObserver: boolean;
  /** The part after the semicolon, with the host as written. Without one, the server listens on all interfaces. */
  readonly client: { readonly host: string | null; readonly port: number } | null;
  /** False if ZooKeeper would reject the value. The other fields then hold what could be read. */
  readonly isWellFormed: boolean;
}

const address = String.raw`(?:\[[^\]]+\]|[^\s:;|]+):\d+:\d+(?::(?:participant|observer))?`;
const wellFormed = new RegExp(String.raw`^${address}(?:\|${address})*(?:;\s*(?:\S+:)?\d+)?;?$`, 'i');

export const withoutBrackets = (host: string): string => host.replace(/^\[|\]$/g, '');

/** Null for another setting. It also reads ClickHouse Keeper's form, `HOST:PORT;ROLE;PRIORITY`. */
export function parseServerSetting(name: string, value: string): ServerSetting | null {
  const id = /^server\.(\d+)$/.exec(name)?.[1];
  if (id === undefined) return null;
  const [peers = '', client = ''] = value.split(';');
  const addresses = peers.split('|').map((peer) => /^(\[.*\]|[^:]*)(?::(\d+))?(?::(\d+))?/.exec(peer) ?? []);
  const [, host = null, port] = /^(?:(.*):)?(\d+)$/.exec(client) ?? [];
  return {
    id: Number(id),
    hosts: addresses.map(([, peerHost = '']) => withoutBrackets(peerHost)),
    ports: addresses.flatMap((parts) => parts.slice(2).filter(Boolean).map(Number)),
    isObserver: /:observer$/i.test(peers) || client === 'learner',
    client: port === undefined ? null : { host, port: Number(port) },
    isWellFormed: wellFormed.test(value),
  };
}
