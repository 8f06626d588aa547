/** Issues X.509 certificates without `openssl`, which the quick tests do not require. */
import { generateKeyPairSync, type KeyObject, sign } from 'node:crypto';

export interface Identity {
  readonly name: string;
  /** The certificate in Base64, as the collection reports it. */
  readonly certificate: string;
  readonly publicKey: string;
  readonly privateKey: KeyObject;
}

interface Request {
  /** Without one, the certificate is self-signed. */
  readonly issuer?: Identity;
  readonly isAuthority?: boolean;
  readonly hosts?: readonly string[];
  readonly years?: readonly [from: number, to: number];
  /** Further extensions: the hexadecimal DER of each value, by the last number of its OID. */
  readonly extensions?: Readonly<Record<number, string>>;
}

function der(tag: number, ...parts: readonly Uint8Array[]): Buffer {
  const body = Buffer.concat(parts);
  const { length } = body;
  const size = length < 128 ? [length] : length < 256 ? [0x81, length] : [0x82, length >> 8, length & 255];
  return Buffer.concat([Buffer.from([tag, ...size]), body]);
}

const sequence = (...parts: readonly Uint8Array[]) => der(0x30, ...parts);
const hex = (text: string) => Buffer.from(text, 'hex');
const commonName = (name: string) =>
  sequence(der(0x31, sequence(hex('0603550403'), der(0x0c, Buffer.from(name)))));
const extension = (id: number, value: Buffer) =>
  sequence(der(6, Buffer.from([0x55, 0x1d, id])), der(4, value));
const ecdsaWithSha256 = sequence(hex('06082a8648ce3d040302'));

export function issue(name: string, request: Request = {}): Identity {
  const {
    issuer,
    isAuthority = issuer === undefined,
    hosts = [],
    years = [2020, 2040],
    extensions = {},
  } = request;
  const { publicKey, privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const keyInfo = publicKey.export({ type: 'spki', format: 'der' });
  const allExtensions = [
    extension(19, hex(isAuthority ? '30030101ff' : '3000')),
    ...(hosts.length > 0 ? [extension(17, sequence(...hosts.map((it) => der(0x82, Buffer.from(it)))))] : []),
    ...Object.entries(extensions).map(([id, value]) => extension(Number(id), hex(value))),
  ];
  const signed = sequence(
    // Version 3 and serial number 1.
    hex('a003020102020101'),
    ecdsaWithSha256,
    commonName(issuer?.name ?? name),
    sequence(...years.map((year) => der(0x17, Buffer.from(`${year % 100}0101000000Z`)))),
    commonName(name),
    keyInfo,
    der(0xa3, sequence(...allExtensions)),
  );
  const signature = der(3, hex('00'), sign('sha256', signed, issuer?.privateKey ?? privateKey));
  const certificate = sequence(signed, ecdsaWithSha256, signature).toString('base64');
  return { name, certificate, publicKey: keyInfo.toString('base64'), privateKey };
}
