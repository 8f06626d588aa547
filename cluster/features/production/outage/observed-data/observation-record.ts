/**
 * Stores what the saved connections have observed of an ensemble's data, so that every console, command and incident
 * compares with it. A record belongs to the servers and not to a connection, so an edit neither clears nor moves it.
 */
import { createHash } from 'node:crypto';
import { existsSync, readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { z } from 'zod';
import type { ConnectionSettings } from '#api/remote/connections.ts';
import { dataLoss } from '#api/remote/remote-status.ts';
import { parseServers } from '#base/connect-string.ts';
import { isLoopback } from '#base/loopback.ts';
import { makeFolder } from '#control/supervisor/make-folder.ts';
import { readJson } from '#control/supervisor/read-json.ts';
import { writeJson } from '#control/supervisor/write-json.ts';
import { errorText } from '#i18n/error.ts';
import type { DisplayText } from '#i18n/message.ts';
import { remoteMessages } from '#i18n/messages/remote.en.ts';
import { lookUpHere } from '../hosts/look-up.ts';

/** The fields of a Stat that never go back within one history. */
const sampledZnode = z.object({
  path: z.string(),
  czxid: z.number(),
  ctimeMs: z.number(),
  mzxid: z.number(),
  mtimeMs: z.number(),
  pzxid: z.number(),
  version: z.number(),
  cversion: z.number(),
  numChildren: z.number(),
});
export type SampledZnode = z.infer<typeof sampledZnode>;

const observation = z.object({
  /** When the ensemble was first seen at this zxid. */
  atMs: z.number(),
  zxid: z.string().regex(/^0x[\da-f]+$/),
  znodes: z.number(),
  /** Null without `mntr`. */
  ephemerals: z.number().nullable(),
  /** It can be older than the other fields. */
  sample: z.array(sampledZnode).readonly(),
});
export type Observation = z.infer<typeof observation>;

const content = z.object({
  format: z.literal(1),
  /** The spellings of each server's client address. */
  addresses: z.array(z.array(z.string())).readonly(),
  /** The hosts in the ensemble's server list. */
  listedHosts: z.array(z.string()).readonly(),
  latest: observation.nullable(),
  /** The loss that nobody has accepted, with the last observation before it. */
  loss: z.object({ report: dataLoss, before: observation }).nullable(),
  /** The last loss that a person has accepted, the time at which it was found, and the time of that decision. */
  accepted: z.object({ before: observation, foundAtMs: z.number(), atMs: z.number() }).nullable(),
});
export type Observed = z.infer<typeof content>;
type Addresses = Observed['addresses'];

const nothing: Observed = {
  format: 1,
  addresses: [],
  listedHosts: [],
  latest: null,
  loss: null,
  accepted: null,
};

export class ObservationRecord {
  readonly #file: string | null;
  readonly #addresses: Addresses;
  #value = nothing;
  #readProblem: DisplayText | null = null;
  #writeProblem: DisplayText | null = null;

  /** Without a file, the record lasts only as long as this object. */
  constructor(file: string | null = null, addresses: Addresses = []) {
    this.#file = file;
    this.#addresses = addresses;
  }

  /** Finds the record of a connection's servers in Muster's home. Its file is created by the first change. */
  static async open(
    home: string,
    connection: Pick<ConnectionSettings, 'servers' | 'ssh'>,
  ): Promise<ObservationRecord> {
    const folder = join(home, 'observations');
    const addresses = await addressesOf(connection);
    const key = addresses.map(([spelled]) => spelled).sort();
    const own = join(folder, `${createHash('sha256').update(key.join()).digest('hex').slice(0, 16)}.json`);
    const names = existsSync(own) || !existsSync(folder) ? [] : readdirSync(folder).sort();
    const shared = names
      .filter((name) => name.endsWith('.json'))
      .map((name) => join(folder, name))
      .find((file) => {
        const stored = readJson(file, content);
        return stored.ok && stored.value !== null && areSameServers(addresses, stored.value.addresses);
      });
    return new ObservationRecord(shared ?? own, addresses);
  }

  /** Why the file cannot be read or written. A loss could then go unreported. */
  get problem(): DisplayText | null {
    return this.#readProblem ?? this.#writeProblem;
  }

  get isUnreadable(): boolean {
    return this.#readProblem !== null;
  }

  /** The file is read on every call, because other processes also write it. */
  read(): Observed {
    if (this.#file === null || this.#writeProblem !== null) return this.#value;
    const stored = readJson(this.#file, content);
    if (stored.ok) this.#value = stored.value ?? nothing;
    this.#readProblem = stored.ok ? null : stored.error.what;
    return this.#value;
  }

  /** An unreadable file is not replaced, because it may hold a loss. */
  update(changes: Partial<Observed>): void {
    const stored = this.read();
    const added = this.#addresses.filter((it) => !isAmong(it, stored.addresses));
    this.#value = { ...stored, ...changes, addresses: [...stored.addresses, ...added] };
    if (this.#file === null || this.#readProblem !== null) return;
    try {
      makeFolder(dirname(this.#file));
      writeJson(this.#file, this.#value);
      this.#writeProblem = null;
    } catch (failure) {
      this.#writeProblem = remoteMessages.writeFailed({ file: this.#file, problem: errorText(failure) });
    }
  }

  /** The first loss stays, because the data before it is the most complete. A restore by Muster hides no later loss. */
  addLoss(loss: NonNullable<Observed['loss']>, latest: Observation | null): void {
    const open = this.read().loss;
    this.update({ latest, loss: open === null || open.report.isRestore ? loss : open });
  }

  /** Accepts the open loss, if there is one. */
  acceptLoss(): void {
    const { loss } = this.read();
    if (loss === null) return;
    this.update({
      loss: null,
      accepted: { before: loss.before, foundAtMs: loss.report.atMs, atMs: Date.now() },
    });
  }
}

/** The first spelling is that of the connection string. Behind a tunnel, this computer cannot resolve a name. */
async function addressesOf({ servers, ssh }: Pick<ConnectionSettings, 'servers' | 'ssh'>) {
  const parsed = parseServers(servers.replace(/\/.*/, ''));
  if (!parsed.ok || servers.includes('://')) return [[servers]];
  return Promise.all(
    parsed.value.map(async ({ host, port }) => {
      const hosts = [host.toLowerCase(), ...(ssh ? [] : await lookUpHere(host))];
      // A loopback address names another computer at the end of each tunnel.
      const spellings = hosts.map((it) => (isLocalhost(it) ? `${ssh ?? ''}/localhost` : it));
      return [...new Set(spellings)].map((it) => `${it}:${port}`);
    }),
  );
}

/** The other addresses of 127.0.0.0/8 can each have a server of their own. */
const isLocalhost = (host: string) => host === '127.0.0.1' || (isLoopback(host) && !host.startsWith('127.'));

const isAmong = (spellings: readonly string[], addresses: Addresses) =>
  addresses.some((other) => other.some((it) => spellings.includes(it)));

/** A connection may name only some of the servers, and an edit may replace one. */
function areSameServers(a: Addresses, b: Addresses): boolean {
  const shared = a.filter((it) => isAmong(it, b)).length;
  return shared > 0 && 2 * shared >= Math.min(a.length, b.length);
}
