// @module-tag slow-file
import { act, cleanup, fireEvent, render, screen, within } from '@testing-library/react';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { engineName } from '#api/engine/engine-schemas.ts';
import { sampleRemote } from '#renderer/store/testing/samples.ts';
import { ScriptedConsole } from '../../testing/scripted-console.tsx';

let scripted: ScriptedConsole;

beforeEach(() => {
  scripted = new ScriptedConsole();
  scripted.server.purpose = 'foreign';
  for (const path of ['/app', '/app/config']) scripted.server.znodes.write(path, '');
  scripted.server.responses.set('tree.limitRate', { perSecond: 50_000 });
});
afterEach(() => {
  cleanup();
  scripted.close();
});

async function openDialog(protection: 'off' | 'readOnly', button: string, path = '/app') {
  scripted.server.foreign = sampleRemote({ protection });
  render(scripted.open(`#/znodes${encodeURI(path)}`));
  await scripted.advance(0);
  await scripted.advance(0);
  fireEvent.click(await screen.findByRole('button', { name: button }));
  await scripted.advance(0);
  return within(screen.getByRole('dialog'));
}

it('does not claim that a remote delete bypasses ACLs', async () => {
  const dialog = await openDialog('off', 'Delete');
  dialog.getByText(/parent denies DELETE/);
  expect(dialog.queryByText(/bypasses ACLs/)).toBeNull();
});

it('starts a rehearsal from a read-only connection and shows its error', async () => {
  scripted.server.rejections.set('tree.read', 'Java is not installed.');
  const dialog = await openDialog('readOnly', 'Rehearse on a copy…');
  fireEvent.click(dialog.getByText('Apache ZooKeeper'));
  fireEvent.click(dialog.getByRole('button', { name: 'Create ensemble' }));
  await scripted.advance(0);
  const sent = scripted.server.commands.find(({ name }) => name === 'tree.read');
  expect(sent?.input).toEqual({
    kind: 'rehearse',
    path: '/',
    engine: engineName.enum.zookeeper,
    keepAcls: false,
  });
  dialog.getByText(/Java is not installed/);
});

it("proposes the parent's ACL for a new znode and its missing parents", async () => {
  const acl = [{ permissions: 31, scheme: 'sasl', id: 'app' }];
  scripted.server.znodes.acls.set('/app', acl);
  scripted.server.responses.set('identity.read', { session: '7', identities: acl });
  const dialog = await openDialog('off', 'Create child');
  fireEvent.change(dialog.getByLabelText('Name'), { target: { value: 'db/password' } });
  await scripted.advance(0);
  dialog.getByText('sasl:app:cdrwa');
  fireEvent.click(dialog.getByRole('button', { name: 'Create' }));
  await scripted.advance(0);
  const created = scripted.server.commands.filter(({ name }) => name === 'znode.create');
  // Without an ACL, the server gives the missing parent that of its own parent.
  expect(created.slice(1).map(({ input }) => input)).toEqual([
    expect.not.objectContaining({ acl: expect.anything() }),
    expect.objectContaining({ path: '/app/db/password', acl }),
  ]);
});

const id = '20260301-140500-3f9c';
const write = {
  id,
  operation: 'restore',
  path: '/app',
  savedAtMs: 0,
  sizeBytes: 1,
  file: '/undo',
  connection: 'live',
  cluster: 'other',
};
const counts = {
  created: 0,
  deleted: 2,
  moved: 0,
  overwritten: 1,
  aclsChanged: 0,
  versionsLost: 1,
  opened: 0,
};
const inputsOf = (command: string) =>
  scripted.server.commands.filter(({ name }) => name === command).map(({ input }) => input);

it('asks before it deletes an undo file, and then chooses no other', async () => {
  const older = { ...write, id: '20260301-140400-0000' };
  scripted.server.responses.set('undo.list', { writes: [write, older], unreadable: [] });
  scripted.server.responses.set('undo.forget', null);
  scripted.server.rejections.set('undo.plan', 'There is no plan.');
  const dialog = await openDialog('off', 'Undo a write…');
  fireEvent.click(dialog.getByRole('button', { name: 'Delete the undo file…' }));
  await scripted.advance(0);
  dialog.getByText(/live \(another cluster\)/);
  expect(inputsOf('undo.forget')).toEqual([]);
  scripted.server.responses.set('undo.list', { writes: [older], unreadable: [] });
  fireEvent.click(dialog.getByRole('button', { name: 'Delete the undo file' }));
  await scripted.advance(0);
  expect(inputsOf('undo.forget')).toEqual([{ id }]);
  expect(dialog.getByLabelText('Write to undo')).toHaveProperty('value', '');
});

it.each([
  ['on', /An undo file is saved first/, undefined],
  ['unavailable', /This cannot be undone/, 'off'],
])(
  'says whether the deletion of a leaf can be undone (%s), and keeps its warning visible',
  async (undo, text, rule) => {
    scripted.server.responses.set('tree.scan', {
      zxid: '9',
      subtrees: [],
      znodes: 1,
      dataBytes: 0,
      ephemerals: 0,
      owners: [],
      ownersTotal: 0,
      guarded: 0,
      paths: [],
      impact: { ...counts, undo },
      warnings: rule && [{ kind: 'undoNotSaved', count: 1, paths: [], text: 'The disk is full.' }],
    });
    scripted.server.responses.set('znode.delete', {
      warnings: [{ kind: 'undoFilesDeleted', count: 1, paths: [], text: 'The oldest file was deleted.' }],
    });
    const dialog = await openDialog('off', 'Delete', '/app/config');
    dialog.getByText(text);
    expect(dialog.getByRole('button', { name: 'Delete' })).toHaveProperty('disabled', rule === 'off');
    if (rule === 'off') fireEvent.click(dialog.getByRole('checkbox', { name: 'Write without an undo file' }));
    fireEvent.click(dialog.getByRole('button', { name: 'Delete' }));
    await scripted.advance(6_000);
    expect(inputsOf('znode.delete')).toEqual([{ path: '/app/config', version: 0, undo: rule }]);
    screen.getByText('The oldest file was deleted.');
  },
);

it('names the losses of an undo on its button, and sends the chosen options', async () => {
  scripted.server.responses.set('undo.list', { writes: [write], unreadable: [] });
  scripted.server.responses.set('undo.plan', {
    id: 'plan',
    destroys: true,
    difference: { added: 0, changed: 1, removed: 2, unchanged: 0, kept: 0, skipped: 0, listed: [] },
    impact: { ...counts, source: 'the old znodes', undo: 'on' },
  });
  const dialog = await openDialog('off', 'Undo a write…');
  await scripted.advance(0);
  dialog.getByText('Source: the old znodes.');
  dialog.getByText('Losses: 2 znodes deleted, 1 value overwritten, 1 data version not kept.');
  fireEvent.click(dialog.getByRole('checkbox', { name: /Keep data versions/ }));
  fireEvent.click(dialog.getByRole('checkbox', { name: /Overwrite znodes/ }));
  fireEvent.change(dialog.getByLabelText('Restore to another path'), { target: { value: 'saved/' } });
  // The dialog plans only after a pause in the typing.
  await act(() =>
    vi.waitFor(async () => {
      await scripted.context.advance(0);
      expect(inputsOf('undo.plan').at(-1)).toHaveProperty('to');
    }, 10_000),
  );
  await scripted.advance(0);
  fireEvent.click(dialog.getByRole('button', { name: 'Write 1 znode and delete 2 znodes' }));
  await scripted.advance(0);
  const sent = scripted.server.commands.find(({ name }) => name === 'tree.begin');
  expect(sent?.input).toEqual({
    kind: 'undo',
    file: id,
    keepVersions: false,
    existing: 'overwrite',
    to: '/saved',
    confirm: 'plan',
    undo: 'required',
  });
});

it('escapes a direction override in a name, and accepts the escaped path as a confirmation', async () => {
  const path = '/app/a\u202egnp.exe';
  const shown = String.raw`/app/a\u202egnp.exe`;
  for (const written of [path, `${path}/child`]) scripted.server.znodes.write(written, '');
  const dialog = await openDialog('off', 'Delete', path);
  expect(document.body.textContent).toContain(`${shown}/child`);
  expect(document.body.textContent).not.toContain('\u202e');
  screen.getByDisplayValue(shown);
  fireEvent.change(dialog.getByRole('textbox'), { target: { value: shown } });
  fireEvent.click(dialog.getByRole('button', { name: 'Delete 2 znodes' }));
  await scripted.advance(0);
  expect(inputsOf('tree.begin')).toMatchObject([{ paths: [path] }]);
});
