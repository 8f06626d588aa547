// @module-tag slow-file

import { gunzipSync, gzipSync } from 'node:zlib';
import { act, cleanup, fireEvent, render, screen, waitFor, within } from '@testing-library/react';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { decodeBytes, encodeBytes, utf8Bytes } from '#renderer/format/bytes.ts';
import { sampleChange, sampleChanges } from '#renderer/store/testing/history-samples.ts';
import { sampleStat, sampleZnode } from '#renderer/store/testing/samples.ts';
import { typeIntoEditor } from '#renderer/ui/testing/type-into-editor.ts';
import { ScriptedConsole } from '../testing/scripted-console.tsx';

let scripted: ScriptedConsole;

beforeEach(() => {
  sessionStorage.clear();
  scripted = new ScriptedConsole();
  const { responses, znodes } = scripted.server;
  responses.set('identity.read', { session: '7', identities: [{ scheme: 'ip', id: '127.0.0.1' }] });
  responses.set('tree.natures', [{ kind: 'persistent', ttlMs: null, owner: null }]);
  responses.set('session.show', null);
  znodes.write('/app', '');
});

afterEach(() => {
  cleanup();
  scripted.close();
});

async function open(hash: string): Promise<void> {
  render(scripted.open(hash));
  await scripted.advance(0);
}

async function click(name: string | RegExp, role = 'button'): Promise<void> {
  const target = screen.getByRole(role, { name });
  // Radix tabs activate on mousedown.
  fireEvent.mouseDown(target);
  fireEvent.click(target);
  await scripted.advance(0);
}

async function typeNewData(text: string): Promise<void> {
  const textbox = await screen.findByRole('textbox', { name: 'New data as text' });
  act(() => typeIntoEditor(textbox, text));
  await scripted.advance(0);
}

const storedBytes = (path: string): Uint8Array<ArrayBuffer> => {
  const found = scripted.server.znodes.get(path);
  return found.ok ? decodeBytes(found.value.data) : new Uint8Array();
};
const textAt = (path: string) => new TextDecoder().decode(storedBytes(path));

describe('value editor', () => {
  it('merges a concurrent write hunk by hunk', async () => {
    scripted.server.znodes.write('/app/deploy', 'replicas: 3\ntag: 1\nlog: info\n');
    await open('#/znodes/app/deploy');
    await click('Edit');
    await typeNewData('replicas: 5\ntag: 1\nlog: debug\n');
    await click('Review change');
    await scripted.updateServer(({ znodes }) =>
      znodes.write('/app/deploy', 'replicas: 3\ntag: 1\nlog: warn\n'),
    );
    await click('Write if still version 0');
    const result = screen.getByRole<HTMLButtonElement>('button', { name: 'Review the merged result' });
    expect(result.disabled).toBe(true);
    const conflict = within(screen.getByRole('group', { name: 'Conflict' }));
    fireEvent.click(conflict.getByRole('radio', { name: 'Theirs' }));
    await click('Review the merged result');
    await click('Write if still version 1');
    expect(textAt('/app/deploy')).toBe('replicas: 5\ntag: 1\nlog: warn\n');
  });

  it.each([
    ['{"a":1}', '{"a":1', true],
    ['{"a":1}', '{"a":2}', false],
    ['{"a":1', '{"a":2', false],
  ])('warns in the review only if valid JSON becomes invalid: %s to %s', async (before, after, isWarned) => {
    scripted.server.znodes.write('/app/config', before);
    await open('#/znodes/app/config');
    await click('Edit');
    await typeNewData(after);
    await click('Review change');
    expect(screen.queryByText(/is valid JSON, but your version is not/) !== null).toBe(isWarned);
  });

  it('recompresses a compressed value on save', async () => {
    scripted.server.znodes.write('/app/compressed', new Uint8Array(gzipSync('{"a":1}')));
    await open('#/znodes/app/compressed');
    await screen.findByText(/gzip, .* compressed/);
    await click('Edit');
    await typeNewData('{"a":2}');
    await click('Review change');
    await click('Write if still version 0');
    await waitFor(() => expect(storedBytes('/app/compressed')[0]).toBe(0x1f));
    await waitFor(() => expect(String(gunzipSync(storedBytes('/app/compressed')))).toBe('{"a":2}'));
  });

  it('reads the znode to resolve a write whose response was lost', async () => {
    scripted.server.znodes.write('/app/config', 'one');
    await open('#/znodes/app/config');
    await click('Edit');
    await typeNewData('two');
    await click('Review change');
    scripted.context.hangs = true;
    await click('Write if still version 0');
    scripted.context.hangs = false;
    await scripted.updateServer((server) => server.disconnectAll(1006));
    await scripted.advance(5_000);
    expect(textAt('/app/config')).toBe('two');
    expect(screen.queryByText(/Unsaved draft/)).toBeNull();
  });

  it('restores a draft after a reload', async () => {
    scripted.server.znodes.write('/app/config', 'one');
    await open('#/znodes/app/config');
    await click('Edit');
    await typeNewData('unsaved draft');
    await scripted.advance(1_000);
    cleanup();
    scripted.close();
    await open('#/znodes/app/config');
    await screen.findByText('unsaved draft');
  });
});

it('restores an earlier version through the review step', async () => {
  scripted.server.znodes.write('/app/config', 'now');
  const data = encodeBytes(utf8Bytes('then'));
  const { stat } = sampleZnode('/app/config', 'then');
  const nature = { kind: 'persistent', owner: null, ttlMs: null };
  scripted.server.responses
    .set('history.changes', sampleChanges(sampleChange({ path: '/app/config' })))
    .set('history.znode', { path: '/app/config', data, stat, acl: [], nature });
  await open('#/znodes/app/config');
  await click('Changes', 'tab');
  fireEvent.click(await screen.findByRole('row', { name: /Data written/ }));
  await screen.findByRole('button', { name: 'Restore this version…' });
  await click('Restore this version…');
  await click('Write if still version 0');
  expect(textAt('/app/config')).toBe('then');
});

it('reports the watched changes of a remote cluster on other screens', async () => {
  scripted.server.purpose = 'foreign';
  scripted.server.znodes.write('/app/config', 'one');
  await open('#/znodes/app/config');
  await click('Changes', 'tab');
  await click('Watch this znode');
  await scripted.updateServer(({ znodes }) => znodes.write('/app/config', 'two'));
  screen.getByRole('row', { name: /Data written/ });
  act(() => {
    location.hash = '#/overview';
  });
  await scripted.advance(0);
  await scripted.updateServer(({ znodes }) => znodes.write('/app/config', 'three'));
  screen.getByText('1 change at /app/config');
});

it('creates a sequential znode and its missing parents', async () => {
  await open('#/znodes/app');
  await click('Create child');
  const dialog = within(screen.getByRole('dialog'));
  fireEvent.change(dialog.getByRole('textbox', { name: 'Name' }), { target: { value: 'jobs/job-' } });
  fireEvent.click(dialog.getByRole('checkbox', { name: /Sequential/ }));
  dialog.getByText('/app/jobs');
  fireEvent.click(dialog.getByRole('button', { name: 'Create' }));
  await scripted.advance(0);
  const created = scripted.server.commands.filter(({ name }) => name === 'znode.create');
  expect(created.map(({ input }) => input)).toMatchObject([
    { path: '/app/jobs/job-', mode: 'persistentSequential' },
    { path: '/app/jobs', mode: 'persistent' },
    { path: '/app/jobs/job-', mode: 'persistentSequential' },
  ]);
});

it('warns that the value may be stale without quorum', async () => {
  scripted.server.znodes.write('/app/config', 'one');
  await open('#/znodes/app/config');
  expect(screen.queryByText(/may be out of date/)).toBeNull();
  const { health } = scripted.server.ensemble;
  await scripted.updateServer((server) =>
    server.publish({ health: { ...health, level: 'noQuorum', working: 1 } }),
  );
  screen.getByText(/This znode may be out of date/);
});

it('compares different znodes when one is open in two panes', async () => {
  for (const name of ['blue', 'green']) scripted.server.znodes.write(`/app/${name}`, name);
  await open('#/znodes/app/blue?beside=/app/blue&beside=/app/green');
  const paneTitles = within(screen.getByRole('list', { name: 'Open panes' })).getAllByTitle(/^\/app/);
  const comparisons = ['blue to /app/green', 'blue to /app/green', 'green to /app/blue'];
  for (const [index, title] of paneTitles.entries()) {
    fireEvent.click(title);
    const pane = within(screen.getByRole('region', { name: `Pane ${index + 1}: ${title.title}` }));
    fireEvent.mouseDown(await pane.findByRole('tab', { name: 'Diff' }));
    const difference = await pane.findByRole('region', { name: /^Diff from/ });
    expect(difference.getAttribute('aria-label')).toBe(`Diff from /app/${comparisons[index]}`);
    expect(pane.queryByRole('combobox', { name: 'Compare with' })).toBeNull();
  }
  expect(paneTitles).toHaveLength(3);
});

it('removes identical ACL entries from the table when the ACL changes', async () => {
  const showAcl = (...ids: readonly string[]) =>
    scripted.server.responses.set('znode.acl', {
      path: '/app',
      stat: sampleStat(),
      acl: ids.map((id) => ({ scheme: 'digest', id, permissions: 1 })),
    });
  const identities = () => screen.getAllByRole('cell', { name: /^digest:/ }).map((cell) => cell.textContent);
  // The server masks the hashes, so two passwords of one user give the same entry.
  showAcl('app:x', 'app:x');
  await open('#/znodes/app');
  await click('ACL', 'tab');
  await waitFor(() => expect(identities()).toEqual(['digest:app:x', 'digest:app:x']));
  showAcl('backup:x');
  // A reconnect reads the ACL again without waiting for the next poll.
  await scripted.updateServer((server) => server.disconnectAll(1006));
  await scripted.advance(5_000);
  expect(identities()).toEqual(['digest:backup:x']);
});

describe('a value in another encoding', () => {
  it('is read and written in the encoding that the user has chosen', async () => {
    scripted.server.znodes.write('/app/a%3Ab', Uint8Array.of(0xb6, 0xa9));
    await open('#/znodes/app/a%253Ab');
    expect(screen.getByText('Decoded name').nextSibling?.textContent).toBe('a:b');
    fireEvent.change(screen.getByRole('combobox', { name: 'Encoding' }), { target: { value: 'gbk' } });
    await screen.findByDisplayValue('GBK');
    await click('Edit');
    await typeNewData('订😀');
    screen.getByText(/has no character “😀”/);
    await typeNewData('订单');
    await click('Review change');
    await click(/^(Commit|Write|Save)/);
    await waitFor(() => expect([...storedBytes('/app/a%3Ab')]).toEqual([0xb6, 0xa9, 0xb5, 0xa5]));
  });
});
