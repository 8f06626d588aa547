/** Decodes the znodes in which the failover controllers of HDFS record the active NameNode. */

import { nameOf } from './path.ts';
import { decodeUtf8 } from './utf8.ts';

/** The lock is ephemeral. The breadcrumb remains after a crash, so that the next NameNode can fence the last one. */
export const electorZnodes = { lock: 'ActiveStandbyElectorLock', breadcrumb: 'ActiveBreadCrumb' } as const;

/** `ActiveNodeInfo` in Hadoop's `HAZKInfo.proto`. */
export interface ActiveNameNode {
  readonly nameservice: string;
  readonly namenode: string;
  readonly host: string;
  readonly port: number;
  readonly zkfcPort: number;
}

const wireTypes = { varint: 0, lengthDelimited: 2 } as const;

/** Null for any other znode or data. YARN uses the same names for another message. */
export function decodeActiveNameNode(path: string, data: Uint8Array): ActiveNameNode | null {
  if (!Object.values<string>(electorZnodes).includes(nameOf(path))) return null;
  const fields = readFields(data);
  const [nameservice, namenode, host, port, zkfcPort] = [1, 2, 3, 4, 5].map((number) => fields?.get(number));
  if (typeof nameservice !== 'string' || typeof namenode !== 'string' || typeof host !== 'string')
    return null;
  if (typeof port !== 'number' || typeof zkfcPort !== 'number') return null;
  return { nameservice, namenode, host, port, zkfcPort };
}

/** The 32-bit integers and strings of a Protocol Buffers message by field number; null if it has anything else. */
function readFields(data: Uint8Array): ReadonlyMap<number, number | string> | null {
  let offset = 0;
  const readVarint = (): number | null => {
    for (let value = 0, shift = 0; shift < 32 && offset < data.length; shift += 7) {
      const byte = data[offset++] ?? 0;
      value += (byte & 0x7f) * 2 ** shift;
      if (byte < 0x80) return value;
    }
    return null;
  };
  const fields = new Map<number, number | string>();
  while (offset < data.length) {
    const [tag, value] = [readVarint(), readVarint()];
    if (tag === null || value === null) return null;
    const isString = (tag & 7) === wireTypes.lengthDelimited && offset + value <= data.length;
    if (!isString && (tag & 7) !== wireTypes.varint) return null;
    fields.set(tag >>> 3, isString ? decodeUtf8(data.subarray(offset, offset + value)) : value);
    if (isString) offset += value;
  }
  return fields;
}
