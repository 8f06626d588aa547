/** Damage to the files of one stopped server. Each does nothing if an earlier one has removed its target. */
import { existsSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { hostFolder, shell, userId } from '../sandbox.ts';
import type { Hosts } from './hosts.ts';

/** `position` selects a record or a file, from 0 for the first to 1 for the last. */
type Fault = (hosts: Hosts, id: number, position?: number) => void;

const at = <Item>(items: readonly Item[], position: number) =>
  items[Math.floor(position * (items.length - 1))];

/** Changes one record with a value, in the newest log that has any. */
const inRecord =
  (
    change: (
      log: Buffer,
      record: { readonly start: number; readonly value: number; readonly end: number },
    ) => void,
  ): Fault =>
  (hosts, id, position = 0.5) => {
    const path = hosts.files(id, 'log').findLast((file) => readFileSync(file).includes('value-'));
    if (path === undefined) return;
    const log = readFileSync(path);
    const records: Parameters<typeof change>[1][] = [];
    for (let start = 16; start + 12 < log.length && log.readUInt32BE(start + 8) > 0; ) {
      const end = start + 13 + log.readUInt32BE(start + 8);
      const value = log.indexOf('value-', start);
      if (value > 0 && value < end && end <= log.length) records.push({ start, value, end });
      start = end;
    }
    const record = at(records, position);
    if (record !== undefined) change(log, record);
    writeFileSync(path, log);
  };

const inVersionFolder =
  (script: string): Fault =>
  (hosts, id) => {
    const folder = `${hosts.volume(id, 'snapshot')}/version-2`;
    if (existsSync(`${folder}/currentEpoch`)) shell(script, folder);
  };

export const faults = {
  badChecksum: inRecord((log, { value }) => log.write('X', value + 10)),
  /** The record claims 4 MB. */
  badLength: inRecord((log, { start }) => log.writeUInt8(0x40, start + 9)),
  hugeLength: inRecord((log, { start }) => log.writeUInt8(0x40, start + 8)),
  tornTail: (hosts, id) =>
    inRecord((log, { value, end }) => log.fill(0, value + 10, value + 30).fill(0, end))(hosts, id, 1),
  emptyLog(hosts, id) {
    for (const path of hosts.files(id, 'log').slice(-1)) truncateSync(path);
  },
  /** Someone frees space by deleting one log and the later snapshots. */
  logGap(hosts, id) {
    const [, deleted, next] = hosts.files(id, 'log');
    const zxidOf = (path: string) => Number(`0x${path.split('.').at(-1)}`);
    if (deleted === undefined || next === undefined) return;
    for (const path of [
      deleted,
      ...hosts.files(id, 'snapshot').filter((file) => zxidOf(file) >= zxidOf(deleted)),
    ])
      rmSync(path);
  },
  noLogs(hosts, id) {
    for (const path of hosts.files(id, 'log')) rmSync(path);
  },
  noSnapshots(hosts, id) {
    for (const path of hosts.files(id, 'snapshot')) rmSync(path);
  },
  badSnapshots(hosts, id) {
    for (const path of hosts.files(id, 'snapshot')) {
      writeFileSync(path, readFileSync(path, 'latin1').replace('quota', 'quoXa'), 'latin1');
      hosts.corruptFiles.add(path);
    }
  },
  emptyEpoch: inVersionFolder(': > currentEpoch'),
  lowEpoch: inVersionFolder('printf 0 > currentEpoch'),
  highAcceptedEpoch: inVersionFolder('printf 9 > acceptedEpoch'),
  noMyid: (_, id) => shell('rm -f data/myid', hostFolder(id)),
  noData: (_, id) => shell('rm -rf data/version-2 txlog/version-2', hostFolder(id)),
  blankVolumes: (_, id) => shell('rm -rf data/* txlog/*', hostFolder(id)),
  /** The volumes are restored from the copy that `saveVolumes` made. */
  oldVolumes: (_, id) => shell('rm -rf data/* txlog/*; cp -a saved/data saved/txlog .', hostFolder(id)),
  wrongOwner: (_, id) =>
    shell(
      `find data txlog -mindepth 1 -user ${userId(id)} ! -name '*.pid' -exec chown 0 {} +`,
      hostFolder(id),
    ),
  swappedFolders(hosts, id) {
    if (hosts.volume(id, 'log') === hosts.volume(id, 'snapshot')) return;
    shell('[ ! -f data/myid ] || cp -p data/myid txlog', hostFolder(id));
    hosts.zk.configure([id], { dataDir: '/var/lib/zookeeper-log', dataLogDir: '/var/lib/zookeeper' });
  },
  /** This is no damage, but a repair must keep the data on the larger volume. */
  linkedFolder(hosts, id) {
    const link = `${hostFolder(id)}/data/version-2`;
    if (!existsSync(link) || hosts.links.has(link)) return;
    shell(`mv ${link} large; ln -s "$PWD/large/version-2" ${link}`, hostFolder(id));
    hosts.links.add(link);
  },
  fullDisk: (_, id) =>
    shell('mount -o remount,size=4m "$PWD"; ! cat /dev/zero >> heap.hprof', `${hostFolder(id)}/data`),
  hostOff: (_, id) => writeFileSync(`${hostFolder(id)}/off`, ''),
} satisfies Record<string, Fault>;

export const saveVolumes = (id: number) =>
  shell('mkdir saved; cp -a data txlog saved; rm -f saved/data/*.pid', hostFolder(id));
