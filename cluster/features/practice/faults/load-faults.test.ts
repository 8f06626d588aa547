/** Cleanup of load znodes when the server rejects deletions. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, expect, it } from 'vitest';
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import { faultRequest } from '#api/faults/faults.ts';
import { Scope } from '#base/scope.ts';
import { type Script, startScriptedServer } from '#client/testing/scripted-server.ts';
import { childProcessSpawn } from '#control/supervisor/child-process-spawn.ts';
import { FaultHandle } from './fault-handle.ts';
import { FaultJournal } from './fault-journal.ts';
import { LoadFaults } from './load-faults.ts';

let scope = new Scope();
afterEach(async () => {
  await scope.close();
  scope = new Scope();
});

/** Cleans up a load at `path`. Returns the result and the paths of the delete requests. */
async function clear(path: string, script: Script) {
  const dataFolder = mkdtempSync(join(tmpdir(), 'muster-loads-'));
  scope.add(() => rmSync(dataFolder, { recursive: true }));
  const server = await startScriptedServer({ script });
  scope.add(() => server.close());
  const journal = new FaultJournal(dataFolder);
  const request = faultRequest.parse({ fault: { kind: 'load', mode: 'watchStorm', path }, target: '1' });
  const times = { injectedAtMs: 1, endsAtMs: null, healedAtMs: null };
  journal.update({
    record: { id: 'f1', request, members: [1], state: 'active', done: [], undo: [], ...times },
    peers: null,
    mended: [],
    struck: [],
    owed: [],
  });
  const loads = new LoadFaults({
    spawn: childProcessSpawn,
    memberModule: '/nowhere/member.js',
    dataFolder,
  });
  const view = () => ({ connect: server.servers }) as EnsembleView;
  const cleared = await loads.clear(new FaultHandle('f1', journal), { view, isClosing: () => false });
  const deleted = server.requests.flatMap(({ request: sent }) => (sent.kind === 'delete' ? [sent.path] : []));
  return { done: cleared.ok ? String(cleared.value) : cleared.error.code, deleted };
}

it('does not retry deletions that an ACL denies', async () => {
  const forbidden: Script = ({ request }) =>
    request.kind === 'delete' ? { kind: 'error', error: 'noAuth' } : { kind: 'empty' };
  expect(await clear('/a', forbidden)).toEqual({
    done: 'some znodes created by the load could not be deleted: delete /a/feed: noAuth; delete /a: noAuth',
    deleted: ['/a/feed', '/a'],
  });
});

it('never deletes the root', async () => {
  expect(await clear('/', () => ({ kind: 'empty' }))).toEqual({
    done: 'znodes created by the load deleted',
    deleted: ['/feed'],
  });
});

it('fails on a transient error so that cleanup is retried', async () => {
  const failing: Script = ({ request }) =>
    request.kind === 'delete' ? { kind: 'error', error: 'systemError' } : { kind: 'empty' };
  expect(await clear('/a', failing)).toMatchObject({ done: 'operationFailed' });
});
