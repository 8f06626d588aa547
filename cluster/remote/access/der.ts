/** A minimal reader for ASN.1 DER (X.690), sufficient for key stores. Throws `MalformedInput`. */
import { MalformedInput } from '../../base/bytes.ts';
import { readObjectId } from '../../base/der.ts';
import { UnsupportedStore } from './key-store.ts';

export const sequenceTag = 0x30;

export class DerValue {
  readonly tag: number;
  readonly content: Buffer;
  /** Tag, length and content. */
  readonly encoded: Buffer;

  /** Reads the first value of `bytes`. */
  constructor(bytes: Buffer) {
    const [tag, first] = bytes;
    if (tag === undefined || first === undefined) throw new MalformedInput('truncated ASN.1 value');
    if (first === 0x80) throw new UnsupportedStore('BER');
    const lengthBytes = first < 0x80 ? 0 : first - 0x80;
    const start = 2 + lengthBytes;
    if (lengthBytes > 4 || start > bytes.length) throw new MalformedInput('invalid ASN.1 length');
    const end = start + (lengthBytes === 0 ? first : bytes.readUIntBE(2, lengthBytes));
    if (end > bytes.length) throw new MalformedInput('truncated ASN.1 value');
    this.tag = tag;
    this.content = bytes.subarray(start, end);
    this.encoded = bytes.subarray(0, end);
  }

  /** The values inside a constructed value, or inside an octet string that wraps DER. */
  get children(): readonly DerValue[] {
    const values: DerValue[] = [];
    for (let rest = this.content; rest.length > 0; ) {
      const value = new DerValue(rest);
      values.push(value);
      rest = rest.subarray(value.encoded.length);
    }
    return values;
  }

  /** Descends by child index. */
  at(...indexes: readonly number[]): DerValue {
    return indexes.reduce<DerValue>((value, index) => {
      const child = value.children[index];
      if (child === undefined) throw new MalformedInput('missing ASN.1 value');
      return child;
    }, this);
  }

  get integer(): number {
    return this.content.reduce((value, byte) => value * 256 + byte, 0);
  }

  /** An object identifier in dotted form. */
  get oid(): string {
    return readObjectId(this.content);
  }
}
