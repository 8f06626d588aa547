/**
 * Stores what the saved connections have observed of an ensemble's data, so that every console, command and incident
 * compares with it. A record belongs to the servers and not to a connection, so an edit neither clears nor moves it.
 */

import { createHash } from 'node:crypto';
import { existsSync, readdirSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { z } from 'zod';
import { epochOf } from '#api/history/log-ranges.ts';
import type { ConnectionView } from '#api/remote/connections.ts';
import { dataLoss } from '#api/remote/remote-status.ts';
import { makeFolder } from '#control/supervisor/make-folder.ts';
import { readJson } from '#control/supervisor/read-json.ts';
import { writeJson } from '#control/supervisor/write-json.ts';
import { errorText } from '#i18n/error.ts';
import type { DisplayText } from '#i18n/message.ts';
import { remoteMessages } from '#i18n/messages/remote.en.ts';
import { observationKind } from '#migrations/home.ts';
import {
  areSameServers,
  identityOf,
  mergeIdentities,
  noIdentity,
  type ServerIdentity,
  serverIdentity,
} from './server-identity.ts';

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

const observer = z.object({ id: z.string(), name: z.string(), servers: z.string(), ssh: z.string() });
type Observer = z.infer<typeof observer>;

const content = z.object({
  identity: serverIdentity,
  /** The connection that has last changed the record, with the settings that it had then. */
  observer: observer.nullable().default(null),
  /** The quorum addresses in the ensemble's server list, as `HOST:PORT`. Empty if the list is unknown. */
  serverList: z.array(z.string()).readonly(),
  latest: observation.nullable(),
  /** The last observation of each earlier epoch, because a later zxid does not show that its transactions were kept. */
  earlier: z.array(observation).readonly(),
  /** The loss that nobody has accepted, with the last observation before it. */
  loss: z.object({ report: dataLoss, before: observation }).nullable(),
  /** The last loss that a person has accepted, the time at which it was found, and the time of that decision. */
  accepted: z.object({ before: observation, foundAtMs: z.number(), atMs: z.number() }).nullable(),
});
const storedFile = { ...observationKind, schema: content };
type Observed = z.infer<typeof content>;

const nothing: Observed = {
  identity: noIdentity,
  observer: null,
  serverList: [],
  latest: null,
  earlier: [],
  loss: null,
  accepted: null,
};

const folderName = 'observations';
const earlierEpochsMax = 16;
/** An open console polls several times a second, and each write needs an `fsync`. */
const writeDelayMs = 1_000;

/** The sampled znode that was changed last. */
export const newestZnode = ({ sample }: Observation): SampledZnode | undefined =>
  sample.filter(({ mzxid }) => mzxid > 0).sort((a, b) => b.mzxid - a.mzxid)[0];

function readableRecords(folder: string) {
  return (existsSync(folder) ? readdirSync(folder).sort() : [])
    .filter((name) => name.endsWith('.json'))
    .map((name) => join(folder, name))
    .flatMap((file) => {
      const stored = readJson(file, storedFile);
      return stored.ok && stored.value !== null ? { file, stored: stored.value } : [];
    });
}

const findRecord = (folder: string, test: (stored: Observed, file: string) => boolean) =>
  readableRecords(folder).find(({ stored, file }) => test(stored, file))?.file;

/** The connections that have found the open losses. They may since have been edited or removed. */
export const observersOfLosses = (home: string): readonly Observer[] =>
  readableRecords(join(home, folderName)).flatMap(({ stored }) => (stored.loss && stored.observer) ?? []);

export class ObservationRecord {
  #file: string | null;
  readonly #identity: ServerIdentity;
  readonly #observer: Observer | null;
  #value = nothing;
  #unsaved: { readonly latest: Observation; readonly timer: NodeJS.Timeout } | null = null;
  #readProblem: DisplayText | null = null;
  #writeProblem: DisplayText | null = null;

  /** Without a file, the record lasts only as long as this object. */
  constructor(file: string | null = null, identity = noIdentity, observer: Observer | null = null) {
    this.#observer = observer;
    this.#file = file;
    this.#identity = identity;
  }

  /** Finds the record of a connection's servers in Muster's home. Its file is created by the first change. */
  static async open(
    home: string,
    connection: Pick<ConnectionView, 'id' | 'name' | 'servers' | 'ssh'>,
  ): Promise<ObservationRecord> {
    const folder = join(home, folderName);
    const identity = await identityOf(connection);
    const key = [...identity.tunnels, ...identity.addresses.map(([spelled]) => spelled).sort()].join();
    const own = join(folder, `${createHash('sha256').update(key).digest('hex').slice(0, 16)}.json`);
    const found = existsSync(own) ? own : findRecord(folder, (it) => areSameServers(identity, it.identity));
    const { id, name, servers, ssh = '' } = connection;
    return new ObservationRecord(found ?? own, identity, { id, name, servers, ssh });
  }

  hasSameFile(other: ObservationRecord): boolean {
    return this.#file === other.#file;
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
    if (this.#file !== null && this.#writeProblem === null) {
      const stored = readJson(this.#file, storedFile);
      if (stored.ok) this.#value = stored.value ?? nothing;
      this.#readProblem = stored.ok ? null : stored.error.what;
    }
    const latest = this.#unsaved?.latest;
    return latest && latest.atMs >= (this.#value.latest?.atMs ?? 0)
      ? { ...this.#value, latest }
      : this.#value;
  }

  /** An unreadable file is not replaced, because it may hold a loss. */
  update(changes: Partial<Observed>): void {
    const stored = this.read();
    clearTimeout(this.#unsaved?.timer);
    this.#unsaved = null;
    const identity = mergeIdentities(stored.identity, this.#identity);
    this.#value = { ...stored, ...changes, identity, observer: this.#observer };
    if (this.#file === null || this.#readProblem !== null) return;
    try {
      makeFolder(dirname(this.#file));
      writeJson(this.#file, storedFile, this.#value);
      this.#writeProblem = null;
    } catch (failure) {
      this.#writeProblem = remoteMessages.writeFailed({ file: this.#file, problem: errorText(failure) });
    }
  }

  /** Records a later observation of the same history. The file is written with a delay if the epoch is unchanged. */
  advance(latest: Observation): void {
    const { latest: last, earlier } = this.read();
    if (last === null) this.update({ latest });
    else if (epochOf(Number(last.zxid)) === epochOf(Number(latest.zxid)))
      this.#unsaved = { latest, timer: this.#unsaved?.timer ?? setTimeout(() => this.flush(), writeDelayMs) };
    else {
      const sample = [newestZnode(last) ?? []].flat();
      this.update({ latest, earlier: [...earlier, { ...last, sample }].slice(-earlierEpochsMax) });
    }
  }

  flush(): void {
    if (this.#unsaved !== null) this.update({});
  }

  /**
   * An edit can name the same ensemble by addresses that have nothing in common with the old ones. Its server list then
   * leads back to the earlier record of that connection. Returns whether that record has replaced this one.
   */
  followServerList(serverList: readonly string[]): boolean {
    const [own, { serverList: known, loss }] = [this.#file, this.read()];
    if (own === null || serverList.length === 0 || known.length > 0 || loss !== null) return false;
    const found = findRecord(
      dirname(own),
      (it, file) =>
        file !== own &&
        String(it.serverList) === String(serverList) &&
        it.identity.connections.some((id) => this.#identity.connections.includes(id)),
    );
    if (found === undefined) return false;
    this.flush();
    this.#file = found;
    this.update({});
    if (this.problem === null) rmSync(own, { force: true });
    return true;
  }

  /** Keeps the first unaccepted loss, because its observation has the most data. A loss after a restore by Muster is still recorded. */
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
      earlier: [],
      accepted: { before: loss.before, foundAtMs: loss.report.atMs, atMs: Date.now() },
    });
  }
}
