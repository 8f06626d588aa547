/** Uses the terminal of a console as its page does. */

import { expect, onTestFinished, vi } from 'vitest';
import { protocolVersion, socketPath } from '#api/protocol.ts';
import { RawClient } from '#app/testing/raw-client.ts';

export async function connectTerminalClient(address: string) {
  const url = new URL(address);
  const parameters = new URLSearchParams(url.hash.slice(1));
  const client = new RawClient(`${url.origin}${socketPath}`);
  onTestFinished(() => client.socket.close());
  await client.opened();
  client.send({ kind: 'authenticate', token: parameters.get('token') ?? '', protocol: protocolVersion });
  await client.next('welcome');
  const shell = { key: parameters.get('terminal') ?? '', member: 1, columns: 200, rows: 24, after: 0 };
  let lastId = 0;
  /** Resolves to the response as JSON. */
  async function send(name: string, input: object = {}): Promise<string> {
    const id = lastId++;
    client.send({ kind: 'command', id, name, input: { ...shell, ...input } });
    const response = () => client.messages.find((message) => 'id' in message && message.id === id);
    return JSON.stringify(await vi.waitUntil(response, { timeout: 60_000 }));
  }
  return {
    key: shell.key,
    send,
    restrict: () => client.send({ kind: 'restrict', readOnly: true }),
    async expectOutput(command: string, expected: string): Promise<void> {
      expect(await send('terminal.open')).toContain('"result"');
      await send('terminal.write', { text: `${command}\r` });
      await expect.poll(() => send('terminal.read'), { timeout: 60_000, interval: 250 }).toContain(expected);
    },
  };
}
