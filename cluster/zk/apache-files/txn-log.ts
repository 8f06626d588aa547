/**
 * Reads a ZooKeeper transaction log (`FileTxnLog`):
 *
 *   header:  'ZKLG', version 2, database ID
 *   records: Adler-32 of the transaction (64 bits), length, transaction, 'B'
 *   padding: preallocated zeros
 */
import { Adler32 } from '../../base/adler32.ts';
import { ByteReader, MalformedInput } from '../../base/bytes.ts';
import { errorText } from '../../base/i18n/error.ts';
import type { DisplayText } from '../../base/i18n/message.ts';
import { storeMessages } from '../../base/i18n/messages/store.en.ts';
import { readTxn, type Txn } from './txn.ts';

const magic = 0x5a4b4c47;
const formatVersion = 2;
const fileHeaderBytes = 4 + 4 + 8;
const recordHeaderBytes = 8 + 4;
const endMark = 0x42;
/** Above any practical `jute.maxbuffer`. Keeps a corrupt length from passing as a torn write. */
const txnBytesMax = 64 * 1024 * 1024;

export interface LoggedTxn {
  readonly offset: number;
  readonly txn: Txn;
}

/**
 * Yields the transactions of a complete log file. Returns the offset of a torn final write (which was never
 * acknowledged), or null. Throws `MalformedInput` with the offset.
 */
export function* readTxnLog(bytes: Uint8Array): Generator<LoggedTxn, number | null> {
  if (bytes.length < fileHeaderBytes) return 0;
  const header = new ByteReader(bytes);
  if (header.readInt32() !== magic) throw errorAt(0, storeMessages.notTxnLog);
  const version = header.readInt32();
  if (version !== formatVersion) throw errorAt(4, storeMessages.unsupportedLogVersion({ version }));
  let offset = fileHeaderBytes;
  while (!isPadding(bytes, offset)) {
    const record = readRecord(bytes, offset);
    if (record === null) return offset;
    yield { offset, txn: decode(record, offset) };
    offset += recordHeaderBytes + record.length + 1;
  }
  return null;
}

/** Returns null for a torn final write. */
function readRecord(bytes: Uint8Array, offset: number): Uint8Array | null {
  if (bytes.length - offset < recordHeaderBytes) return null;
  const header = new ByteReader(bytes.subarray(offset, offset + recordHeaderBytes));
  const sum = header.readInt64();
  const length = header.readInt32();
  const end = offset + recordHeaderBytes + length;
  if (length === 0 && isPadding(bytes, end)) return null;
  if (length <= 0 || length > txnBytesMax) throw errorAt(offset, storeMessages.invalidTxnLength({ length }));
  if (end >= bytes.length) return null;
  const record = bytes.subarray(offset + recordHeaderBytes, end);
  if (bytes[end] !== endMark && isPadding(bytes, end)) return null;
  const checksum = new Adler32();
  checksum.push(record);
  if (checksum.value !== sum || bytes[end] !== endMark)
    throw errorAt(offset, storeMessages.txnChecksumMismatch);
  return record;
}

function decode(record: Uint8Array, offset: number): Txn {
  try {
    return readTxn(record);
  } catch (failure) {
    throw failure instanceof MalformedInput ? errorAt(offset, errorText(failure)) : failure;
  }
}

function isPadding(bytes: Uint8Array, from: number): boolean {
  for (let at = from; at < bytes.length; at += 1) if (bytes[at] !== 0) return false;
  return true;
}

function errorAt(offset: number, message: DisplayText): MalformedInput {
  return new MalformedInput(storeMessages.atByte({ offset, message }));
}
