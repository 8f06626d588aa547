/** An operator who lets `muster recover` do the repair through a real sshd, and does only what that command asks for. */

import { spawn } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { appendFileSync, existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { repairPlan } from '#api/outage/repair-plan.ts';
import { incidentMessages } from '#i18n/messages/incident.en.ts';
import { address, hostFolder, hostName, onHost, shell, systemPath, userId } from '../sandbox.ts';
import { type Hosts, type Outcome, runLocally, workFolder } from './hosts.ts';
import type { Behaviour, Ending } from './operator.ts';

const runsMax = 20;
const strangerHost = 5;
const stepEntry = /"event":"step","phase":"(\w+)".*/g;
const sshFolder = '/srv/ssh';
const incidents = join(workFolder, 'home/incidents');
export const printedEnding = z.object({
  outcome: z.string(),
  messages: z.array(z.string()),
  summary: z.array(z.string()),
  phases: z.array(z.unknown()),
  confirm: z.string().nullable(),
  choices: repairPlan.shape.choices,
});

/** Each connection starts an sshd as the user of its host, who may edit the configuration. `SSH_LOG` names a debug log. */
function installSsh(ids: readonly number[]): void {
  if (existsSync(sshFolder)) return;
  shell(`mkdir -p ${sshFolder}/bin; ssh-keygen -q -t ed25519 -N '' -f ${sshFolder}/key`);
  const entries = ids.map((id) => {
    const folder = hostFolder(id);
    shell(
      `sed -i s,/bin/false,/bin/sh, ${folder}/passwd; chown -R ${userId(id)} ${folder}/conf; install -m 600 -o ${userId(id)} ${sshFolder}/key ${folder}/key`,
    );
    const sshd = `/usr/sbin/sshd -i -f /dev/null -h ${folder}/key -o StrictModes=no -o AuthorizedKeysFile=${sshFolder}/key.pub`;
    return `Host ${hostName(id)}\nProxyCommand sh -c '[ ! -e ${folder}/off ] && exec ${onHost} %h ${userId(id)} ${sshd}'\n`;
  });
  const common = `Host *\nUser zookeeper\nIdentityFile ${sshFolder}/key\nKexAlgorithms curve25519-sha256\nUserKnownHostsFile ${sshFolder}/known\n`;
  writeFileSync(`${sshFolder}/config`, [...entries, common].join(''));
  writeFileSync(`${sshFolder}/known`, `* ${readFileSync(`${sshFolder}/key.pub`, 'utf8')}`);
  writeFileSync(
    `${sshFolder}/bin/ssh`,
    `#!/bin/sh\nexec /usr/bin/ssh -F ${sshFolder}/config \${SSH_LOG:+-v -E "$SSH_LOG"} "$@"\n`,
    {
      mode: 0o755,
    },
  );
}

export const sourcesOf = (ids: readonly number[]): string =>
  ids.map((id) => `ssh://${hostName(id)}`).join(' ');

/** Runs a command that reaches the hosts through sshd, and adds its output to the transcript. */
export async function runWithSsh({ zk }: Hosts, command: string): Promise<Outcome> {
  installSsh([...new Set([...zk.ids, strangerHost])]);
  const outcome = await runLocally(
    `export PATH=${sshFolder}/bin:$PATH MUSTER_HOME=${join(incidents, '..')}; ${command}`,
  );
  appendFileSync(join(workFolder, 'transcript.txt'), `\n## ${command}\n${outcome.stderr}${outcome.stdout}`);
  return outcome;
}

/** The operator names an unrelated standalone server, and then its backup. Muster must name each, and change nothing. */
export async function nameForeignInputs(hosts: Hosts): Promise<void> {
  const { zk } = hosts;
  const settings = {
    dataDir: '/var/lib/zookeeper',
    clientPort: 2181,
    clientPortAddress: address(strangerHost),
  };
  zk.configure([strangerHost], { ...settings, preAllocSize: 64, 'admin.enableServer': 'false' });
  zk.start(strangerHost);
  await zk.untilServing([strangerHost]);
  // The final check reports this znode if it reaches the ensemble.
  const { isSuccess } = await runWithSsh(
    hosts,
    `muster create /wrong other --connection zk-5:2181 --allow-writes zk-5:2181 && muster backup take ssh://zk-5 --folder other`,
  );
  if (!isSuccess) throw new Error('The unrelated server has no backup');
  for (const input of ['ssh://zk-5', '--verify other/*.gz']) {
    const outcome = await runWithSsh(hosts, `muster recover --yes ${sourcesOf(zk.ids)} ${input}`);
    if (
      outcome.isSuccess ||
      !outcome.stdout.includes('does not belong') ||
      journal().includes('"event":"step"')
    )
      throw new Error(`Muster did not refuse ${input}`);
  }
}

/** From now on, the repair must bring back every write so far, whatever happens to the disks. */
export async function takeBackup(hosts: Hosts): Promise<void> {
  const taken = await runWithSsh(hosts, `muster backup take ${sourcesOf(hosts.zk.ids)} --folder backups`);
  if (!taken.isSuccess) throw new Error(`The backup failed: ${taken.stderr}`);
  for (const value of [...hosts.acknowledged.values()].flat()) hosts.backedUp.add(value);
}

function journal(): string {
  const files = (existsSync(incidents) ? readdirSync(incidents) : []).map((name) =>
    join(incidents, name, 'journal.jsonl'),
  );
  return files
    .filter(existsSync)
    .map((file) => readFileSync(file, 'utf8'))
    .join('');
}

export class CommandOperator {
  readonly byHand: string[] = [];
  /** The mistakes of a case are those of a person who runs the steps. */
  readonly hadIncident = true;
  readonly #hosts: Hosts;
  readonly #behaviour: Behaviour;
  /** The phases in which the command has been killed. Null if it is left to run. */
  readonly #killed: Set<string> | null;

  constructor(hosts: Hosts, behaviour: Behaviour, kills: boolean) {
    [this.#hosts, this.#behaviour, this.#killed] = [hosts, behaviour, kills ? new Set() : null];
    installSsh(hosts.zk.ids);
  }

  get repairs(): number {
    return journal().split('"phase":"start","isApproved"').length - 1;
  }

  async repair(): Promise<Ending> {
    const ending = await this.#runUntilDone();
    for (const [, phase = ''] of journal().matchAll(stepEntry))
      if (this.#killed?.has(phase) === false) this.byHand.push(`NOT killed in ${phase}`);
    return ending;
  }

  async #runUntilDone(): Promise<Ending> {
    const { options = '', confirms, whenBlocked } = this.#behaviour;
    const { ids } = this.#hosts.zk;
    const off = ids.filter(this.#hosts.isOff);
    const command = `muster recover ${sourcesOf(ids)} --yes --json ${options}${whenBlocked && off.length > 0 ? ` --without ${off}` : ''}`;
    const confirmed: string[] = [];
    for (let run = 0; run < runsMax; run += 1) {
      const { code, stdout } = await this.#run(
        confirmed.length === 0 ? command : `${command} --confirm ${confirmed}`,
      );
      if (code === null) continue;
      const result = printedEnding.safeParse(JSON.parse(stdout || 'null'));
      if (!result.success) return { kind: 'stuck', reason: `Exit code ${code}: ${stdout}` };
      const { outcome, messages, summary, confirm, choices } = result.data;
      const reason = [...(outcome === 'blocked' ? summary : []), ...messages].join(' ');
      if (outcome === 'verified') return { kind: code === 0 ? 'done' : 'stuck', reason };
      const unloaded = /Stop ((?:zk-\d,? )+)now, because/.exec(reason)?.[1]?.match(/\d/g);
      if (unloaded) {
        await this.#hosts.kill(...unloaded.map(Number));
        this.byHand.push('stopped the servers');
      } else if (confirm !== null && confirms) {
        confirmed.push(choices?.find(({ kind }) => kind === this.#behaviour.chooses)?.id ?? confirm);
        this.byHand.push('confirmed');
      } else if (outcome !== 'waiting' || !this.#follow(reason))
        return { kind: ['blocked', 'waiting'].includes(outcome) ? 'blocked' : 'stuck', reason };
    }
    return { kind: 'stuck', reason: `The data is not verified after ${runsMax} runs.` };
  }

  #follow(request: string): boolean {
    const full = /Enlarge the data volume of .*?zk-(\d)/.exec(request)?.[1];
    const [pattern, act] = this.#behaviour.byHand ?? [];
    const match = pattern?.exec(request);
    if (full !== undefined) shell(`mount -o remount,size=512m ${hostFolder(Number(full))}/data`);
    else if (match) for (const id of this.#hosts.zk.ids) act?.(this.#hosts, id, match);
    else return false;
    this.byHand.push(full === undefined ? 'followed advice' : 'enlarged a volume');
    return true;
  }

  /** The code is null if the command was killed. */
  async #run(command: string): Promise<{ readonly code: number | null; readonly stdout: string }> {
    const record = (text: string) => appendFileSync(join(workFolder, 'transcript.txt'), text);
    record(`\n## ${command}\n`);
    const env = {
      PATH: `${sshFolder}/bin:/srv/bin:${systemPath}`,
      HOME: workFolder,
      MUSTER_HOME: join(incidents, '..'),
      TMPDIR: '/srv',
    };
    const child = spawn('sh', ['-c', `exec ${command}`], {
      cwd: workFolder,
      env,
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    let stdout = '';
    child.stderr.on('data', record);
    child.stdout.on('data', (chunk) => {
      stdout += chunk;
    });
    const offset = journal().length;
    const timer = setInterval(() => {
      const [step = '', phase] = [...journal().slice(offset).matchAll(stepEntry)].at(-1) ?? [];
      if (phase === undefined || this.#killed?.has(phase) !== false || child.killed) return;
      // The moment is random, but no later than the check that ends the phase.
      if (!step.includes(String(incidentMessages.observe)) && randomInt(20) > 0) return;
      this.#killed.add(phase);
      this.byHand.push(`killed in ${phase}`);
      child.kill('SIGKILL');
    }, 25);
    const [code] = await once(child, 'close');
    clearInterval(timer);
    record(stdout);
    return { code, stdout };
  }
}
