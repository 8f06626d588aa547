/** The contents of a key store or trust store in any format, and the reasons why one cannot be read. */
import type { KeyObject, X509Certificate } from 'node:crypto';

export interface KeyStore {
  readonly certificates: readonly X509Certificate[];
  readonly keys: readonly KeyObject[];
}

export interface StoreAccess {
  /** Null if the user gave none. */
  readonly passphrase: string | null;
  /** If false, private keys are skipped and not decrypted. */
  readonly wantsKeys: boolean;
}

/** The passphrase is missing or incorrect. */
export class WrongPassphrase extends Error {}

/** The passphrase opens the store but not its private key. */
export class WrongKeyPassword extends Error {}

/** The message names the format or algorithm. */
export class UnsupportedStore extends Error {}

/** A password as big-endian UTF-16, the encoding of both JKS and PKCS12. */
export function utf16be(text: string): Buffer {
  return Buffer.from(text, 'utf16le').swap16();
}
