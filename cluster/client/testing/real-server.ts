/**
 * The harness for a real Apache ZooKeeper server: its configuration, its command line and its state. The tests, the
 * benchmarks and the outage runs differ only in the server's address, its folders and its launcher.
 */
import { writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import type { ServerAddress } from '#base/connect-string.ts';
import type { Launcher } from './launcher.ts';
import { until } from './until.ts';

/** The lines of `zoo.cfg`. Null omits one. */
export type Settings = Readonly<Record<string, string | number | null>>;

export const mainClass = 'org.apache.zookeeper.server.quorum.QuorumPeerMain';
/** These reduce the CPU time of a short-lived JVM, at the cost of its peak speed. */
export const quickStartFlags = ['-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC'];
/** The tick allows session timeouts from 1 s to 10 s. */
export const quickTiming = { tickTime: 500, initLimit: 20, syncLimit: 10 };
const wordTimeoutMs = 10_000;

/** The arguments of `java`. */
export const serverArguments = (flags: readonly string[], classPath: string, configurationFile: string) => [
  ...flags,
  '-cp',
  classPath,
  mainClass,
  configurationFile,
];

export const formatSettings = (settings: Settings): string =>
  Object.entries(settings)
    .map(([name, value]) => (value === null ? '' : `${name}=${value}\n`))
    .join('');

/** `addressOf` gives the value of a server's line. */
export const serverList = (ids: readonly number[], addressOf: (id: number) => string): Settings =>
  Object.fromEntries(ids.map((id) => [`server.${id}`, addressOf(id)]));

interface ServerOptions<L> {
  readonly address: ServerAddress;
  readonly configurationFile: string;
  readonly launcher: L;
  /** A starting server may never respond, so that the question must be repeated. The default is 5 s. */
  readonly srvrTimeoutMs?: number;
}

export class RealServer<L extends Launcher = Launcher> {
  readonly address: ServerAddress;
  readonly configurationFile: string;
  readonly launcher: L;
  readonly #srvrTimeoutMs: number;
  #settings: Settings = {};

  constructor({ address, configurationFile, launcher, srvrTimeoutMs = 5_000 }: ServerOptions<L>) {
    this.address = address;
    this.configurationFile = configurationFile;
    this.launcher = launcher;
    this.#srvrTimeoutMs = srvrTimeoutMs;
  }

  /** Writes the configuration file with these and all earlier settings, followed by `lines` as they are. */
  configure(settings: Settings, lines: readonly string[] = []): void {
    this.#settings = { ...this.#settings, ...settings };
    const text = formatSettings(this.#settings) + lines.map((line) => `${line}\n`).join('');
    writeFileSync(this.configurationFile, text);
  }

  /** Empty if the server does not answer. */
  srvr(): Promise<string> {
    const { host, port } = this.address;
    return fourLetterWord(port, 'srvr', { host, timeoutMs: this.#srvrTimeoutMs });
  }

  /** Undefined unless the server is serving. */
  async mode(): Promise<string | undefined> {
    return /^Mode: (\S+)/m.exec(await this.srvr())?.[1];
  }

  readonly isServing = async (): Promise<boolean> => (await this.mode()) !== undefined;
}

/** Returns the mode of each server. */
export async function untilServing(servers: readonly RealServer[]): Promise<readonly (string | undefined)[]> {
  let modes: (string | undefined)[] = [];
  const names = servers.map(({ address }) => `${address.host}:${address.port}`).join(', ');
  await until(`${names} to serve`, async () => {
    modes = await Promise.all(servers.map((server) => server.mode()));
    return !modes.includes(undefined);
  });
  return modes;
}

/** Sends a four-letter word to a server. Returns an empty string if there is no response. */
export function fourLetterWord(
  port: number,
  word: string,
  { timeoutMs = wordTimeoutMs, host = '127.0.0.1' } = {},
): Promise<string> {
  return new Promise((resolve) => {
    let text = '';
    const socket = connect({ host, port }, () => socket.write(word));
    socket.setTimeout(timeoutMs, () => socket.destroy());
    socket.setEncoding('utf8');
    socket.on('data', (chunk) => {
      text += chunk;
    });
    // The server is not up.
    socket.on('error', () => resolve(''));
    socket.on('close', () => resolve(text));
  });
}
