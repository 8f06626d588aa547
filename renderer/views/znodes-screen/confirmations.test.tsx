/** A button of the Znodes screen does what was shown when it appeared. */

import { act, cleanup, fireEvent, render, screen, within } from '@testing-library/react';
import { afterEach, beforeEach, expect, it } from 'vitest';
import type { ZnodeAcl } from '#api/tree/znode.ts';
import { sampleChange } from '#renderer/store/testing/history-samples.ts';
import { sampleRemote } from '#renderer/store/testing/samples.ts';
import { typeIntoEditor } from '#renderer/ui/testing/type-into-editor.ts';
import { ScriptedConsole } from '../testing/scripted-console.tsx';

const onlyApp = [{ permissions: 31, scheme: 'sasl', id: 'app' }];
const masked = [{ permissions: 31, scheme: 'digest', id: 'app:x' }];
let scripted: ScriptedConsole;

beforeEach(() => {
  sessionStorage.clear();
  scripted = new ScriptedConsole();
  scripted.server.responses.set('identity.read', { session: '7', identities: [] });
  for (const path of ['/app', '/app/key']) scripted.server.znodes.write(path, 'old');
});
afterEach(() => {
  cleanup();
  scripted.close();
});

async function open(path: string): Promise<void> {
  render(scripted.open(`#/znodes${encodeURI(path)}`));
  await scripted.advance(0);
  await scripted.advance(0);
}

async function click(
  name: string | RegExp,
  inside: Pick<typeof screen, 'findByRole'> = screen,
): Promise<void> {
  fireEvent.click(await inside.findByRole('button', { name }));
  await scripted.advance(0);
}

const dialog = () => within(screen.getByRole('dialog'));
const inputsOf = (command: string) =>
  scripted.server.commands.filter(({ name }) => name === command).map(({ input }) => input);

it.each(['/app/key', '/app/key/child'])(
  'does not delete a leaf after another client has written %s',
  async (path) => {
    await open('/app/key');
    await click('Delete');
    act(() => void scripted.server.znodes.write(path, 'newer'));
    await scripted.advance(1_000);
    dialog().getByText(/still version 0/);
    expect(dialog().getByRole('button', { name: 'Delete' })).toHaveProperty('disabled', true);
  },
);

async function editUntilDeleted(): Promise<void> {
  await open('/app/key');
  await click('Edit');
  const textbox = await screen.findByRole('textbox', { name: 'New data as text' });
  act(() => typeIntoEditor(textbox, 'mine'));
  await scripted.advance(0);
  act(() => scripted.server.znodes.erase('/app/key'));
  await scripted.advance(1_000);
}

it('does not write a draft over a successor with the same version', async () => {
  await editUntilDeleted();
  act(() => void scripted.server.znodes.write('/app/key', 'theirs'));
  await scripted.advance(1_000);
  await click(/^Review/);
  await screen.findByRole('button', { name: /^Keep mine/ });
  expect(screen.queryByRole('button', { name: /^Write if/ })).toBeNull();
});

const writableByAll = [...onlyApp, { scheme: 'world', id: 'anyone', permissions: 2 }];

async function recreateEdited(acl: ZnodeAcl[]): Promise<void> {
  scripted.server.znodes.acls.set('/app/key', acl);
  await editUntilDeleted();
  await click(/^Resolve/);
  await click('Recreate with my data');
}

it('recreates an edited znode with its ACL and a higher version', async () => {
  const acl = writableByAll;
  await recreateEdited(acl);
  expect(inputsOf('znode.create')).toMatchObject([{ path: '/app/key', acl, initialVersion: 1 }]);
});

it('asks before it recreates a znode whose ACL does not allow raising its version', async () => {
  await recreateEdited(onlyApp);
  dialog().getByText(/starts at version 0/);
  expect(inputsOf('znode.create')).toEqual([]);
  await click('Create');
  expect(inputsOf('znode.create')).toMatchObject([{ path: '/app/key', acl: onlyApp }]);
});

it('lets the user choose the ACL of a znode whose own could not be read', async () => {
  await recreateEdited(masked);
  dialog().getByText(/ACL of the deleted znode cannot be read/);
  expect(inputsOf('znode.create')).toEqual([]);
});

it('restores a deleted znode only through the preview', async () => {
  const change = sampleChange({ kind: 'deleted', operation: 'delete', path: '/gone', zxid: '9' });
  scripted.server.responses.set('history.fate', { kind: 'deleted', change, restorePoint: '4', znodes: 1 });
  await open('/gone');
  await click('Restore…');
  expect(location.hash).toBe('#/backups?path=%2Fgone&before=5');
  expect([...inputsOf('znode.create'), ...inputsOf('backup.restore')]).toEqual([]);
});

it('needs a custom ACL below a parent whose ACL is hidden, and proposes none that a server rejects', async () => {
  scripted.server.znodes.acls.set('/app', masked);
  await open('/app');
  await click('Create child');
  fireEvent.change(dialog().getByLabelText('Name'), { target: { value: 'new' } });
  await scripted.advance(0);
  expect(dialog().getByRole('button', { name: 'Create' })).toHaveProperty('disabled', true);
  fireEvent.click(dialog().getByRole('checkbox', { name: 'Set a custom ACL' }));
  expect(dialog().getByRole('combobox', { name: 'Scheme' })).toHaveProperty('value', 'digest');
});

it('offers only the undo of the last write, and lists the newest result first', async () => {
  const { server } = scripted;
  server.purpose = 'foreign';
  server.foreign = sampleRemote({ protection: 'off' });
  server.responses.set('tree.limitRate', { perSecond: 50_000 });
  for (const path of ['/a', '/a/x', '/b ', '/b /x']) server.znodes.write(path, '');
  await open('/a');
  for (const path of ['/a', '/b ']) {
    location.hash = `#/znodes${encodeURI(path)}`;
    await scripted.advance(1_000);
    await click('Delete');
    fireEvent.change(dialog().getByRole('textbox'), { target: { value: path } });
    await click(/^Delete 2/, dialog());
    await scripted.advance(1_000);
  }
  const buttons = screen.getAllByRole('article').map((card) => within(card).queryAllByText('Undo…').length);
  expect([screen.getAllByRole('article')[0]?.textContent, buttons]).toEqual([
    expect.stringContaining('/b'),
    [1, 0],
  ]);
  location.hash = '#/znodes/app/key';
  await scripted.advance(1_000);
  await click('Delete');
  await click('Delete', dialog());
  expect(screen.queryByText('Undo…')).toBeNull();
});
