/** Decides whether a saved connection leads to a collected server. It resolves names, but contacts no other server. */
import { isIP } from 'node:net';
import { hostname, networkInterfaces } from 'node:os';
import type { ConnectionSettings } from '#api/remote/connections.ts';
import { shellQuote as quote } from '#base/command-text.ts';
import { isLoopbackOrWildcard } from '#base/loopback.ts';
import { parseProperties } from '#base/properties.ts';
import { withoutBrackets } from '#base/server-setting.ts';
import { readEntry, valuesOf } from './collection-files.ts';
import { controlOf } from './control.ts';
import type { Host, PublishedPort } from './host.ts';
import type { ServerFacts } from './identity.ts';
import { lookUpHere, resolveMsMax } from './look-up.ts';
import { listedServers } from './other-servers.ts';
import type { ProgramRunner } from './program-runner.ts';
import { mayShareServer, type Source, validSources } from './sources.ts';

const otherServerExitCode = 7;

/** `unknown`: a look-up has failed, or an address can be forwarded to the server. */
type Match = 'yes' | 'unknown' | 'no';

const strongest = (matches: readonly Match[]): Match =>
  (['yes', 'unknown'] as const).find((it) => matches.includes(it)) ?? 'no';

const normalName = (name: string) => withoutBrackets(name).toLowerCase().replace(/\.$/, '');
const overlap = (a: readonly string[], b: readonly string[]) => a.some((it) => b.includes(it));

/** A name with its addresses. */
interface Resolved {
  readonly names: readonly string[];
  readonly isResolved: boolean;
}

interface Machine extends Resolved {
  /** The machine's addresses with the SSH port. */
  readonly endpoints: readonly string[];
}

const thisComputer = () => [
  normalName(hostname()),
  ...Object.values(networkInterfaces()).flatMap((list = []) => list.map(({ address }) => address)),
];

/** Behind a jump host or in a cluster's network, only the server itself can resolve a name. */
async function lookUpOn(host: Host, name: string): Promise<readonly string[]> {
  const script = `timeout ${resolveMsMax / 1_000} getent ahosts -- ${quote(name)}`;
  const { exitCode, output } = await controlOf(host).run({ script, place: 'server', isProbe: true });
  return exitCode === 0
    ? output.split('\n').flatMap((line) => /^\S+(?= +(?:STREAM|DGRAM))/.exec(line)?.[0] ?? [])
    : [];
}

/** Only the machine can resolve its links. A server counts as the same unless it is shown to be another. */
async function namesSameData({ config, dataDir }: Source, host: Host, facts: ServerFacts): Promise<boolean> {
  if (config === undefined && dataDir === undefined) return true;
  const configured = `$(sed -n 's/[[:space:]]*$//; s/^[[:space:]]*dataDir[=:[:space:]]*//p' ${quote(config ?? '')} | tail -n 1)`;
  const script = `d=${dataDir === undefined ? configured : quote(dataDir)}; [ ! -d "$d" ] || [ "$d" -ef ${quote(facts.get('dataDir') ?? '')} ] || exit ${otherServerExitCode}`;
  return (
    (await controlOf(host).run({ script, place: 'server', isProbe: true })).exitCode !== otherServerExitCode
  );
}

/** One collected server, to which sources and client addresses are compared. */
class Server {
  readonly #host: Host;
  readonly #source: Source;
  readonly #runner: ProgramRunner;
  readonly #facts: ServerFacts;
  readonly #ownNames: readonly string[];
  /** The server's ports. The list is empty if its configuration was not found. */
  readonly #ownPorts: readonly string[];
  readonly #resolved = new Map<string, Promise<Resolved>>();
  #machine: Promise<Machine> | undefined;
  #published: ReturnType<NonNullable<Host['publishedPorts']>> | undefined;

  constructor(host: Host, source: Source, collection: string, runner: ProgramRunner) {
    this.#host = host;
    this.#source = source;
    this.#runner = runner;
    this.#facts = valuesOf(collection);
    const line = listedServers(collection).find(
      ({ id }) => id === Number(readEntry(collection, 'data/myid')),
    );
    const wordsOf = (key: string) => this.#facts.get(key)?.split(' ') ?? [];
    this.#ownNames = [...wordsOf('host'), ...wordsOf('addresses'), ...(line?.hosts ?? [])]
      .map(normalName)
      .filter((it) => it !== '' && !isLoopbackOrWildcard(it));
    this.#ownPorts = [
      this.#facts.get('client')?.split(':').at(-1),
      parseProperties(readEntry(collection, 'conf/zoo.cfg')).get('secureClientPort'),
      // After an edit, the process listens on another port than its configuration names.
      ...wordsOf('ownPorts'),
    ].flatMap((port) => port || []);
  }

  async match({ hosts = [], servers, ssh }: ConnectionSettings): Promise<Match> {
    if (mayShareServer([this.#host.id], hosts)) return 'yes';
    const saved = validSources(hosts);
    const addresses = servers.replace(/\/.*/, '').split(',');
    const [byHosts, byAddresses] = await Promise.all([
      Promise.all(saved.map((it) => this.#matchSource(it))),
      Promise.all(addresses.map((it) => this.#matchAddress(it, ssh))),
    ]);
    // The hosts say which servers the addresses stand for. One source can name all pods.
    const hasAllHosts = saved.length >= addresses.length || saved.some(({ scheme }) => scheme === 'k8s');
    const match = strongest([...byHosts, ...byAddresses.filter((it) => it === 'yes' || !hasAllHosts)]);
    // Nothing is done to a host that was not reached, and its next collection is compared again.
    return match === 'unknown' && this.#facts.has('failed') ? 'no' : match;
  }

  get #ownMachine(): Promise<Machine> {
    this.#machine ??= this.#machineOf(this.#source);
    return this.#machine;
  }

  #resolve(text: string): Promise<Resolved> {
    const name = normalName(text);
    const resolve = async (): Promise<Resolved> => {
      if (isIP(name) !== 0) return { names: [name], isResolved: true };
      const here = await lookUpHere(name);
      const found = here.length > 0 || this.#facts.has('failed') ? here : await lookUpOn(this.#host, name);
      return { names: [name, ...found], isResolved: found.length > 0 };
    };
    const resolved = this.#resolved.get(name) ?? resolve();
    this.#resolved.set(name, resolved);
    return resolved;
  }

  /** The names of the machine to which a source leads. Another SSH port can be forwarded to another machine. */
  async #machineOf({ scheme, name, port }: Source): Promise<Machine> {
    if (scheme !== 'ssh')
      return {
        names: scheme === 'local' ? thisComputer().filter((it) => !isLoopbackOrWildcard(it)) : [],
        endpoints: [],
        isResolved: true,
      };
    const { answer, exitCode } = await this.#runner
      .until(AbortSignal.timeout(resolveMsMax))
      .ask(['ssh', '-G', ...(port === undefined ? [] : ['-p', port]), '--', withoutBrackets(name)]);
    const { names, isResolved } = await this.#resolve(/^hostname (\S+)/m.exec(answer)?.[1] ?? name);
    const actualPort = /^port (\d+)/m.exec(answer)?.[1] ?? port ?? '22';
    const local = actualPort === '22' ? [normalName(hostname())] : [];
    return {
      names: [normalName(name), ...names].flatMap((it) => (isLoopbackOrWildcard(it) ? local : it)),
      endpoints: names.map((it) => `${it} ${actualPort}`),
      isResolved: isResolved && exitCode === 0,
    };
  }

  async #matchSource(saved: Source): Promise<Match> {
    if (this.#host.container !== null) {
      const isContainerId = saved.scheme === 'docker' && /^[\da-f]+$/.test(saved.name);
      return isContainerId && `${this.#facts.get('machine')}`.startsWith(saved.name) ? 'yes' : 'no';
    }
    const [other, own] = await Promise.all([this.#machineOf(saved), this.#ownMachine]);
    const isSameMachine = overlap(other.names, this.#ownNames) || overlap(other.endpoints, own.endpoints);
    if (!isSameMachine && other.isResolved) return 'no';
    if (!(await namesSameData(saved, this.#host, this.#facts))) return 'no';
    return isSameMachine ? 'yes' : 'unknown';
  }

  async #matchAddress(address: string, tunnel: string | undefined): Promise<Match> {
    const [, name = '', port = '2181'] = /^(.*?)(?::(\d+))?$/.exec(address.trim()) ?? [];
    if (name === '') return 'no';
    const [origin] = validSources([tunnel ? tunnel.replace(/^(?:ssh:\/\/)?/, 'ssh://') : 'local://']);
    const client = { name, port, origin };
    this.#published ??= this.#host.publishedPorts?.();
    const published = await this.#published;
    const matches = await Promise.all([
      this.#matchOwnPort(client),
      ...(published?.ok ? published.value.map((it) => this.#matchPublished(client, it)) : []),
    ]);
    return strongest([...matches, published?.ok === false ? 'unknown' : 'no']);
  }

  #isOwnPort = (port: string) => this.#ownPorts.length === 0 || this.#ownPorts.includes(port);

  async #matchOwnPort({ name, port, origin }: ClientAddress): Promise<Match> {
    if (!this.#isOwnPort(port)) return 'no';
    const [{ names, isResolved }, own] = await Promise.all([this.#resolve(name), this.#ownMachine]);
    if (overlap(names, [...this.#ownNames, ...own.names])) return 'yes';
    if (names.some(isLoopbackOrWildcard)) return origin === undefined ? 'unknown' : this.#matchSource(origin);
    return isResolved ? 'no' : 'unknown';
  }

  async #matchPublished({ name, port, origin }: ClientAddress, published: PublishedPort): Promise<Match> {
    const isPort = published.port === 'own' ? this.#isOwnPort(port) : (published.port ?? port) === port;
    if (!isPort) return 'no';
    if (published.hosts === null) return 'unknown';
    const client = await this.#resolve(name);
    // Through a tunnel, `localhost` is the machine at its end.
    const isAtTunnelEnd =
      client.names.some(isLoopbackOrWildcard) && origin !== undefined && origin.scheme !== 'local';
    const target = isAtTunnelEnd ? await this.#machineOf(origin) : client;
    const names = published.hosts.map(normalName);
    const isOnThisComputer = names.some(isLoopbackOrWildcard);
    const isSame = isOnThisComputer
      ? target.names.some(isLoopbackOrWildcard) || overlap(target.names, thisComputer())
      : overlap(target.names, names);
    if (isSame) return published.port === null ? 'unknown' : 'yes';
    return target.isResolved ? 'no' : 'unknown';
  }
}

/** `origin` is the machine from which the connection reaches this address. */
interface ClientAddress {
  readonly name: string;
  readonly port: string;
  readonly origin: Source | undefined;
}

/** `possible` are those that cannot be shown to lead only to other servers. */
export async function connectionsOf(
  { host, collection }: { readonly host: Host; readonly collection: string },
  connections: readonly ConnectionSettings[],
  runner: ProgramRunner,
): Promise<Readonly<Record<'certain' | 'possible', readonly ConnectionSettings[]>>> {
  const [source] = validSources([host.id]);
  if (source === undefined) return { certain: [], possible: [] };
  const server = new Server(host, source, collection, runner);
  const matches = await Promise.all(connections.map((it) => server.match(it)));
  const withMatch = (match: Match) => connections.filter((_, index) => matches[index] === match);
  return { certain: withMatch('yes'), possible: withMatch('unknown') };
}
