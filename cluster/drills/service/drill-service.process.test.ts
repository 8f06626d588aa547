import { existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, assert, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { noConnectionSource } from '#app/testing/fake-supervisor.ts';
import { inEnglish } from '#base/testing/in-english.ts';
import { repositoryRoot } from '#build/make.js';
import { childProcessSpawn } from '#control/supervisor/child-process-spawn.ts';
import { drillFile } from '#drills/drill-file.ts';
import { minimalDrillFile } from '#drills/testing/sample.ts';
import type { OwnedZnodes } from '#features/shared/znodes/client/znodes.ts';
import { Catalogue } from './catalogue.ts';
import { DrillClients } from './drill-clients.ts';
import { DrillService } from './drill-service.ts';
import { executeInDrill } from './execute-in-drill.ts';
import { DrillHistory } from './history.ts';

let folder: string;
let catalogue: Catalogue;
let service: DrillService;
let defects: unknown[];
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'muster-drills-'));
  defects = [];
  catalogue = new Catalogue({
    builtIn: join(repositoryRoot, 'dist/node/catalogue'),
    own: join(folder, 'own'),
  });
  service = new DrillService({
    instanceContext: {
      spawn: childProcessSpawn,
      memberModule: join(repositoryRoot, 'dist/node/member.js'),
      preferencesFile: join(folder, 'preferences.json'),
      assetsFolder: join(repositoryRoot, 'dist/renderer'),
      instancesFolder: join(folder, 'instances'),
      connections: noConnectionSource,
      onDefect: (defect) => defects.push(defect),
    },
    catalogue,
    history: new DrillHistory(join(folder, 'history')),
    runsFolder: join(folder, 'runs'),
    campaigns: join(folder, 'campaigns.json'),
  });
});
afterEach(async () => {
  await service.close();
  rmSync(folder, { recursive: true, force: true });
});

const request = { operator: 'none', autopilot: false, seed: null, holdMs: null } as const;
const remainingRuns = () => (existsSync(join(folder, 'runs')) ? readdirSync(join(folder, 'runs')) : []);

it('rejects a second drill while the first is still bootstrapping', async () => {
  const [first, second] = await Promise.all([
    service.start({ drill: 'D01', ...request }),
    service.start({ drill: 'D01', ...request }),
  ]);
  expect(first.ok).toBe(true);
  expect(inEnglish(second)).toMatchObject({ ok: false, error: { what: 'A drill is already running.' } });
});

it('cleans up a bootstrapping drill on close and rejects new ones', async () => {
  const started = service.start({ drill: 'D01', ...request });
  await service.close();
  expect([remainingRuns(), defects]).toEqual([[], []]);
  expect(await service.start({ drill: 'D01', ...request })).toMatchObject({ ok: false });
  await started;
});

it('counts a command in the terminal as the use of a shell, but none at the prompt of the CLI', async () => {
  const markShellUse = vi.spyOn(DrillClients.prototype, 'markShellUse');
  onTestFinished(() => markShellUse.mockRestore());
  const started = await service.startRun({
    ...request,
    drill: drillFile.parse(minimalDrillFile),
    keep: false,
  });
  assert(started.ok);
  const { run, report } = started.value;
  run.recordTyped(null, 'status');
  expect(markShellUse).not.toHaveBeenCalled();
  run.recordTyped(1, 'python3 repair.py');
  expect(markShellUse).toHaveBeenCalledOnce();
  run.abort('Checked.');
  await report;
});

it('keeps an outage during the preparation out of the charts, the replay and the report', async () => {
  const onAll = (command: string) => [1, 2, 3].map((member) => ({ command, with: { member } }));
  const drill = drillFile.parse({
    ...minimalDrillFile,
    preparation: [...onAll('member.kill'), { sleep: '2s' }, ...onAll('member.start')],
    steadyState: [{ probe: 'service', tolerance: { min: 2 } }, ...minimalDrillFile.steadyState],
    method: [{ after: '5min', fault: { kind: 'kill' }, target: '$leader' }],
  });
  const started = await service.startRun({ ...request, drill, keep: false });
  if (!started.ok) throw new Error(String(started.error.what));
  const { run, instance, report } = started.value;
  const { supervisor, recorder, metrics } = instance.services;
  await expect
    .poll(() => run.view().phase === 'running' && run.lastSecond !== null, { timeout: 50_000 })
    .toBe(true);
  const events = supervisor.events(0);
  const killedAtMs = events.findLast(({ kind }) => kind === 'memberKilled')?.atMs ?? Number.NaN;
  expect(events.map(({ kind }) => kind).join()).toMatch(/memberKilled.*drillStarted/);
  expect(metrics.events(0).map(({ kind }) => kind)).not.toContain('memberKilled');
  expect(recorder.outline().parts[0]?.fromMs).toBeGreaterThan(killedAtMs);
  const [first] = supervisor.workload.view().seconds;
  expect(first?.probe).toBe('good');
  expect(first?.atMs).toBeGreaterThan(killedAtMs);
  run.abort('Checked.');
  expect((await report).seconds[0]?.writes).toEqual(first?.writes);
});

it('makes the member of D16 diverge while the znode browser is connected to it', async () => {
  const original = catalogue.find('D16')?.drill;
  assert(original !== undefined);
  const ready = { wait: { probe: 'znode', with: { path: '/ready' }, tolerance: 'yes' }, timeout: '60s' };
  const drill = {
    ...original,
    roles: { ...original.roles, odd: 'leader' as const },
    preparation: [...original.preparation, ready],
  };
  const started = await service.startRun({ ...request, drill, onTime: true, keep: false });
  assert(started.ok);
  const { run, instance } = started.value;
  const { supervisor } = instance;
  const znodes = instance.services.znodes as OwnedZnodes;
  const send = (command: string, input: unknown) =>
    executeInDrill({ command, input }, { ...instance.services, interceptor: null });
  const slowly = { timeout: 45_000 };
  await expect.poll(() => znodes.get({ path: '/prices/tea' }), slowly).toMatchObject({ ok: true });
  const stopWatching = znodes.watchZnode('/prices', () => undefined);
  const { connection } = znodes;
  assert(connection?.kind === 'connected');
  const to = supervisor.view().members.find(({ clientPort }) => clientPort === connection.server.port)?.id;
  if (supervisor.view().leader !== to) await send('action.run', { action: { kind: 'transfer', to } });
  await expect.poll(() => supervisor.view().leader, slowly).toBe(to);
  await send('znode.createOn', { member: to, path: '/ready', text: 'yes' });
  await expect
    .poll(() => supervisor.view().health.reasons.find(({ kind }) => kind === 'diverged'), slowly)
    .toMatchObject({ kind: 'diverged' });
  stopWatching();
  run.abort('Checked.');
});

it('reads the same drills from the JSON copies of the build as from their sources', () => {
  const builtIn = join(repositoryRoot, 'cluster/drills/catalogue');
  const sources = new Catalogue({ builtIn, own: catalogue.ownFolder }).read();
  expect(sources.drills.filter(({ drill }) => !existsSync(`${catalogue.fileOf(drill.id)}.json`))).toEqual([]);
  expect(catalogue.read()).toEqual(sources);
});
