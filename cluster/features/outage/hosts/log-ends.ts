/** Shows that a stopped server is only behind its leader, from the ends of its logs and a search on the leader's host. */
import { buffer } from 'node:stream/consumers';
import { epochOf, epochZxids } from '../../../api/history/log-ranges.ts';
import { shellQuote as quote } from '../../../base/command-text.ts';
import { parseDataFileName } from '../../../base/data-file-name.ts';
import { parseStatus } from '../../../base/server-status.ts';
import { findLastRecord } from '../../../zookeeper-files/log/last-record.ts';
import { listedFiles, readEntry, valuesOf } from './collection-files.ts';
import { controlOf } from './control.ts';
import type { Host } from './host.ts';
import functions from './log-ends.sh?raw';
import { afterMarker, withMarker } from './marker.ts';

/** A server with its collection, which has no data files. */
interface Collected {
  readonly host: Host;
  readonly collection: string;
}

const blockBytes = 2 ** 16;
/** Each needs a connection, and sshd limits how many can begin at once. */
const logsMax = 8;

/** Oldest first. */
function filesOf({ collection }: Collected, kind: 'log' | 'snapshot') {
  const folder = `${valuesOf(collection).get(kind === 'log' ? 'dataLogDir' : 'dataDir')}/version-2`;
  return listedFiles(collection)
    .flatMap(({ name, bytes }) => {
      const parsed = parseDataFileName(name);
      return parsed?.kind === kind ? { ...parsed, bytes, path: `${folder}/${name}` } : [];
    })
    .sort((a, b) => a.zxid - b.zxid);
}

async function readEnd({ host, collection }: Collected, log: ReturnType<typeof filesOf>[number]) {
  const folder = quote(`${valuesOf(collection).get('dataDir')}/version-2`);
  const epochs = `printf '%s %s ' "$(cat ${folder}/currentEpoch)" "$(cat ${folder}/acceptedEpoch)"`;
  let output: Buffer = Buffer.alloc(0);
  const { exitCode } = await controlOf(host).run({
    script: `${functions}\n${withMarker(epochs)}; print_end ${quote(log.path)} ${Math.ceil(log.bytes / blockBytes)}`,
    place: 'files',
    async read(chunks) {
      output = await buffer(afterMarker(chunks));
    },
  });
  const [, current, accepted, blocks] = /^(\d+) (\d+) (\d+)\n/.exec(output.toString('latin1', 0, 64)) ?? [];
  const record = exitCode === 0 && blocks !== undefined ? findLastRecord(output) : null;
  return (
    record && {
      ...record,
      current: Number(current),
      accepted: Number(accepted),
      bytes: Number(blocks) * blockBytes,
    }
  );
}

async function hasLogged(leader: Collected, zxid: number, identity: Buffer): Promise<boolean> {
  const log = filesOf(leader, 'log').findLast((it) => it.zxid <= zxid);
  if (log === undefined) return false;
  const octal = (byte: number) => `\\${byte.toString(8).padStart(3, '0')}`;
  // The record has fewer bytes than there are candidates. The first is the end mark, which keeps the lines short.
  const spare =
    [0x42, ...Array.from({ length: 32 }, (_, index) => 0x80 + index)].find((it) => !identity.includes(it)) ??
    0;
  const wanted = [...identity].filter(Boolean).map(octal).join('');
  const script = `${functions}\nhas_bytes ${quote(log.path)} '${wanted}' '${octal(spare)}'`;
  return (await controlOf(leader.host).run({ script, place: 'server' })).exitCode === 0;
}

/**
 * Whether the logs that a start reads follow each other, the epochs fit, and the leader has logged the last transaction.
 * ZooKeeper verifies the checksums itself. False also means that this could not be shown, or that a start reads less than
 * `bytesMin`, so that a full comparison is quick.
 */
export async function isOnlyBehind(
  stopped: Collected,
  leader: Collected,
  bytesMin = 2 ** 22,
): Promise<boolean> {
  const [snapshots, all] = [filesOf(stopped, 'snapshot'), filesOf(stopped, 'log')];
  const snapshot = snapshots.at(-1);
  if (snapshot === undefined || [...snapshots, ...all].some((it) => !it.isRegular || it.bytes === 0))
    return false;
  const logs = all.slice(
    Math.max(
      0,
      all.findLastIndex(({ zxid }) => zxid <= snapshot.zxid + 1),
    ),
  );
  const sizeWith = (some: readonly { readonly bytes: number }[]) =>
    some.reduce((sum, it) => sum + it.bytes, snapshot.bytes);
  if (logs.length > logsMax || sizeWith(logs) < bytesMin) return false;
  const ends = (await Promise.all(logs.map((log) => readEnd(stopped, log)))).flatMap((end) => end ?? []);
  const last = ends.at(-1);
  if (last === undefined || ends.length < logs.length || sizeWith(ends) < bytesMin) return false;
  const firstOfAll =
    filesOf(leader, 'snapshot')[0]?.zxid === 0
      ? epochOf(filesOf(leader, 'log')[0]?.zxid ?? 0) * epochZxids + 1
      : epochZxids + 1;
  const hasNoGap = logs.every(({ zxid }, index) => {
    const before = ends[index - 1]?.zxid ?? Math.min(snapshot.zxid, zxid - 1);
    // Only the leader's log could show where an epoch has ended.
    return zxid === before + 1 || (before === 0 && zxid === firstOfAll);
  });
  const served = parseStatus(readEntry(leader.collection, 'srvr.txt'))?.zxid ?? 0;
  const hasEpochs =
    epochOf(last.zxid) <= last.current && last.current <= last.accepted && last.accepted <= epochOf(served);
  const isInOrder = snapshot.zxid <= last.zxid && last.zxid <= served;
  return hasNoGap && hasEpochs && isInOrder && hasLogged(leader, last.zxid, last.identity);
}
