/**
 * Outages in which the followers lose acknowledged writes, and only the old leader keeps them. The oracle is what the
 * client was told: the ending must name each missing write that a file or a server still holds.
 */
import { randomUUID } from 'node:crypto';
import { readFileSync, truncateSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { createSeededRandom } from '#base/seeded-random.ts';
import { createZkClient, type ZkClient } from '#client/client.ts';
import { address } from '../sandbox.ts';
import type { RepairCase, RepairResult } from './cases.ts';
import { faults, saveVolumes } from './faults.ts';
import type { Hosts } from './hosts.ts';

/** With ticks of 500 ms, a leader without a quorum steps down after at most 7.25 seconds. */
const syncLimit = 14;
const outlastingMs = 9_000;

function drawOutage(seed: number) {
  const random = createSeededRandom(String(seed));
  const pick = <const Item>(...items: readonly Item[]) => items[random.below(items.length)] as Item;
  return {
    voters: pick(3, 3, 3, 3, 5),
    hasLogVolume: pick(true, false),
    release: pick('3.4.14', '3.5.9', '3.8.0-debian', '3.8.0-debian', '3.9.3'),
    loss: pick('image', 'image', 'image', 'unsynced', 'unsynced', 'cut'),
    /** The other followers are stopped before the writes. */
    hasBareMajority: pick(true, true, false),
    count: pick(2, 5, 5, 30),
    spanMs: pick(0, 0, outlastingMs),
    opensSession: pick(false, false, false, true),
    /** The client tries the new quorum, which refuses it while its own zxid is lower. */
    reconnects: pick(false, false, true),
    elections: pick(0, 1, 1, 1, 2, 2),
    laterWrites: pick(0, 0, 3, 40),
    rejoins: pick(false, true),
    endsDown: pick(false, false, false, true),
    chooses: pick('import', 'restore', 'discard', 'discard'),
  };
}

interface Write {
  readonly path: string;
  /** Null for a deletion. */
  readonly value: string | null;
  readonly zxid: number;
  /** The value whose presence shows that this write is held. A deletion has that of the write before it. */
  readonly witness: string;
}

const connect = (...ids: readonly number[]) =>
  createZkClient({ servers: ids.map((id) => `${address(id)}:2181`).join(',') });

/** Ends the log before the record with the zxid `firstLost`. */
function cutLogs(hosts: Hosts, id: number, firstLost: number): void {
  for (const path of hosts.files(id, 'log')) {
    const log = readFileSync(path);
    const lengthAt = (start: number) => (start + 36 < log.length ? log.readUInt32BE(start + 8) : 0);
    let start = 16;
    while (lengthAt(start) > 0 && Number(log.readBigInt64BE(start + 24)) < firstLost)
      start += 13 + lengthAt(start);
    if (lengthAt(start) > 0) truncateSync(path, start);
  }
}

class LostWrites {
  readonly #outage: ReturnType<typeof drawOutage>;
  readonly #writes: Write[] = [];
  #held: readonly Write[] = [];
  #signs: readonly string[] = [];

  constructor(outage: ReturnType<typeof drawOutage>) {
    this.#outage = outage;
  }

  /** Of five writes, one changes and one deletes the znode at the end of `existing`. */
  async #write(client: ZkClient, count: number, { pauseMs = 0, existing = [] as string[] } = {}) {
    for (let index = 0; index < count; index += 1) {
      await sleep(index === 0 ? 0 : pauseMs);
      const old = index % 5 === 1 || index % 5 === 3 ? existing.pop() : undefined;
      const path = old ?? `/w-${this.#writes.length}`;
      const value = old !== undefined && index % 5 === 3 ? null : `value-${randomUUID()}`;
      const request = { path, data: Buffer.from(value ?? '') };
      const { ok, zxid } = await (value === null
        ? client.delete({ path })
        : client[old === undefined ? 'create' : 'setData'](request));
      if (!ok) throw new Error(`The write to ${path} has failed`);
      this.#writes.push({
        path,
        value,
        zxid: Number(zxid),
        witness: value ?? this.#writes.at(-1)?.witness ?? '',
      });
    }
  }

  async breakServers(hosts: Hosts): Promise<void> {
    const { loss, count, spanMs, opensSession, reconnects, hasBareMajority, voters } = this.#outage;
    const { ids, leader: holder } = hosts.zk;
    const others = ids.filter((id) => id !== holder);
    const followers = hasBareMajority ? others.slice(0, (voters - 1) / 2) : others;
    await hosts.kill(...others.filter((id) => !followers.includes(id)));
    const first = connect(holder, ...(reconnects ? followers : []));
    await this.#write(first, 12);
    const existing = this.#writes.map(({ path }) => path);
    const firstLost = (this.#writes.at(-1)?.zxid ?? 0) + 1;
    await sleep(1_000);
    for (const id of followers) saveVolumes(id);
    const client = opensSession ? connect(holder) : first;
    await this.#write(client, count, { pauseMs: spanMs / (count - 1), existing });
    await hosts.kill(...ids);
    for (const id of followers)
      if (loss === 'cut') cutLogs(hosts, id, firstLost);
      else faults.oldVolumes(hosts, id);
    const closing = () => Promise.all([first.close(), client.close()]);
    if (!reconnects) await closing();
    await this.#goOn(hosts, holder, closing);
    const signs = {
      [loss]: loss !== 'image',
      outlasted: spanMs > 0,
      answered: opensSession,
      refused: ids.some((id) => hosts.log(id).includes('as it has seen zxid')),
    };
    this.#signs = Object.keys(signs).filter((name) => signs[name]);
    const { inLogs, inSnapshots } = hosts.storedValues();
    this.#held = this.#writes.filter(({ witness }) => inLogs.has(witness) || inSnapshots.has(witness));
  }

  /** What happens between the loss and the arrival of Muster. */
  async #goOn(hosts: Hosts, holder: number, closeClients: () => Promise<unknown>): Promise<void> {
    const { elections, laterWrites, rejoins, endsDown, reconnects } = this.#outage;
    const others = hosts.zk.ids.filter((id) => id !== holder);
    for (let election = 0; election < elections; election += 1) {
      await hosts.kill(...others);
      await hosts.form(...others);
    }
    if (reconnects) await sleep(3_000).then(closeClients);
    if (elections === 0) return;
    if (laterWrites > 0) {
      const client = connect(...others);
      await this.#write(client, laterWrites);
      await client.close();
    }
    if (rejoins) await hosts.form(holder);
    if (endsDown) await hosts.kill(...hosts.zk.ids);
  }

  async judge(hosts: Hosts, verdict: string, hasDecided: boolean): Promise<RepairResult> {
    const named = [
      ...verdict.matchAll(/of zk-\d[^(]* left out[^(]*\((0x\w+)(?:-(0x\w+))?[^)]*\)\..*? saved in \S+/g),
    ];
    const isNamed = ({ zxid }: Write) =>
      named.some(([, from, to = from]) => Number(from) <= zxid && zxid <= Number(to));
    const missing = new Set<Write>();
    for (const id of hosts.zk.ids) {
      const served = await hosts.read(id);
      const isServed = (write: Write) =>
        this.#writes
          .slice(this.#writes.indexOf(write))
          .some(({ path, value }) => path === write.path && value === (served.get(path) ?? null));
      for (const write of this.#held) if (!isServed(write)) missing.add(write);
    }
    const problems = {
      'A missing write is not named.': ![...missing].every(isNamed),
      'The verdict claims everything.': missing.size > 0 && verdict.includes('everything'),
      'Writes were left out without a decision.': missing.size > 0 && this.#signs.length > 0 && !hasDecided,
    };
    const found = Object.entries(problems).flatMap(([problem, isFound]) => (isFound ? problem : []));
    const counts = `${missing.size} missing, ${this.#writes.length - this.#held.length} on no disk`;
    const detail = `${counts}, ${hasDecided ? 'with' : 'without'} a decision, signs: ${this.#signs.join(' ') || 'none'}`;
    return { outcome: found.length > 0 ? 'lost' : 'service', detail: [...found, detail].join(' ') };
  }
}

export function lostWritesCase(seed: number): RepairCase {
  const outage = drawOutage(seed);
  const { voters, hasLogVolume, release, chooses, loss } = outage;
  const run = new LostWrites(outage);
  return {
    name: `lost-${seed}`,
    description: JSON.stringify(outage),
    voters,
    hasLogVolume,
    release,
    chooses,
    confirms: true,
    configure: (zk) => zk.configure(zk.ids, { syncLimit, forceSync: loss === 'unsynced' ? 'no' : null }),
    breakServers: (hosts) => run.breakServers(hosts),
    judgeVerdict: (...input) => run.judge(...input),
  };
}
