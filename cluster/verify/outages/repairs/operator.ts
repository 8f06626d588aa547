/** An operator without knowledge of its own: it runs the printed commands, and does what a step says after a failure. */
import { appendFileSync, existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { outageDiagnosis } from '../../../api/outage-diagnosis.ts';
import type { PlanStep } from '../../../api/repair-plan.ts';
import { hostFolder, hostName, shell } from '../sandbox.ts';
import { type Hosts, type Outcome, runLocally, runOn, workFolder } from './hosts.ts';

export type FirstEvidence = 'logs' | 'files' | 'archives' | 'archivesWithData';

export interface Ending {
  /** `done`: the last diagnosis exited with 0 and asked for nothing. `blocked`: a plan gave a reason to stop. */
  readonly kind: 'done' | 'blocked' | 'stuck';
  readonly reason: string;
}

const diagnosesMax = 8;
const printed = outageDiagnosis.omit({ log: true, hosts: true });

/** A file that a case has saved earlier is kept. */
export function saveEvidence(name: string, text: string): void {
  const path = join(workFolder, 'first', name);
  mkdirSync(dirname(path), { recursive: true });
  if (!existsSync(path)) writeFileSync(path, text);
}

export async function gatherEvidence(
  hosts: Hosts,
  kind: FirstEvidence,
  ids: readonly number[],
): Promise<void> {
  mkdirSync(join(workFolder, 'first'), { recursive: true });
  for (const id of ids) {
    const name = hostName(id);
    // A collector has the log of a host that is switched off.
    if (kind === 'logs' || kind === 'files' || hosts.isOff(id))
      saveEvidence(`${name}/zookeeper.log`, hosts.log(id));
    if (kind === 'logs' || hosts.isOff(id)) continue;
    if (kind === 'files') {
      shell(
        `cp -r conf/zoo.cfg data txlog ${workFolder}/first/${name}; rm -f ${workFolder}/first/${name}/data/*.hprof`,
        hostFolder(id),
      );
      saveEvidence(`${name}/srvr.txt`, await hosts.zk.srvr(id));
    } else
      await runLocally(
        `muster collect ${kind === 'archives' ? '' : '--with-data'} | ssh ${name} sh > first/${name}.tar.gz`,
      );
  }
}

export class Operator {
  /** What it did without a command, because a step's `otherwise` said so. */
  readonly byHand: string[] = [];
  /** The plans that started a server or changed its data. */
  repairs = 0;
  readonly #hosts: Hosts;

  constructor(hosts: Hosts) {
    this.#hosts = hosts;
  }

  async repair(): Promise<Ending> {
    let command = 'muster diagnose first';
    for (let round = 0; round < diagnosesMax; round += 1) {
      const { isSuccess, stdout, stderr } = await runLocally(`${command} --json`);
      const diagnosis = printed.safeParse(JSON.parse(stdout || 'null'));
      if (!diagnosis.success) return { kind: 'stuck', reason: `${command}: ${stdout}${stderr}` };
      const { plan, missing, summary, causes } = diagnosis.data;
      const active = causes
        .filter(({ state }) => state === 'active')
        .map(({ cause, member }) => `${cause} on ${member}`);
      this.#record([`\n## ${command}`, summary, active.join(', '), ...(plan?.summary ?? [])].join('\n'));
      if (plan?.kind === 'blocked') return { kind: 'blocked', reason: plan.summary.join(' ') };
      if (plan?.kind === 'repair') this.repairs += 1;
      const steps = plan?.steps ?? missing;
      if (steps.length === 0) return { kind: isSuccess ? 'done' : 'stuck', reason: String(summary) };
      const next = await this.#follow(steps);
      if (typeof next !== 'string') return next;
      command = next;
    }
    return { kind: 'stuck', reason: `There is still a plan after ${diagnosesMax} diagnoses.` };
  }

  /** Returns the command of the next diagnosis. */
  async #follow(steps: readonly PlanStep[]): Promise<string | Ending> {
    const repeated = new Set<PlanStep>();
    for (let step = steps[0]; step !== undefined; ) {
      const { action, command, nextOnFailure, text } = step;
      if ((action === 'diagnose' || action === 'verify') && command !== null) return command;
      if (command === null && action !== 'advice') return { kind: 'stuck', reason: `No command: ${text}` };
      const isDone = command === null || (await this.#run(step, command)).isSuccess;
      const next: PlanStep | undefined = steps[isDone ? steps.indexOf(step) + 1 : (nextOnFailure ?? 0) - 1];
      if (!isDone && (next === undefined || repeated.has(step)))
        return { kind: 'stuck', reason: `Failed: ${text}` };
      if (next === step) await this.#actByHand(step);
      if (next === step) repeated.add(step);
      step = next;
    }
    return { kind: 'stuck', reason: 'The plan does not end with a diagnosis.' };
  }

  async #run({ action, runOn: place, member, user }: PlanStep, command: string): Promise<Outcome> {
    const outcome = await (place === 'local' ? runLocally(command) : runOn(member ?? 1, command, user));
    this.#record(
      `${action} ${member ?? ''} $ ${command}${outcome.isSuccess ? '' : `\nFAILED ${outcome.stdout}${outcome.stderr}`}`,
    );
    return outcome;
  }

  /** No command can enlarge a volume, or end a process whose start script has lost track of it. */
  async #actByHand({ action, member }: PlanStep): Promise<void> {
    const id = member ?? 1;
    if (action === 'checkSpace') shell(`mount -o remount,size=512m ${hostFolder(id)}/data`);
    else if (action === 'stop') await this.#hosts.kill(id);
    else return;
    this.byHand.push(action === 'stop' ? 'ended a process' : 'enlarged a volume');
  }

  #record(text: string): void {
    appendFileSync(join(workFolder, 'transcript.txt'), `${text}\n`);
  }
}
