/** Reads certificates and private keys from PEM files, or a single one from a DER file. */
import { createPrivateKey, type KeyObject, X509Certificate } from 'node:crypto';
import { MalformedInput } from '#base/bytes.ts';
import { derTags } from '#base/der.ts';
import { previewText } from '#base/text-format.ts';
import { DerValue } from './der.ts';
import { type KeyStore, type StoreAccess, WrongPassphrase } from './key-store.ts';

export function readPemOrDer(bytes: Buffer, { passphrase, wantsKeys }: StoreAccess): KeyStore {
  // Text that was copied from a YAML file is indented.
  const text = previewText(bytes).replace(/^[ \t]+/gm, '');
  const blocks = [...text.matchAll(/-----BEGIN ([A-Z0-9 ]+)-----[\s\S]*?-----END \1-----/g)];
  if (blocks.length === 0) return readDer(bytes, { passphrase, wantsKeys });
  const labelled = (suffix: string) =>
    blocks.filter(([, label]) => label?.endsWith(suffix)).map(([pem]) => pem);
  return {
    certificates: labelled('CERTIFICATE').map((pem) => new X509Certificate(pem)),
    keys: (wantsKeys ? labelled('PRIVATE KEY') : []).map((pem) =>
      /BEGIN ENCRYPTED|Proc-Type: 4,ENCRYPTED/.test(pem)
        ? decryptKey({ key: pem, format: 'pem' }, passphrase)
        : createPrivateKey(pem),
    ),
  };
}

/** A certificate is two sequences and a signature. A PKCS8 key starts with a version unless it is encrypted. */
function readDer(bytes: Buffer, { passphrase, wantsKeys }: StoreAccess): KeyStore {
  if (bytes[0] !== derTags.sequence) throw new MalformedInput('unknown format');
  const [first, second] = new DerValue(bytes).children;
  const isEncrypted = first?.tag === derTags.sequence;
  if (isEncrypted && second?.tag === derTags.sequence)
    return { certificates: [new X509Certificate(bytes)], keys: [] };
  if (!wantsKeys) return { certificates: [], keys: [] };
  const input = { key: bytes, format: 'der', type: 'pkcs8' } as const;
  return { certificates: [], keys: [isEncrypted ? decryptKey(input, passphrase) : createPrivateKey(input)] };
}

function decryptKey(
  input: { readonly key: string | Buffer; readonly format: 'pem' | 'der'; readonly type?: 'pkcs8' },
  passphrase: string | null,
): KeyObject {
  try {
    return createPrivateKey({ ...input, passphrase: passphrase ?? '' });
  } catch (cause) {
    // A wrong passphrase surfaces as a padding error or as any of several parse errors.
    throw new WrongPassphrase('', { cause });
  }
}
