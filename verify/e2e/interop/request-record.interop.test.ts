/** The record of requests, compared with the packets that three clients receive through leader kills and expiries. */
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { engineNames } from '#api/engine/engines.ts';
import { faultRequest } from '#api/faults/faults.ts';
import { type RequestGap, type RequestRow, requestFilter, requestRowsMax } from '#api/traffic/requests.ts';
import { createSeededRandom } from '#base/seeded-random.ts';
import { repositoryRoot } from '#build/make.js';
import { compileCClient, findCClient } from '../testing/c-client.ts';
import { type ExternalProgram, startExternal } from '../testing/external-program.ts';
import { createZnode, readEnsemble, sendCommand } from '../testing/instance-console.ts';
import { compileJava, findJava } from '../testing/java.ts';
import { findKazoo, kazooCommand } from '../testing/kazoo.ts';
import { MusterHome, type StartedInstance } from '../testing/muster-process.ts';
import { compareRecord, type MusterRecord } from '../testing/request-truth/compare-record.ts';
import { type LoggingRelay, startRelay } from '../testing/request-truth/logging-relay.ts';
import { burstLines, drawLine, mixRoot } from '../testing/request-truth/request-mix.ts';
import { isZooKeeperMissing } from '../testing/zookeeper-ensemble.ts';

const seed = process.env['TEST_SEED'] ?? '1';
const patiently = { timeout: 90_000, interval: 100 };
const credential = 'private-user:private-password';
const linesPerBatch = 10;
/** One batch in this many ends with the bursts, so that some kills hit counted requests. */
const burstPeriod = 25;
const isClientMissing = [findKazoo(), findJava(), findCClient()].some(({ ok }) => !ok);
const everything = requestFilter.parse({ withConsole: true });

const launchers = {
  kazoo: async (_folder: string) => kazooCommand('scripted_client'),
  Java: (folder: string) => compileJava('ScriptedClient', join(folder, 'java')),
  C: (folder: string) => compileCClient('scripted_client', folder),
};

class ScriptedClient {
  readonly relay: LoggingRelay;
  readonly program: ExternalProgram;
  #isStopping = false;
  readonly #finished: Promise<void>;

  constructor(name: string, relay: LoggingRelay, program: ExternalProgram) {
    this.relay = relay;
    this.program = program;
    this.#finished = this.#run(name);
    // `stop` reports the failure.
    this.#finished.catch(() => undefined);
  }

  get received() {
    return this.relay.connections.flatMap(({ received }) => received);
  }

  get session(): string | undefined {
    return this.relay.connections.findLast(({ received }) => received[0]?.result === 'ok')?.session;
  }

  async stop(): Promise<void> {
    this.#isStopping = true;
    await this.#finished;
    expect(await this.program.finish()).toMatchObject({ code: 0 });
  }

  async #run(name: string): Promise<void> {
    const random = createSeededRandom(seed).fork(name);
    for (let batch = 0; !this.#isStopping; batch += 1) {
      const lines = Array.from({ length: linesPerBatch }, () => drawLine(random));
      if (batch === 1) lines.push(`login / ${credential}`);
      if (batch % burstPeriod === 5) lines.push(...burstLines);
      this.program.writeLine([...lines, 'print / done'].join('\n'));
      await this.program.untilLine('done');
    }
  }
}

const leaderOf = (instance: StartedInstance): Promise<number> =>
  vi.waitUntil(async () => {
    const { members } = await readEnsemble(instance);
    return members.find(({ process, report }) => process.kind === 'up' && report?.role === 'leader')?.id;
  }, patiently);

/** Waits until each client has got further replies to writes, which need a leader. */
async function untilServed(clients: readonly ScriptedClient[]): Promise<void> {
  const sinceMs = Date.now();
  const served = ({ received }: ScriptedClient) =>
    received.filter(({ operation, sentMs }) => operation === 'multi' && sentMs > sinceMs).length;
  await vi.waitFor(() => expect(Math.min(...clients.map(served))).toBeGreaterThan(10), patiently);
}

async function disturb(instance: StartedInstance, clients: readonly ScriptedClient[]): Promise<void> {
  for (let kill = 0; kill < 2; kill += 1) {
    await untilServed(clients);
    const member = await leaderOf(instance);
    await sendCommand(instance, 'member.kill', { member });
    await untilServed(clients);
    await sendCommand(instance, 'member.start', { member });
    const serving = async () =>
      (await readEnsemble(instance)).members.filter(({ report }) => report?.serving);
    await vi.waitFor(async () => expect(await serving()).toHaveLength(3), patiently);
  }
  const expired = clients.map(({ session }) => session);
  for (const session of expired) {
    const fault = { kind: 'client', mode: 'expire', path: '/' };
    const target = `0x${BigInt(session ?? 0).toString(16)}`;
    await sendCommand(instance, 'fault.inject', faultRequest.parse({ fault, target }));
  }
  await vi.waitFor(
    () => expect(clients.some(({ session }) => expired.includes(session))).toBe(false),
    patiently,
  );
  await untilServed(clients);
}

async function readRecord(instance: StartedInstance): Promise<MusterRecord> {
  const rows: RequestRow[] = [];
  let gaps: readonly RequestGap[] = [];
  for (let after = 0, hasMore = true; hasMore; ) {
    const query = { ...everything, after, before: null, fromMs: null, toMs: null, count: requestRowsMax };
    const page = await sendCommand(instance, 'request.list', query);
    rows.push(...page.rows);
    ({ gaps, hasMore, next: after } = page);
  }
  return { rows, gaps };
}

function countsOf(
  items: readonly {
    readonly operation: string | null;
    readonly watch: boolean | null;
    readonly result: string | null;
    readonly count: number;
  }[],
) {
  const counts: Record<string, number> = {};
  for (const { operation, watch, result, count } of items) {
    const key = `${operation} ${watch} ${result}`;
    counts[key] = (counts[key] ?? 0) + count;
  }
  return counts;
}

for (const engine of engineNames) {
  describe.skipIf(isClientMissing || (engine === 'zookeeper' && isZooKeeperMissing))(
    `the record of requests on ${engine}, with seed ${seed}`,
    { tags: engine === 'raft' ? [] : ['exhaustive'] },
    () => {
      let home: MusterHome;
      let instance: StartedInstance;
      let record: MusterRecord;
      const clients = new Map<string, ScriptedClient>();

      beforeAll(async () => {
        home = new MusterHome({ program: join(repositoryRoot, 'dist/node/muster.js') });
        const commands = Promise.all(
          Object.entries(launchers).map(async ([name, launch]) => ({ name, ...(await launch(home.folder)) })),
        );
        instance = await home.up('--engine', engine);
        await createZnode(instance, mixRoot);
        const leader = await leaderOf(instance);
        const ports = instance.ready.members.map(({ id, clientPort }) => ({ member: id, port: clientPort }));
        const followers = ports.filter(({ member }) => member !== leader);
        for (const { name, command, args } of await commands) {
          // All begin at the leader, and then move to different members.
          followers.reverse();
          const relay = await startRelay([...ports.filter(({ member }) => member === leader), ...followers]);
          const program = startExternal({ command, args: [...args, relay.connect] });
          clients.set(name, new ScriptedClient(name, relay, program));
        }
        await disturb(instance, [...clients.values()]);
        await Promise.all([...clients.values()].map((client) => client.stop()));
        // A member reports the requests of a connection in order, and `closeSession` is the last one.
        const query = {
          ...everything,
          operation: 'closeSession',
          after: null,
          before: null,
          fromMs: null,
          toMs: null,
          count: 100,
        } as const;
        const closed = async () =>
          (await sendCommand(instance, 'request.list', query)).rows.map(({ session }) => session);
        const last = [...clients.values()].map(({ session }) => session);
        await vi.waitFor(async () => expect(await closed()).toEqual(expect.arrayContaining(last)), patiently);
        record = await readRecord(instance);
      }, 300_000);

      afterAll(async () => {
        for (const { program, relay } of clients.values()) {
          program.kill();
          relay.close();
        }
        await home.cleanUp();
      });

      it.for(Object.keys(launchers))(
        'has each packet that %s has received, once',
        async (name, { annotate }) => {
          const client = clients.get(name);
          const { problems, ...counts } = compareRecord(client?.relay.connections ?? [], record);
          await annotate(JSON.stringify({ ...counts, problems: problems.length }));
          expect(problems.slice(0, 20)).toEqual([]);
          expect(Math.min(counts.listed, counts.counted)).toBeGreaterThan(100);
          expect(Object.keys(countsOf(client?.received.map((it) => ({ ...it, count: 1 })) ?? []))).toEqual(
            expect.arrayContaining([
              'getData true ok',
              'getData false noNode',
              'multi false nodeExists',
              'notification false nodeChildrenChanged',
              'auth false ok',
              'reconnect false ok',
            ]),
          );
        },
      );

      it('has no row of an application without its connection', () => {
        const connections = [...clients.values()].flatMap(({ relay }) => relay.connections);
        const known = new Set(connections.map(({ member, address }) => `${member} ${address}`));
        const others = record.rows.filter(
          ({ client, member, address }) => client.role !== 'console' && !known.has(`${member} ${address}`),
        );
        expect(others).toEqual([]);
      });

      it('has a gap only around the kill of an embedded member', async ({ annotate }) => {
        await annotate(
          JSON.stringify(
            record.gaps.map(({ kind, fromMs, toMs }) => [kind, toMs && Math.round(toMs - fromMs)]),
          ),
        );
        const exit = { kind: 'memberExited', toMs: expect.any(Number) };
        expect(record.gaps).toMatchObject(engine === 'zookeeper' ? [] : [exit, exit]);
      });

      it.for([{ path: null }, { path: mixRoot }])(
        'counts the same in its groups and its rows, with path $path',
        async ({ path }) => {
          const query = { ...everything, withConsole: false, path, count: requestRowsMax };
          const { groups } = await sendCommand(instance, 'request.groups', {
            ...query,
            by: ['client', 'path', 'operation', 'result'],
          });
          const rows = record.rows.filter(
            (row) => row.client.role !== 'console' && (path === null || row.path?.startsWith(path)),
          );
          expect(countsOf(groups)).toEqual(countsOf(rows));
        },
      );

      it('has no credential and no value', async () => {
        const outputs = [
          record,
          await home.json('requests', '--group'),
          await sendCommand(instance, 'client.list', { client: null, count: 100 }),
        ];
        expect(JSON.stringify(outputs)).not.toMatch(/private-|cHJpdmF0ZS/);
      });
    },
  );
}
