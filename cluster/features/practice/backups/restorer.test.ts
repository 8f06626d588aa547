/** Failed restores, with scripted jobs. The end-to-end tests use real jobs. */

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import type { ApiError } from '#api/errors.ts';
import { fail, ok } from '#base/result.ts';
import { JobRunner } from '#control/jobs/job-runner.ts';
import type { JobMessage } from '#control/jobs/jobs.ts';
import { EnsembleStore } from '#control/supervisor/ensemble-store.ts';
import type { NewEvent } from '#control/supervisor/event-history.ts';
import { MemberProcesses } from '#control/supervisor/member-processes.ts';
import type { SpawnPort } from '#control/supervisor/spawn-port.ts';
import { leads, sampleMembers } from '#control/supervisor/testing/sample-ensemble.ts';
import type { HistorySource } from '#features/shared/tree-files/source.ts';
import type { Merge } from '../client-history/histories.ts';
import { BackupStore } from './backup-store.ts';
import { Restorer } from './restorer.ts';
import { TreeSources } from './sources.ts';

let dataFolder: string;
beforeEach(() => {
  dataFolder = mkdtempSync(join(tmpdir(), 'muster-restorer-'));
});
afterEach(() => rmSync(dataFolder, { recursive: true, force: true }));

/** Each job sends the next list of messages in `script` and exits. */
function createRestorer(script: (readonly JobMessage[])[]) {
  const spawn: SpawnPort = {
    spawn: async (_request, listener) =>
      ok({
        pid: process.pid,
        send: () => {
          for (const message of script.shift() ?? []) listener.message(message);
          listener.exited({ code: 0, signal: null });
        },
        signal: () => false,
      }),
  };
  const events: NewEvent[] = [];
  const view: EnsembleView = Object.assign(Object.create(null), {
    leader: 1,
    members: sampleMembers([leads]),
    health: { level: 'healthy', reasons: [] },
  });
  const environment = {
    ensembleStore: new EnsembleStore(
      dataFolder,
      Object.assign(Object.create(null), {
        engine: 'raft',
        clusterId: 1,
        secret: '0'.repeat(64),
        members: [],
      }),
    ),
    memberProcesses: Object.assign(Object.create(MemberProcesses.prototype), { get: () => null }),
    view: () => view,
    onChange: () => () => undefined,
    isClosing: () => false,
  };
  const merges: Merge[] = [];
  const offline = new JobRunner({ spawn, memberModule: '/nowhere/member.js', dataFolder });
  const restorer = new Restorer({
    ...environment,
    sources: new TreeSources({ ...environment, offline, backupStore: new BackupStore(dataFolder), history }),
    takeSafetyBackup: async () => fail(conflict),
    event: (event) => events.push(event),
    duringRestore: (restore) => restore(),
    onRollback: () => undefined,
    losses: {
      isOwn: () => true,
      preview: () => noLoss,
      installed: () => () => noLoss,
      beginMerge: () => (merge) => merges.push(merge),
    },
  });
  return { restorer, events, merges };
}

const history = async () =>
  ok<HistorySource>({
    engine: 'raft',
    cluster: '1',
    directories: [],
    committed: [],
    replacements: [],
    backups: [],
  });
const noLoss = { count: 0, doubt: null, operations: [], omitted: 0 };
const conflict: ApiError = {
  code: 'refused',
  what: 'Another client changed /queue.',
  meaning: 'Its write was not overwritten.',
  todo: 'Retry.',
  facts: { reason: 'changedMeanwhile' },
};
const difference = { added: 0, changed: 1, removed: 0, unchanged: 0, kept: 0, skipped: 0, listed: [] };
const notConfirmed = { ...conflict, facts: { reason: 'notConfirmed', plan: 'b' } };
const writing = { kind: 'progress', done: 500, total: 900, part: { step: 'writing' } } as const;
const request = { backup: null, upTo: '7', path: '/queue', existing: 'replace', confirm: null } as const;

it('reports a partial restore when the remainder needs confirmation', async () => {
  const { restorer, events } = createRestorer([
    [writing, { kind: 'failed', error: { ...conflict, facts: { ...conflict.facts, written: 500 } } }],
    [{ kind: 'failed', error: notConfirmed }],
  ]);
  const stopped = await restorer.restore(request);
  expect(stopped).toMatchObject({
    ok: false,
    error: { facts: { reason: 'notConfirmed', plan: 'b', written: 500 } },
  });
  expect(stopped.ok ? '' : String(stopped.error.meaning)).toContain('up to 500 znodes were written');
  expect(events).toMatchObject([{ kind: 'restoreStopped', facts: { written: 500 } }]);
});

it('reports a partial restore when the job exits without a result', async () => {
  const { restorer, merges } = createRestorer([[writing]]);
  expect(await restorer.restore(request)).toMatchObject({
    ok: false,
    error: { code: 'operationFailed', facts: { written: 500 } },
  });
  expect(merges).toMatchObject([{ kept: { zxid: 7 }, root: '/queue', paths: null }]);
});

it('reports no partial restore when nothing was written', async () => {
  const { restorer, events, merges } = createRestorer([[{ kind: 'failed', error: notConfirmed }]]);
  expect(await restorer.restore(request)).toMatchObject({
    ok: false,
    error: { facts: { reason: 'notConfirmed', plan: 'b' } },
  });
  expect([...events, ...merges]).toEqual([]);
});

it('confirms a full restore only with a plan ID of similar impact', async () => {
  const failureReason = async (confirm: string) => {
    const plan = { id: 'a-5', difference, destroys: true, zxid: '7' };
    const { restorer } = createRestorer([[{ kind: 'done', output: plan }]]);
    const result = await restorer.restore({ ...request, path: '/', confirm });
    return result.ok ? null : result.error.facts['reason'];
  };
  expect(await failureReason('a-2')).toBe('notConfirmed');
  expect(await failureReason('a-4'), 'the restore proceeds to the failing backup').toBe('changedMeanwhile');
});
