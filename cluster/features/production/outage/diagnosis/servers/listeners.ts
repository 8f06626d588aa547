/** The addresses on which the process of a server listens. */
import { SocketAddress } from 'node:net';
import type { Participant } from './ensemble.ts';
import { collectedWords } from './running-state.ts';

export interface Listener {
  readonly address: string;
  readonly port: number;
}

/** Java binds `::` for `0.0.0.0`, unless it prefers IPv4, so the two count as one. */
export const anyAddress = '0.0.0.0';

export function normalAddress(text: string): string {
  const { address } = text.includes(':')
    ? new SocketAddress({ address: text, family: 'ipv6' })
    : { address: text };
  return address === '::' ? anyAddress : address.replace(/^::ffff:(?=\d+\.)/, '');
}

export const covers = (listener: Listener, other: Listener): boolean =>
  listener.port === other.port && (listener.address === anyAddress || listener.address === other.address);

export const listenerText = ({ address, port }: Listener): string =>
  `${address.includes(':') ? `[${address}]` : address}:${port}`;

/** `/proc/net/tcp` has each 32-bit word of an address in little-endian order. */
export const listenersOf = (server: Participant): readonly Listener[] =>
  collectedWords(server, 'ownSockets').flatMap((socket) => {
    const [, hex, port] = /^([\dA-F]{8}|[\dA-F]{32}):([\dA-F]{4})$/.exec(socket) ?? [];
    if (hex === undefined) return [];
    const bytes = Buffer.from(hex, 'hex').swap32();
    const address = bytes.length === 4 ? bytes.join('.') : bytes.toString('hex').replace(/.{4}(?!$)/g, '$&:');
    return { address: normalAddress(address), port: Number(`0x${port}`) };
  });
