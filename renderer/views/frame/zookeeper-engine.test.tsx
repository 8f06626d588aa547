// @module-tag slow-file
import { act, cleanup, fireEvent, render, screen, waitFor, within } from '@testing-library/react';
import { afterEach, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import type { MemberReport } from '#api/ensemble/ensemble.ts';
import type { ServerFile } from '#api/ensemble/server-files.ts';
import {
  noon,
  sampleEnsemble,
  sampleEvent,
  sampleMember,
  sampleReport,
} from '#renderer/store/testing/samples.ts';
import { typeIntoEditor } from '#renderer/ui/testing/type-into-editor.ts';
import { ScriptedConsole } from '../testing/scripted-console.tsx';

let scripted: ScriptedConsole;

function server(id: number, zxid: number, report: Partial<MemberReport> = {}) {
  const position = { commit: zxid, applied: zxid, zxid: String(zxid), term: Math.floor(zxid / 2 ** 32) };
  return sampleMember(id, { report: sampleReport({ ...position, ...report }) });
}

beforeEach(() => {
  scripted = new ScriptedConsole();
  const members = [
    server(1, 0x3_0000_0015),
    server(2, 0x3_0000_001a, { role: 'leader' }),
    server(3, 0x2_0000_0007, { role: 'candidate', serving: false, leader: null, sessions: 0 }),
  ];
  scripted.server.ensemble = sampleEnsemble({ engine: 'zookeeper', engineVersion: '3.9.6', members });
});
afterEach(() => {
  cleanup();
  scripted.close();
});

async function open(hash: string): Promise<void> {
  render(scripted.open(hash));
  for (let step = 0; step < 3; step += 1) await scripted.advance(0);
}

async function click(name: string | RegExp): Promise<void> {
  fireEvent.click(screen.getByRole('button', { name }));
  await scripted.advance(0);
}

async function openMembers(): Promise<void> {
  await open('#/overview');
  fireEvent.mouseDown(screen.getByRole('tab', { name: 'Servers' }));
}

const sent = (name: string) => scripted.server.commands.filter((command) => command.name === name);

describe('the console on Apache ZooKeeper', () => {
  it('shows epochs and zxids, and no figure that a server does not report', async () => {
    scripted.server.events = [sampleEvent(1, { kind: 'leaderElected', member: 2, facts: { term: 3 } })];
    await openMembers();
    const rows = within(screen.getByRole('table', { name: 'Server status' }))
      .getAllByRole('row')
      .map((row) => [...row.children].slice(2, -2).map((cell) => cell.textContent));
    expect(rows.map((cells) => cells.join(', '))).toEqual([
      'Epoch, Last zxid, Lag, Clients, Requests/s, Latency, Outstanding, fsync avg, Znodes, Watches',
      '3, 0x300000015, 5, 2, 0, 1 ms, 0, 0.42 ms, 12, 1',
      '3, 0x30000001a, 0, 2, 0, 1 ms, 0, 0.42 ms, 12, 1',
      '2, –, –, –, –, –, –, –, –, –',
    ]);
    const text = document.body.textContent;
    for (const shown of ['zookeeper 3.9.6', 'zxid 0x30000001a', 'Looking']) expect(text).toContain(shown);
    expect(text).not.toMatch(/Raft|\bterm\b|Candidate/i);
  });

  it('does not mark servers as unresponsive when all reports arrive late', async () => {
    for (const id of [1, 2, 3]) scripted.server.updateMember(id, { reportedAtMs: noon - 5_000 - 250 * id });
    await openMembers();
    expect(screen.getByRole('table', { name: 'Server status' }).textContent).not.toContain('No response');
  });

  it('offers no membership change or leadership transfer', async () => {
    await openMembers();
    expect(screen.queryByRole('button', { name: 'Add server' })).toBeNull();
    fireEvent.keyDown(screen.getByRole('button', { name: 'Actions for server 1' }), { key: 'Enter' });
    await scripted.advance(0);
    fireEvent.click(screen.getByRole('menuitem', { name: 'More actions' }));
    screen.getByRole('menuitem', { name: /^Restart/ });
    expect(screen.queryByRole('menuitem', { name: /admin address|Transfer|Promote|Remove/ })).toBeNull();
  });

  it('offers only the autopilot policies that work', async () => {
    await open('#/settings/recovery');
    expect(screen.getByRole('switch', { name: 'Restart crashed servers' }).hasAttribute('disabled')).toBe(
      false,
    );
    expect(screen.queryByRole('switch', { name: 'Replace lost servers' })).toBeNull();
  });

  it.each([
    ['en', 'Runbook', 'On Apache ZooKeeper'],
    ['zh', '运维手册', '在 Apache ZooKeeper 上'],
  ] as const)(
    'starts a runbook page with its ZooKeeper section in %s',
    async (language, runbook, heading) => {
      scripted.preferences.stored.settings['language'] = language;
      const { health } = scripted.server.ensemble;
      scripted.server.publish({
        health: { ...health, reasons: [{ kind: 'memberPaused', member: 1, sinceMs: noon }] },
      });
      scripted.server.rejections.set('serverFile.list', 'No files.').set('serverFile.shell', 'No shell.');
      await open('#/recovery');
      fireEvent.keyDown(document.body, { key: 'h' });
      fireEvent.click(await screen.findByRole('button', { name: runbook }, { timeout: 30_000 }));
      const [first] = await screen.findAllByRole('heading', { level: 4 }, { timeout: 30_000 });
      expect(first?.textContent).toBe(heading);
    },
  );
});

describe('a server directory', () => {
  const entry = (path: string, change: Partial<ServerFile> = {}): ServerFile => ({
    path,
    kind: 'file',
    sizeBytes: 12,
    modifiedAtMs: noon,
    isEditable: true,
    ...change,
  });
  const list = (...entries: ServerFile[]) =>
    scripted.server.responses.set('serverFile.list', { directory: '/data/1', entries, isCut: false });
  const folder = { kind: 'folder', isEditable: false } as const;
  const editor = (path = 'conf/zoo.cfg') => screen.getByRole('textbox', { name: `Content of ${path}` });

  beforeEach(() => {
    list(entry('conf/zoo.cfg'), entry('data/version-2', folder), entry('aside/1/data', folder));
    scripted.server.responses
      .set('serverFile.read', { text: 'initLimit=20\n' })
      .set('serverFile.shell', {
        directory: '/data/1',
        script: '/data/1/bin/shell',
        command: '/data/1/bin/shell',
      })
      .set('serverFile.moveBack', { path: 'data' });
  });

  it('names the changes that take effect at the next start', async () => {
    const listing = { directory: '/data/1', entries: [entry('conf/zoo.cfg')], isCut: false };
    scripted.server.responses.set('serverFile.list', {
      ...listing,
      pendingSettings: ['dataLogDir', 'tickTime'],
    });
    await open('#/recovery');
    screen.getByText('These changes to zoo.cfg take effect at the next start: dataLogDir, tickTime');
  });

  it('keeps a rejected edit while another file is open', async () => {
    scripted.server.rejections.set('serverFile.write', 'Line 1 is not of the form name=value.');
    await open('#/recovery');
    act(() => typeIntoEditor(editor(), 'initLimit'));
    await click('Save');
    expect(screen.getByRole('alert').textContent).toContain('Line 1 is not of the form');
    expect(sent('serverFile.write').map(({ input }) => input)).toEqual([
      { member: 1, path: 'conf/zoo.cfg', text: 'initLimit', expected: 'initLimit=20\n' },
    ]);
    await click('data/myid');
    await click('conf/zoo.cfg');
    expect(editor().textContent).toBe('initLimit');
  });

  it('warns when the file changes on disk during an edit', async () => {
    await open('#/recovery');
    act(() => typeIntoEditor(editor(), 'initLimit=40\n'));
    list(entry('conf/zoo.cfg', { modifiedAtMs: noon + 1 }));
    scripted.server.responses.set('serverFile.read', { text: 'initLimit=30\n' });
    await waitFor(async () => {
      await scripted.context.advance(0);
      expect(document.body.textContent).toContain('has changed on disk');
    });
    expect(screen.getByRole('region', { name: 'Changes to the file on disk' }).textContent).toContain(
      'initLimit=30',
    );
  });

  it('creates a missing myid', async () => {
    await open('#/recovery');
    await click('data/myid');
    act(() => typeIntoEditor(editor('data/myid'), '1'));
    await click('Save');
    expect(sent('serverFile.write')[0]?.input).toEqual({ member: 1, path: 'data/myid', text: '1' });
  });

  it('moves files only while the server is stopped, after a confirmation', async () => {
    await open('#/recovery');
    await click('Move aside/1/data back');
    expect(screen.queryByRole('dialog')).toBeNull();
    await scripted.updateServer((scripts) => scripts.updateMember(1, { process: { kind: 'stopped' } }));
    await click('Move aside/1/data back');
    expect(sent('serverFile.moveBack')).toEqual([]);
    await click('Move back');
    expect(sent('serverFile.moveBack')[0]?.input).toEqual({ member: 1, path: 'aside/1/data' });
  });

  it('offers only the shell command in a browser', async () => {
    await open('#/recovery');
    expect(screen.getByRole('region', { name: 'Shell command' }).textContent).toBe('/data/1/bin/shell');
    expect(screen.queryByRole('button', { name: 'Open terminal here' })).toBeNull();
  });

  it("sends the desktop app only the member's id, and shows why no terminal opened", async () => {
    const requests: unknown[] = [];
    const musterDesktop = {
      setPageState: async () => ({ ok: true, value: null }),
      onMenuCommand: () => () => undefined,
      async openTerminal(input: unknown) {
        requests.push(input);
        return { ok: false, error: 'No terminal emulator was found.' };
      },
    };
    Object.assign(window, { musterDesktop });
    onTestFinished(() => void Reflect.deleteProperty(window, 'musterDesktop'));
    await open('#/recovery?member=2');
    await click('Open terminal here');
    expect(requests).toEqual([{ member: 2 }]);
    expect(screen.getByRole('alert').textContent).toBe('No terminal emulator was found.');
  });
});
