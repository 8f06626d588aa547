/** Fuzz targets for both directions of the console protocol. */
import { commands, isCommandName, parseInput } from '#api/commands.ts';
import { parseClientMessage, parseServerMessage } from '#api/messages.ts';
import { decodeUtf8, encodeUtf8 } from '#base/utf8.ts';
import type { FuzzedDecoder } from './fuzz.ts';

const requests = [
  { kind: 'authenticate', token: 'x'.repeat(32), protocol: 1 },
  { kind: 'subscribe', id: 1, view: { kind: 'ensemble' } },
  { kind: 'unsubscribe', id: 1 },
  ...Object.keys(commands).map((name, id) => ({
    kind: 'command',
    id,
    name,
    input: { path: '/a', member: 1, data: 'AAAA', version: -1 },
  })),
];
const responses = [
  { kind: 'welcome', protocol: 1, instance: 'a', startedAtMs: 1, dataFolder: '/', nowMs: 2 },
  { kind: 'result', id: 1, output: null },
  { kind: 'error', error: { code: 'x', what: 'a', meaning: 'b', next: 'c' } },
];
const asBytes = (messages: readonly object[]): readonly Uint8Array[] =>
  messages.map((message) => encodeUtf8(JSON.stringify(message)));

export const consoleDecoders: readonly FuzzedDecoder[] = [
  {
    name: 'console requests',
    samples: asBytes(requests),
    read: (input) => {
      const message = parseClientMessage(decodeUtf8(input));
      if (!message.ok || message.value.kind !== 'command') return;
      const { name, input: commandInput } = message.value;
      if (isCommandName(name)) parseInput(name, commandInput);
    },
  },
  {
    name: 'console responses',
    samples: asBytes(responses),
    read: (input) => void parseServerMessage(decodeUtf8(input)),
  },
];
