/** A znode value with its decompressed bytes. */
import type { ZnodeValue } from '../../cluster/api/znode.ts';
import type { Packing } from '../format/packing.ts';

export interface OpenedValue {
  readonly value: ZnodeValue;
  /** The stored compression, which is reapplied on save. */
  readonly packing: Packing | null;
  readonly bytes: Uint8Array<ArrayBuffer>;
}
