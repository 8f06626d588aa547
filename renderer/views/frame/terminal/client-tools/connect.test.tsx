// @module-tag slow-file
import { cleanup, fireEvent, render, screen } from '@testing-library/react';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { ScriptedConsole } from '../../../testing/scripted-console.tsx';

let scripted: ScriptedConsole;

beforeEach(() => {
  scripted = new ScriptedConsole();
});
afterEach(() => {
  cleanup();
  scripted.close();
});

async function open(hash: string): Promise<void> {
  render(scripted.open(hash));
  await scripted.advance(0);
}

/** Returns the output of the last command. */
async function type(...lines: readonly string[]): Promise<readonly string[]> {
  const output = screen.getByRole('log', { name: 'Shell output' });
  let before = 0;
  for (const line of lines) {
    before = output.childElementCount;
    const input = screen.getByRole('textbox', { name: 'Command' });
    fireEvent.change(input, { target: { value: line } });
    fireEvent.submit(input);
    await scripted.advance(0);
  }
  return [...output.children].slice(before + 1).map(({ textContent }) => textContent ?? '');
}

it('creates, reads, lists and deletes as zkCli.sh does', async () => {
  await open('#/connect/shell');
  expect(await type('create /shop "hello world"')).toEqual(['Created /shop']);
  expect(await type('get /shop')).toEqual(['hello world']);
  expect(await type('create /shop/a', 'ls /shop')).toEqual(['[a]']);
  expect(await type('get -s /shop')).toContain('dataLength = 11');
  expect(await type('deleteall /shop', 'get /shop')).toEqual([
    'Node does not exist: /shop',
    'The znode does not exist. Check the path, or create its parent first.',
  ]);
});

it('sets the ACLs of a subtree, and names a znode that kept its ACL', async () => {
  const lists = { paths: [], failedListed: [], unreadable: { count: 0, listed: [] } };
  const outcome = { kind: 'acl', changed: 2, unchanged: 0, failed: 0 } as const;
  scripted.server.treeOutcome = { ...outcome, ...lists };
  await open('#/connect/shell');
  expect(await type('setAcl -R /shop sasl:ann:cdrwa,world:anyone:r')).toEqual([]);
  expect(scripted.server.commands.find(({ name }) => name === 'tree.setAcls')?.input).toEqual({
    path: '/shop',
    acl: [
      { scheme: 'sasl', id: 'ann', permissions: 31 },
      { scheme: 'world', id: 'anyone', permissions: 1 },
    ],
  });
  scripted.server.treeOutcome = {
    ...outcome,
    ...lists,
    failed: 1,
    failedListed: [{ path: '/shop/a', why: 'noAuth' }],
  };
  expect((await type('setAcl -R /shop world:anyone:r'))[0]).toContain('/shop/a');
  expect((await type('setAcl -R -v 1 /shop world:anyone:r'))[0]).toBe(
    'setAcl [-s] [-v version] [-R] path acl',
  );
});

it('prints usage for invalid arguments and reports unknown commands', async () => {
  await open('#/connect/shell');
  expect(await type('set /shop')).toEqual([
    'set [-s] [-v version] path data',
    'write data; -v expected version',
  ]);
  expect((await type('get shop'))[1]).toMatch(/must start with a slash/);
  expect(await type('mkdir /shop')).toEqual(['Command not found: mkdir', 'Type help to see all commands.']);
});

it('completes commands and paths and recalls history', async () => {
  scripted.server.znodes.write('/orders', '');
  scripted.server.znodes.write('/orders-old', '');
  await open('#/connect/shell');
  const input = screen.getByRole<HTMLInputElement>('textbox', { name: 'Command' });
  const press = async (key: string) => {
    fireEvent.keyDown(input, { key });
    await scripted.advance(0);
  };
  fireEvent.change(input, { target: { value: 'deletea' } });
  await press('Tab');
  expect(input.value).toBe('deleteall ');
  fireEvent.change(input, { target: { value: 'ls /or' } });
  await press('Tab');
  expect(input.value).toBe('ls /orders');
  screen.getByText('/orders-old');
  await type('ls /orders');
  await press('ArrowUp');
  expect(input.value).toBe('ls /orders');
});

it('masks passwords in the transcript', async () => {
  await open('#/connect/shell');
  scripted.server.responses.set('identity.add', { session: null, identities: [] });
  await type('addauth digest ann:secret');
  expect(document.body.textContent).not.toContain('secret');
  expect(document.body.textContent).toContain('addauth digest ann:•••');
});

it('shows four-letter word responses as a table and as raw text', async () => {
  const text = 'Mode: follower\nNode count: 7\n';
  scripted.server.responses.set('words.read', { text, isCut: false, tookMs: 1 });
  await open('#/connect/words');
  expect(screen.getAllByRole('cell', { name: 'follower' })).toHaveLength(3);
  fireEvent.click(screen.getByRole('radio', { name: 'Raw' }));
  expect(screen.getAllByText(/Node count: 7/)).toHaveLength(3);
});

it("uses the ensemble's ports in the examples", async () => {
  await open('#/connect');
  const connect = '127.0.0.1:2181,127.0.0.1:2182,127.0.0.1:2183';
  screen.getByText(`zkCli.sh -server ${connect}`);
  fireEvent.click(screen.getByRole('button', { name: 'Kafka' }));
  expect(screen.getByRole('region', { name: 'config/server.properties' }).textContent).toContain(
    `zookeeper.connect=${connect}/kafka`,
  );
});
