/** Tests the console's commands. Jobs run in this process, and one for hosts only asks about its first phase. */
// @module-tag slow-file
import { cpSync, existsSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { assert, describe, expect, it, onTestFinished, vi } from 'vitest';
import type { CommandInput, CommandName, CommandOutput } from '#api/commands.ts';
import { consoleWording, forConsole } from '#api/console-wording.ts';
import type { ConnectionView } from '#api/remote/connections.ts';
import { ok } from '#base/result.ts';
import type { JobReplies } from '#control/jobs/jobs.ts';
import type { SpawnPort } from '#control/supervisor/spawn-port.ts';
import { diagnosisMarkdown } from '#features/production/outage/diagnosis/report/markdown.ts';
import { consoleOperator } from '#features/production/outage/incident/worker/console-operator.ts';
import { examineFiles } from '#features/production/outage/incident/worker/examine-files.ts';
import { fillSample } from '#features/production/outage/incident/worker/sample-incident.ts';
import { inChinese } from '#i18n/chinese.ts';
import { concatText, LocalizedMessage } from '#i18n/message.ts';
import { planMessages } from '#i18n/messages/plan.en.ts';
import { terminalErrors } from '#i18n/messages/terminal.en.ts';
import { writeEvidence } from '../diagnosis/testing/outages.ts';
import { Incident } from './incident-folder.ts';
import { IncidentService } from './incident-service.ts';
import type { IncidentTask } from './jobs.ts';
import { spawnInProcess } from './testing/in-process-jobs.ts';

const key = 'terminal key';
const hosts = { key, id: null, sources: ['ssh://zk-1.test'], sudo: false, connection: null };
const production: ConnectionView = {
  id: 'c',
  name: 'orders',
  servers: 'zk-1.test:2181',
  environment: 'production',
  protection: 'readOnly',
  tls: null,
  login: null,
  hosts: ['ssh://ops@zk-1.test'],
};

/** `log` receives the kind of each job, and the answers. */
function inProcessJobs(log: unknown[]): SpawnPort {
  async function run({ folder, task }: { folder: string; task: IncidentTask }, replies: JobReplies) {
    const opened = Incident.lock(folder);
    assert(opened.ok);
    const incident = opened.value;
    log.push(
      task.kind === 'hosts' && task.connection !== undefined ? `hosts as ${task.connection}` : task.kind,
    );
    try {
      if (task.kind === 'files') return await examineFiles(incident, task);
      if (task.kind === 'sample') return await fillSample(incident);
      log.push(
        await consoleOperator(incident.progress, replies, new AbortController().signal).approve(
          { name: 'stop', text: '' },
          [],
        ),
      );
      return ok(null);
    } finally {
      incident.release();
    }
  }
  return spawnInProcess(run);
}

function openService({ folder = writeEvidence({}), hasTerminal = true, connections = [production] } = {}) {
  const log: unknown[] = [];
  const service = new IncidentService({
    folder,
    spawn: inProcessJobs(log),
    memberModule: '',
    command: [],
    terminal: hasTerminal ? { key, command: [] } : undefined,
    connections: () => ok(connections),
    secretsOf: () => undefined,
    outages: { start: () => assert.fail('no test rehearses'), close: async () => undefined },
    onDefect: (defect) => assert.fail(String(defect)),
  });
  onTestFinished(() => service.close());
  async function send<Name extends CommandName>(name: Name, input: CommandInput<Name>) {
    const result = await service.execute({ name, input });
    if (!result.ok) throw new Error(String(result.error.what));
    return result.value as CommandOutput<Name>;
  }
  const settled = (id: string) =>
    vi.waitFor(
      async () => {
        const view = await send('incident.read', { id });
        assert(view.run === 'none' || view.progress.question !== null);
        return view;
      },
      { timeout: 30_000, interval: 10 },
    );
  return { service, send, settled, log, folder, connections };
}

describe('a local ensemble', () => {
  function localRequest(files: Record<string, string> = { 'zookeeper.json': '{}' }) {
    const folder = writeEvidence(files);
    return { ...hosts, key: '', sources: [1, 2].map((id) => `local://${folder}/members/${id}/conf/zoo.cfg`) };
  }

  it('is collected and repaired without the key', { tags: ['posix'] }, async () => {
    const { send, settled, log } = openService({ hasTerminal: false });
    const { id } = await send('incident.collect', localRequest());
    const question = (await settled(id)).progress.question?.id ?? '';
    await send('incident.answer', { id, key: '', name: '', question, answer: 'yes' });
    await vi.waitFor(() => expect(log).toEqual(['hosts', true]));
  });

  it('gives no access to anything else', { tags: ['posix'] }, async () => {
    const { send, settled, log } = openService();
    const { id } = await send('incident.collect', hosts);
    await settled(id);
    const local = localRequest();
    for (const request of [
      { ...local, id },
      { ...local, sudo: true },
      { ...local, sources: [...local.sources, 'ssh://zk-2.test'] },
      { ...local, sources: local.sources.map((source) => `${source}?dataDir=/other`) },
      localRequest({}),
    ])
      await expect(send('incident.collect', request)).rejects.toThrow(
        String(terminalErrors.hostsDisabled().what),
      );
    await expect(send('incident.restart', { ...local, onlyChecks: false })).rejects.toThrow(
      String(terminalErrors.hostsDisabled().what),
    );
    expect(log).toEqual(['hosts']);
  });
});

describe('the hosts', () => {
  it.each([
    [true, ''],
    [true, 'token'],
    [false, ''],
    [false, key],
  ])('are not reached without the key (terminal: %s, key: "%s")', async (hasTerminal, given) => {
    const { send, log, folder } = openService({ hasTerminal });
    await expect(send('incident.collect', { ...hosts, key: given })).rejects.toThrow('does not run `ssh`');
    await expect(send('incident.restart', { ...hosts, key: given, onlyChecks: true })).rejects.toThrow(
      'does not run `ssh`',
    );
    expect([log, readdirSync(folder)]).toEqual([[], []]);
  });

  it('are named while a restart may change them, so that the desktop app can protect it', async () => {
    const { service, send, settled } = openService();
    const seen: string[] = [];
    service.hostChanges.onChange(() => seen.push(String(service.hostChanges.servers())));
    for (const onlyChecks of [true, false]) {
      const { id } = await send('incident.restart', { ...hosts, onlyChecks });
      await settled(id);
      await (onlyChecks ? send('incident.pause', { id }) : service.hostChanges.interrupt());
    }
    expect(seen).toEqual(['', '', 'ssh://zk-1.test', '']);
  });

  it('are restarted only with the name of their connection, and no outage is listed', async () => {
    const { send, settled } = openService();
    const { id } = await send('incident.restart', { ...hosts, onlyChecks: false });
    const question = (await settled(id)).progress.question?.id ?? '';
    await expect(send('incident.answer', { id, key, question, name: '', answer: 'yes' })).rejects.toThrow(
      'orders',
    );
    expect(await send('incident.list', {})).toEqual([]);
    expect(await send('incident.readRestart', hosts)).toMatchObject({ incident: { id } });
    expect(await send('incident.collect', hosts)).not.toEqual({ id });
  });

  it('are changed only with the key, the current question and the name of their connection', async () => {
    const { send, settled, log, connections } = openService();
    const { id } = await send('incident.collect', hosts);
    const question = (await settled(id)).progress.question?.id ?? '';
    const answer = { id, key, question, name: 'orders', answer: 'yes' } as const;
    connections.pop();
    await expect(send('incident.answer', { ...answer, key: '' })).rejects.toThrow('does not run');
    await expect(
      send('incident.decide', { id, key: '', choices: { without: [1] }, confirm: null }),
    ).rejects.toThrow('does not run');
    await expect(send('incident.answer', { ...answer, question: 'stop' })).rejects.toThrow('has changed');
    await expect(send('incident.answer', { ...answer, name: 'order' })).rejects.toThrow(
      'protected connection orders',
    );
    expect(log).toEqual(['hosts']);
    await send('incident.answer', answer);
    await settled(id);
    expect(log).toEqual(['hosts', true]);
  });

  it('are not reached for an incident from another home, which the CLI does not continue either', async () => {
    const { send, log, folder } = openService();
    const { id, folder: theirs } = Incident.create(writeEvidence({}), { sources: hosts.sources });
    renameSync(theirs, join(folder, id));
    expect(await send('incident.read', { id })).toMatchObject({ origin: 'foreign' });
    await expect(send('incident.collect', { ...hosts, id })).rejects.toThrow('created elsewhere');
    expect([log, Incident.find(folder, hosts.sources)]).toEqual([[], ok(null)]);
  });

  it('must be valid sources, and an id cannot leave the folder', async () => {
    const { send } = openService();
    await expect(send('incident.collect', { ...hosts, sources: ['ssh://-v'] })).rejects.toThrow('ssh://-v');
    await expect(send('incident.delete', { id: '..' })).rejects.toThrow(/invalid/i);
  });
});

it('leaves a paused incident to the CLI, and does not delete it meanwhile', async () => {
  const { send, settled, log, folder } = openService();
  const { id } = await send('incident.collect', hosts);
  await settled(id);
  await send('incident.pause', { id });
  const cli = Incident.open(folder, hosts.sources, false);
  assert(cli.ok);
  expect([cli.value.id, log, (await send('incident.read', { id })).run]).toEqual([
    id,
    ['hosts', false],
    'elsewhere',
  ]);
  await expect(send('incident.delete', { id })).rejects.toThrow('Another recovery');
  cli.value.release();
  await send('incident.delete', { id });
  expect(existsSync(join(folder, id))).toBe(false);
});

it('keeps the plan, the ticks and the translations after a restart, and reports no unverified success', async () => {
  const first = openService();
  const { id } = await first.send('incident.sample', {});
  await first.settled(id);
  await first.send('incident.tick', { id, phase: 'stop', isDone: true });
  const { send } = openService({ folder: first.folder });
  const view = await send('incident.read', { id });
  const phases = view.progress.plan?.phases ?? [];
  expect(phases.map(({ name, state }) => `${name} ${state}`).join()).toBe(
    'stop ticked,repair pending,start pending,rejoin pending,verify pending',
  );
  expect(inChinese(phases[0]?.text ?? '')).toContain('停止');
  const latest = await send('incident.diagnosis', { id, collection: 'files', revision: 0 });
  const report = diagnosisMarkdown(latest, {
    language: 'en',
    replaceHosts: true,
    incident: { ...view, latest },
  });
  expect(report).toMatch(/duration is unknown.*have not been verified.*Delete nothing.*Done by hand: Stop/s);
  expect(report).not.toMatch(/\.example|zk-\d/);
});

it('keeps the completed phases, the stopped servers and the files to clean up after a new plan', async () => {
  const { service, send, settled } = openService();
  const { id, folder } = await settled((await send('incident.sample', {})).id);
  for (const phase of ['stop', 'repair'] as const) await send('incident.tick', { id, phase, isDone: true });
  expect((await settled(id)).progress.servers.map(({ lastState }) => lastState).join()).toBe(
    'stopped,stopped,stopped',
  );
  const upload = writeEvidence({});
  cpSync(join(folder, 'files'), upload, { recursive: true });
  await service.addFiles(upload, { id, role: 'next' });
  const view = await settled(id);
  const { earlierPhases } = view.progress;
  expect(earlierPhases.map(({ name, state }) => `${name} ${state}`).join()).toBe('stop ticked,repair ticked');
  expect(earlierPhases.flatMap(({ steps }) => steps.flatMap(({ command }) => command ?? []))).toEqual([]);
  expect(String(earlierPhases[0]?.text)).toContain('Stop zk-1, zk-2, zk-3.');
  const latest = await send('incident.diagnosis', { id, collection: 'files', revision: 0 });
  expect(
    diagnosisMarkdown(latest, { language: 'en', replaceHosts: false, incident: { ...view, latest } }),
  ).toMatch(/Old data on zk-1.*zk-3.*`\/var\/lib\/zookeeper`/);
});

it.each([
  [false, 'hosts'],
  [true, 'hosts as orders'],
])(
  'uses the login of a connection with the same hosts once it has asked for one (%s)',
  async (wasLoginRequested, job) => {
    const login = { scheme: 'digest', user: 'kafka' } as const;
    const { send, settled, log, folder } = openService({
      connections: [{ ...production, environment: 'staging', protection: 'off', login }],
    });
    const { id } = Incident.create(folder, { sources: hosts.sources, wasLoginRequested });
    await send('incident.collect', { ...hosts, id });
    await settled(id);
    expect(log[0]).toBe(job);
  },
);

it('lists an unfinished repair of version 0.3 under the connection of its hosts, with unknown states', async () => {
  const { send, folder } = openService();
  const old = { title: 'Disk full', hasChanges: true, servers: [{ id: 1, state: 'running', hasData: true }] };
  writeFileSync(
    join(Incident.create(folder, { sources: hosts.sources }).folder, 'progress.json'),
    JSON.stringify(old),
  );
  expect(await send('incident.list', {})).toMatchObject([
    { title: 'Disk full', connectionId: 'c', repair: { servers: [{ id: 1, lastState: 'unknown' }] } },
  ]);
});

it('plans without a server only after it is given up and the loss is accepted', {
  tags: ['slow'],
}, async () => {
  const { service, send, settled } = openService();
  const sample = await settled((await send('incident.sample', {})).id);
  const upload = writeEvidence({});
  cpSync(join(sample.folder, 'files'), upload, { recursive: true });
  rmSync(join(upload, 'zk-3'), { recursive: true });
  const added = await service.addFiles(upload, { id: null, role: 'current' });
  assert(added.ok);
  const { id } = added.value;
  const decide = async (confirm: string | null) => {
    await send('incident.decide', { id, key: '', choices: { without: [3] }, confirm });
    return (await settled(id)).progress.plan;
  };
  expect((await settled(id)).progress.plan?.kind).toBe('evidence');
  const blocked = await decide(null);
  expect(blocked).toMatchObject({ kind: 'blocked', phases: [] });
  await expect(decide('another')).rejects.toThrow('has changed');
  await service.addFiles(writeEvidence({ 'notes.txt': 'no backup' }), { id, role: 'backup' });
  expect((await settled(id)).progress.ending?.outcome).toBe('failed');
  expect(await decide(blocked?.confirm ?? null)).toMatchObject({ kind: 'repair', confirm: null });
  cpSync(join(sample.folder, 'files/zk-3'), join(upload, 'old'), { recursive: true });
  await service.addFiles(upload, { id, role: 'backup' });
  expect((await settled(id)).progress.plan).toMatchObject({ kind: 'repair', loss: [] });
});

it('changes no conclusion because of new evidence that is empty', async () => {
  const { service, send, settled } = openService();
  const before = await settled((await send('incident.sample', {})).id);
  const { id } = before;
  const empty = await service.addFiles(writeEvidence({ 'zk-1.tar.gz': '' }), { id, role: 'next' });
  expect(JSON.stringify(empty)).toContain('The added files are empty');
  await service.addFiles(writeEvidence({ 'zk-1.tar.gz': 'npm error' }), { id, role: 'next' });
  const { progress } = await settled(id);
  expect(JSON.stringify(progress)).toMatch(
    /says nothing about any server[^"]*could not use [^"]*zk-1.tar.gz\. Collect/,
  );
  expect([progress.latest, progress.title]).toEqual([before.progress.latest, before.progress.title]);
  expect(JSON.stringify(progress.plan)).toBe(JSON.stringify(before.progress.plan));
});

it('keeps both of two added files with the same name', async () => {
  const { service, settled, folder } = openService();
  const { id } = Incident.create(folder, {});
  for (const text of ['a', 'b'])
    await service.addFiles(writeEvidence({ 'zk.log': text }), { id, role: 'current' });
  await settled(id);
  expect(
    ['zk.log', 'set-b/zk.log'].map((name) => readFileSync(join(folder, id, 'files', name), 'utf8')),
  ).toEqual(['a', 'b']);
});

it('replaces existing messages about options, also within others', () => {
  const params = { id: '', ids: '', servers: '', history: '', text: '', step: '', days: '2' };
  expect(
    [...consoleWording.keys()].filter((it) => inChinese(new LocalizedMessage(it, params, '')) === ''),
  ).toEqual([]);
  const text = forConsole(concatText`${'zk-1'}: ${planMessages.giveUp({ ids: 1 })}`);
  expect(`${text} ${inChinese(text)}`).toMatch(/^zk-1: [^`]*Decisions[^`]*决定[^`]*$/);
});
