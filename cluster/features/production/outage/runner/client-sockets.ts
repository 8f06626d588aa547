/** Samples the kernel's table of the connections to a server's client ports. It sends nothing to the server. */
import { covers, normalAddress } from '../diagnosis/servers/listeners.ts';
import { controlOf } from '../hosts/control.ts';
import type { Host } from '../hosts/host.ts';
import { readText } from '../hosts/program-runner.ts';
import type { Site } from '../repair-plan/site.ts';

/** The servers of one ensemble can have different port numbers. */
export type PortKind = 'plain' | 'secure';

export interface ClientSocket {
  readonly kind: PortKind;
  /** The client's address, and its port. */
  readonly address: string;
  readonly port: number;
  /** The server's own address in this connection. */
  readonly localAddress: string;
  /** `lasting`: it was open in the first and the last sample. `brief`: it began and ended between them. */
  readonly life: 'lasting' | 'brief' | 'opened' | 'closed';
}

export function clientPorts({ client, secureClient }: Site): ReadonlyMap<PortKind, string> {
  return new Map([
    ...(secureClient?.isOnly ? [] : [['plain', client.port] as const]),
    ...(secureClient ? [['secure', secureClient.port] as const] : []),
  ]);
}

const hexPort = (port: string) => Number(port).toString(16).toUpperCase().padStart(4, '0');

/** Each line has a phase, the two ends and the state. A rejected connection can last for only milliseconds. */
export function socketScript(site: Site, seconds: number): string {
  const ports = [...clientPorts(site).values()].map(hexPort).join('|');
  return `tables=/proc/${Number(site.pid) || 'self'}/net
[ -r "$tables/tcp" ] || exit 1
sample() {
  cat "$tables/tcp" "$tables/tcp6" 2>/dev/null |
    sed -En "s/^ *[0-9]+: ([0-9A-F]+:(${ports})) ([0-9A-F]+:[0-9A-F]+) (0[1-9B]) .*/$1 \\1 \\3 \\4/p"
}
sample first
end=$(($(date +%s) + ${seconds}))
[ ${seconds} -eq 0 ] || while [ "$(date +%s)" -le "$end" ]; do sample between; sleep 0.1 2>/dev/null || sleep 1; done | sort -u
sample last`;
}

/** The kernel prints each group of four bytes in the host's order, and an IPv4 client of an IPv6 socket as `::ffff:…`. */
function addressOf(hex: string): string {
  const bytes = Buffer.from(hex.replace(/^0{16}FFFF0000(?=.{8}$)/, ''), 'hex').swap32();
  return bytes.length === 4 ? bytes.join('.') : (bytes.toString('hex').match(/.{4}/g) ?? []).join(':');
}

const established = '01';

/** Servers that share a host also share its table, and can have the same port on different addresses. */
function isOfServer({ listeners = [] }: Site, hexAddress: string, hexPort: string): boolean {
  const end = { address: normalAddress(addressOf(hexAddress)), port: Number.parseInt(hexPort, 16) };
  const onPort = listeners.filter(({ port }) => port === end.port);
  return onPort.length === 0 || onPort.some((it) => covers(it, end));
}

export function parseSockets(output: string, site: Site): readonly ClientSocket[] {
  const kinds = new Map([...clientPorts(site)].map(([kind, port]) => [hexPort(port), kind]));
  const sockets = new Map<string, Omit<ClientSocket, 'life'> & { first?: string; last?: string }>();
  const lines = output.matchAll(/^(first|between|last) ((?:\w{8})+):(\w{4}) ((?:\w{8})+):(\w{4}) (\w\w)$/gm);
  for (const [, phase = '', local = '', localPort = '', remote = '', port = '', state] of lines) {
    const [kind, key] = [kinds.get(localPort), `${localPort} ${remote} ${port}`];
    if (kind === undefined || !isOfServer(site, local, localPort)) continue;
    const ends = {
      address: addressOf(remote),
      port: Number.parseInt(port, 16),
      localAddress: addressOf(local),
    };
    sockets.set(key, { ...sockets.get(key), kind, ...ends, [phase]: state });
  }
  return [...sockets.values()].map(({ kind, address, port, localAddress, first, last }) => {
    const whileOpen = first === established ? 'lasting' : 'opened';
    const life = last === established ? whileOpen : first === undefined ? 'brief' : 'closed';
    return { kind, address, port, localAddress, life };
  });
}

/** Resolves to null if the host has no such table, or does not answer. */
export async function sampleSockets(
  host: Host,
  site: Site,
  seconds: number,
): Promise<readonly ClientSocket[] | null> {
  let output = '';
  const { exitCode } = await controlOf(host).run({
    script: socketScript(site, seconds),
    place: 'server',
    isProbe: true,
    read: async (chunks) => {
      output = await readText(chunks);
    },
  });
  return exitCode === 0 ? parseSockets(output, site) : null;
}
