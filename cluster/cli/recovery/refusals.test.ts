/** Drives `recover` and `restart` from the CLI and the console. A script stands for `ssh`, and records each command. */
// @module-tag slow-file
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, readdirSync, readFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { afterEach, assert, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import type { CommandInput, CommandName, CommandOutput } from '#api/commands.ts';
import { epochZxids } from '#api/history/log-ranges.ts';
import { hostContext, incidentsFolder } from '#control/console-server/state-folder.ts';
import { opcodes } from '#engine/store/wire/opcodes.ts';
import { defaultSettings } from '#features/production/connections/connection-target.ts';
import { writeEvidence } from '#features/production/outage/diagnosis/testing/outages.ts';
import { Incident } from '#features/production/outage/incident/incident-folder.ts';
import { IncidentService } from '#features/production/outage/incident/incident-service.ts';
import { spawnInProcess } from '#features/production/outage/incident/testing/in-process-jobs.ts';
import { type Files, soundFiles } from '#features/production/outage/incident/testing/sound-server.ts';
import { runIncidentJob } from '#features/production/outage/incident/worker/incident-jobs.ts';
import { created, txn, txnLog } from '#zookeeper-files/format/write-txn.ts';
import { runCli } from '../run-cli.ts';
import { connectionStore } from '../shared/select-connection.ts';

type Command = 'recover' | 'restart';

interface Case {
  /** What the operator is told. */
  readonly reason: RegExp;
  readonly answer?: 'no';
  /** Changes the collection of a server. */
  readonly change?: (files: Files, id: number) => void;
  /** Prepares Muster's home. */
  readonly prepare?: (command: Command) => void;
  readonly isMasked?: boolean;
}

/** Each alias has its own loopback address. Any command that is not known to read counts as a change, and fails. */
const ssh = `#!/bin/sh
cd "$(dirname "$0")"
[ "$1" != -G ] || { for name; do :; done; echo "hostname 127.0.0.\${name#*-}"; [ "$name" != broken-9 ]; exit; }
until [ "$1" = -- ]; do shift; done
case $3 in
  sh) cat >/dev/null; printf muster-output-follows; exec cat "$2.tar" ;;
  *stop_unit* | *start_unit* | *move_aside*) ;;
  *"muster-output-follows; exec 3"*) printf muster-output-follows
    exec bash -c 'exec 3<>"/dev/tcp/127.0.0.1/$CLIENT_PORT"; cat <&0 >&3 & exec cat <&3' ;;
  *LoadState*) [ ! -e masked ] || { echo LoadState=masked; exit 1; }; exit ;;
  *read_response*) exec cat "$2/srvr.txt" ;;
  *"checks() {"*": || exit"*) exit ;;
esac
printf %s "$3" >"change-$2-$$"; exit 3`;

const ids = [1, 2, 3];
const sources = ids.map((id) => `ssh://zk-${id}`);
const key = 'terminal key';
const incidents = () => incidentsFolder(hostContext());

const append = (files: Files, name: string, text: string) => {
  files[name] = `${files[name]}${text}\n`;
};

/** Server 1 is stopped, which a recovery repairs. */
function stop(files: Files): void {
  files['result.txt'] = '# muster collect\nprocess=stopped\ndata=complete\nstartChecked=yes\n';
  files['srvr.txt'] = '';
}

/** Returns a function that lists the changes. */
function setUp(
  command: Command,
  { change, prepare, isMasked }: Omit<Case, 'reason'>,
): () => readonly string[] {
  const entries = ids.flatMap((id) => {
    const files = soundFiles(id);
    append(files, 'manifest.txt', `machine=machine-${id}\nrealDataDir=/data`);
    if (command === 'recover' && id === 1) stop(files);
    change?.(files, id);
    return Object.entries(files).map(([name, content]) => [`zk-${id}/${name}`, content]);
  });
  const root = writeEvidence({ ssh, ...Object.fromEntries(entries), ...(isMasked && { masked: '' }) });
  chmodSync(join(root, 'ssh'), 0o755);
  execFileSync('sh', ['-c', 'for it in zk-?; do COPYFILE_DISABLE=1 tar -cf $it.tar $it; done'], {
    cwd: root,
  });
  vi.stubEnv('PATH', `${root}:${process.env['PATH']}`);
  vi.stubEnv('MUSTER_HOME', join(root, 'home'));
  vi.stubEnv('CLIENT_PORT', String((clientPort.address() as AddressInfo).port));
  prepare?.(command);
  return () =>
    readdirSync(root).flatMap((name) =>
      name.startsWith('change-') ? readFileSync(join(root, name), 'utf8') : [],
    );
}

async function fromCli(command: Command, answer: 'yes' | 'no'): Promise<string> {
  const input = Object.assign(new PassThrough(), { isTTY: true });
  const printed: string[] = [];
  vi.spyOn(process, 'stdin', 'get').mockReturnValue(input as unknown as typeof process.stdin);
  for (const stream of [process.stdout, process.stderr])
    vi.spyOn(stream, 'write').mockImplementation((text) => {
      if (/: $|later\. $/.test(String(text))) setImmediate(() => input.write(`${answer}\n`));
      return printed.push(String(text)) > 0;
    });
  await runCli([command, ...sources]);
  expect(process.exitCode).toBeGreaterThan(0);
  return printed.join('').replace(/\s+/g, ' ');
}

async function fromConsole(command: Command, answer: 'yes' | 'no'): Promise<string> {
  const service = new IncidentService({
    folder: incidents(),
    spawn: spawnInProcess((input, replies) => runIncidentJob(input, async () => true, replies)),
    memberModule: '',
    command: [],
    terminal: { key, command: [] },
    connections: () => connectionStore().all(),
    secretsOf: () => undefined,
    outages: { start: () => assert.fail('no test rehearses'), close: async () => undefined },
    onDefect: (defect) => assert.fail(String(defect)),
  });
  onTestFinished(() => service.close());
  async function send<Name extends CommandName>(name: Name, input: CommandInput<Name>) {
    const result = await service.execute({ name, input });
    assert(result.ok);
    return result.value as CommandOutput<Name>;
  }
  const request = { key, sources, sudo: false, connection: null };
  const { id } = await (command === 'recover'
    ? send('incident.collect', { ...request, id: null })
    : send('incident.restart', { ...request, onlyChecks: false }));
  let answered: string | undefined;
  for (;;) {
    const { run, progress } = await vi.waitFor(
      async () => {
        const view = await send('incident.read', { id });
        assert(view.run === 'none' || (view.progress.question?.id ?? answered) !== answered);
        return view;
      },
      { timeout: 30_000, interval: 10 },
    );
    const { check } = await send('incident.readRestart', { sources });
    if (run === 'none') return JSON.stringify([progress.ending, progress.plan?.summary, check?.servers]);
    answered = progress.question?.id;
    const input = { id, key, name: '', question: `${answered}`, answer };
    const result = await service.execute({ name: 'incident.answer', input });
    if (result.ok) continue;
    await send('incident.pause', { id });
    return `${result.error.what} ${result.error.todo}`;
  }
}

const saveProduction = (settings: { servers?: string; hosts?: string[] }) => () =>
  assert(connectionStore().save(null, { ...defaultSettings('127.0.0.9:1'), name: 'orders', ...settings }).ok);

function lockServers(keys: readonly string[]): void {
  const other = Incident.create(incidents(), {});
  assert(other.lockServers(keys).ok);
  onTestFinished(() => other.release());
}

/** The same sources have led to other servers before, as after a change of the Docker context. */
function beginElsewhere(command: Command): void {
  const restart = command === 'restart' ? { done: ['zk-1'], current: null } : null;
  const { progress } = Incident.create(incidents(), { sources, hosts: ['ssh://elsewhere'], restart });
  progress.update({
    servers: [{ id: 1, state: 'serving', lastState: 'serving', hasData: true, folders: [] }],
  });
}

const cases: Readonly<Record<string, Case>> = {
  'the answer is no': { answer: 'no', reason: /not approved|was not run|stopped before its end/ },
  'a protected connection has its source': {
    prepare: saveProduction({ hosts: sources }),
    reason: /orders/,
  },
  'a protected connection has another name for it': {
    prepare: saveProduction({ hosts: ['ssh://alias-2'] }),
    reason: /orders/,
  },
  'a protected connection has its client address': {
    prepare: saveProduction({ servers: '192.0.2.2:2181' }),
    change: (files, id) => append(files, 'manifest.txt', `addresses=192.0.2.${id}`),
    reason: /orders/,
  },
  'the host of a protected connection cannot be resolved': {
    prepare: saveProduction({ hosts: ['ssh://broken-9'] }),
    reason: /orders/,
  },
  'another run has its source': { prepare: () => lockServers(['ssh://zk-2']), reason: /Another recovery/ },
  'another run has it under another name': {
    prepare: () => lockServers(['machine-2:/data']),
    reason: /Another recovery/,
  },
  'the unfinished run concerns other servers': { prepare: beginElsewhere, reason: /concerns other servers/ },
  'a server belongs to another ensemble': {
    change(files, id) {
      if (id !== 2) return;
      for (const name of ['conf/zoo.cfg', 'result.txt'])
        files[name] = String(files[name]).replace(/zk-(\d)\.example/g, 'other-$1.example');
      const write = txn(epochZxids + 1, opcodes.create, created('/other', { childrenCreated: 1 }), {
        timeMs: 1,
      });
      files['data/version-2/log.100000001'] = Buffer.from(txnLog(write));
    },
    reason: /does not belong to the ensemble/,
  },
  'the unit could not start it': { isMasked: true, reason: /could not start .*zk-1/ },
};

/** Grants each session, and answers each request with `noAuth`, which shows a commit. */
const clientPort = createServer((socket) => {
  let received = Buffer.alloc(0);
  let hasSession = false;
  socket.on('error', () => socket.destroy());
  socket.on('data', (bytes: Buffer) => {
    if (String(bytes).startsWith('srvr')) return void socket.end();
    received = Buffer.concat([received, bytes]);
    while (received.length >= 4 && received.length >= 4 + received.readInt32BE()) {
      const reply = hasSession
        ? `00000010${received.toString('hex', 4, 8)}${'0'.repeat(16)}ffffff9a`
        : `00000025000000000000753000000000000000010000001${'0'.repeat(35)}`;
      socket.write(Buffer.from(reply, 'hex'));
      hasSession = true;
      received = received.subarray(4 + received.readInt32BE());
    }
  });
});
beforeAll(async () => {
  await once(clientPort.listen(0, '127.0.0.1'), 'listening');
  return () => void clientPort.close();
});

afterEach(() => {
  vi.restoreAllMocks();
  process.exitCode = undefined;
});

describe.each([
  ['recover', 'the CLI', fromCli],
  ['recover', 'the console', fromConsole],
  ['restart', 'the CLI', fromCli],
  ['restart', 'the console', fromConsole],
] as const)('%s from %s', { tags: ['posix'] }, (command, _, run) => {
  it('goes on to change a server if nothing refuses', async () => {
    const changes = setUp(command, { prepare: saveProduction({ hosts: ['ssh://other-9'] }) });
    const said = await run(command, 'yes');
    expect(changes().join(), said).toMatch(/st(?:art|op)_unit/);
  });

  it.each(Object.entries(cases))('changes nothing if %s', async (_title, refusal) => {
    const changes = setUp(command, refusal);
    const said = await run(command, refusal.answer ?? 'yes');
    expect({ changes: changes(), said }).toEqual({
      changes: [],
      said: expect.stringMatching(refusal.reason),
    });
  });
});
