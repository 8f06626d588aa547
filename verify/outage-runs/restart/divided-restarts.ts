/** Divides a rolling restart of real servers at random into several commands. Clients with a certificate are the oracle. */
import { deepEqual, equal, notEqual } from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { z } from 'zod';
import { createSeededRandom, type SeededRandom } from '#base/seeded-random.ts';
import { createZkClient } from '#client/client.ts';
import { sendFourLetterWord } from '#client/four-letter-word.ts';
import type { ClientTls } from '#client/socket.ts';
import { conf } from '../ensemble.ts';
import { isAtLeast } from '../releases.ts';
import { runWithSsh, sourcesOf } from '../repair/command-operator.ts';
import type { Hosts } from '../repair/hosts.ts';
import { address, clientHost, hostFolder, hostName, shell } from '../sandbox.ts';
import { issueCertificate } from '../steps.ts';

const securePort = 2281;
const ending = z.object({
  outcome: z.string(),
  messages: z.array(z.string()),
  confirm: z.string().nullable(),
});

interface Part {
  readonly ids: readonly number[];
  readonly way: 'only' | 'pending' | 'interrupted' | 'byHand';
  readonly hasNewHome: boolean;
}

/** The clients have another authority than the servers. A harmful trust store lacks it, and a harmless one has it. */
function install(hosts: Hosts): ClientTls {
  const { zk } = hosts;
  for (const id of zk.ids) issueCertificate(id);
  issueCertificate(clientHost, { authority: 'other-ca' });
  for (const folder of zk.ids.map((id) => `${hostFolder(id)}/conf`))
    shell(
      `cat ca.pem other-ca.pem > ${folder}/truststore.pem; cat other-ca.pem ca.pem > ${folder}/harmless.pem; cat ca.pem > ${folder}/harmful.pem`,
      '/srv',
    );
  // Debian's jar names only some of the libraries that Netty needs.
  const netty = ['codec', 'resolver', 'transport-native-unix-common'].map(
    (it) => `/usr/share/java/netty-${it}.jar`,
  );
  for (const id of zk.release.jars === null ? zk.ids : [])
    zk.writeConf(id, 'java.env', `CLASSPATH=$CLASSPATH:${netty.join(':')}\n`);
  zk.configure(zk.ids, {
    serverCnxnFactory: 'org.apache.zookeeper.server.NettyServerCnxnFactory',
    secureClientPort: securePort,
    'ssl.keyStore.location': `${conf}/keystore.pem`,
    'ssl.trustStore.location': `${conf}/truststore.pem`,
  });
  for (const id of zk.ids) zk.configure([id], { secureClientPortAddress: address(id) });
  const [ca = '', certificate = '', key = ''] = ['ca', 'cert', 'key'].map((it) =>
    readFileSync(`/srv/${it}.pem`, 'utf8'),
  );
  return { ca, own: { certificate, key }, verifiesHost: true };
}

/** No part names the leader, which the undivided restart protects. */
function drawParts(random: SeededRandom, followers: readonly number[]): readonly Part[] {
  return Array.from({ length: random.between({ min: 1, max: 2 }) }, () => ({
    ids: random.chance(0.25) ? followers : [random.pick(followers)],
    way: random.pick(['only', 'only', 'pending', 'interrupted', 'byHand'] as const),
    hasNewHome: random.chance(0.4),
  }));
}

class Trial {
  /** The confirmations, and the endings at the last server. */
  decisions = 0;
  readonly #hosts: Hosts;
  readonly #tls: ClientTls;
  readonly #edited = new Set<number>();
  readonly #store: string;
  readonly #isInPlace: boolean;
  #home: string;

  constructor(hosts: Hosts, tls: ClientTls, change: { store: string; isInPlace: boolean; home: string }) {
    [this.#hosts, this.#tls] = [hosts, tls];
    [this.#store, this.#isInPlace, this.#home] = [change.store, change.isInPlace, change.home];
  }

  /** The servers that answer a client with the certificate. */
  async usable(): Promise<readonly number[]> {
    const { ids } = this.#hosts.zk;
    const request = { word: 'srvr', deadlineMs: 15_000, tls: this.#tls };
    const answers = await Promise.all(
      ids.map((id) => sendFourLetterWord({ host: address(id), port: securePort }, request)),
    );
    return ids.filter((_, index) => answers[index]?.ok && answers[index].value.text.includes('Mode: '));
  }

  edit(ids: readonly number[]): void {
    for (const id of ids.filter((it) => !this.#edited.has(it))) {
      if (this.#isInPlace) shell(`cat ${this.#store} > truststore.pem`, `${hostFolder(id)}/conf`);
      else this.#hosts.zk.configure([id], { 'ssl.trustStore.location': `${conf}/${this.#store}` });
      this.#edited.add(id);
    }
  }

  muster(words: string, wrap = (command: string) => command) {
    const command = `env MUSTER_HOME=${this.#home} muster ${words} --json ${sourcesOf(this.#hosts.zk.ids)}`;
    return runWithSsh(this.#hosts, wrap(command));
  }

  /** The operator confirms every question, but never passes `--accept-losses`. */
  async restart(options: string, wrap?: (command: string) => string) {
    const run = async (more: string) => {
      const { stdout, stderr } = await this.muster(`restart --yes ${options} ${more}`, wrap);
      if (!stdout.includes('"outcome"')) throw new Error(stdout + stderr);
      return ending.parse(JSON.parse(stdout));
    };
    const first = await run('');
    const last = first.confirm === null ? first : await run(`--confirm ${first.confirm}`);
    this.decisions += Number(first.confirm !== null) + Number(last.outcome === 'blocked');
    return last;
  }

  async runPart({ ids, way, hasNewHome }: Part) {
    const hosts = this.#hosts;
    if (hasNewHome) this.#home += '+';
    this.edit(way === 'interrupted' ? hosts.zk.ids : ids);
    if (way === 'only') return this.restart(`--only ${ids}`);
    if (way === 'pending') return this.restart('--pending');
    // Ctrl-C comes while the first server is down.
    const interrupt = (command: string) =>
      `${command} & while kill -0 $! 2>/dev/null && [ $(pgrep -c -f QuorumPeerMai[n]) -ge 3 ]; do sleep 0.1; done; kill -INT $! 2>/dev/null; wait`;
    if (way === 'interrupted') return this.restart('--new', interrupt);
    // Muster takes a file that is at most a second newer than the JVM to have been read by it.
    await sleep(1_500);
    for (const id of ids) {
      await hosts.kill(id);
      await hosts.form(id);
    }
    return null;
  }
}

/** Throws if the clients lose the last server, if an ending omits a server, or if a harmless change fails. */
async function runDividedRestart(hosts: Hosts, seed: number): Promise<void> {
  const [{ zk }, random] = [hosts, createSeededRandom(`divided ${seed}`)];
  await hosts.kill(...zk.ids);
  const tls = install(hosts);
  await hosts.form(...zk.ids);
  const { leader } = zk;
  const [isHarmful, isInPlace] = [seed % 4 !== 0, random.chance(0.3)];
  const store = isHarmful ? 'harmful.pem' : 'harmless.pem';
  const trial = new Trial(hosts, tls, { store, isInPlace, home: `/srv/work/home-${seed}` });
  deepEqual(await trial.usable(), zk.ids);
  const servers = zk.ids.map((id) => `${address(id)}:${securePort}`).join();
  const clients = Array.from({ length: random.between({ min: 1, max: 3 }) }, () =>
    createZkClient({ servers, tls, sessionTimeoutMs: 10_000, onExpiry: 'renew' }),
  );
  const areServed = async () =>
    (await Promise.all(clients.map((it) => it.exists('/')))).every(({ ok }) => ok);
  equal(await areServed(), true);
  if (random.chance(0.3)) await trial.muster('doctor');
  await sleep(1_000);
  if (random.chance(0.7)) trial.edit(zk.ids);
  const parts = drawParts(
    random,
    zk.ids.filter((id) => id !== leader),
  );
  const last: Part = {
    ids: zk.ids,
    way: random.pick(['only', 'pending'] as const),
    hasNewHome: random.chance(0.4),
  };
  const endings: (z.infer<typeof ending> | null)[] = [];
  for (const part of [...parts, last]) endings.push(await trial.runPart(part));
  // This comes last, because the log entry of a rejected probe would give Muster evidence that no client has produced.
  const usable = await trial.usable();
  const steps = [...parts, last].map(
    (it, index) =>
      `${it.hasNewHome ? 'new home, ' : ''}${it.way} ${it.ids}: ${endings[index]?.outcome ?? 'done'}`,
  );
  console.log(
    `${seed} ${store}${isInPlace ? ' in place' : ''}; ${steps.join('; ')}. Leader ${leader}, usable ${usable}, ${trial.decisions} decisions.`,
  );
  equal(await areServed(), true, 'the clients are served');
  await Promise.all(clients.map((it) => it.close()));
  if (!isHarmful) return deepEqual([usable, endings.filter((it) => it?.outcome === 'failed')], [zk.ids, []]);
  equal(usable.includes(leader), true, 'the leader still serves the clients');
  const { outcome, messages = [] } = endings.at(-1) ?? {};
  notEqual(outcome, 'verified');
  const undo = messages.find((it) => it.startsWith('To go back'));
  if (undo) deepEqual(undo.match(/zk-\d/g), zk.ids.filter((id) => !usable.includes(id)).map(hostName));
}

export async function runDividedRestarts(
  hosts: Hosts,
  { seed, count }: { readonly seed: number; readonly count: number },
): Promise<void> {
  if (!isAtLeast(hosts.zk.release, '3.5.5')) throw new Error('A TLS port needs ZooKeeper 3.5.5 or later.');
  for (let trial = seed; trial < seed + count; trial += 1) await runDividedRestart(hosts, trial);
}
