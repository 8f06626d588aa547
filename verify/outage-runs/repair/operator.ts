/** An operator without knowledge of its own: it runs the printed commands, and does what a step says after a failure. */
import { appendFileSync, existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { outageDiagnosis } from '#api/outage/outage-diagnosis.ts';
import type { PlanChoice, PlanStep } from '#api/outage/repair-plan.ts';
import { hostFolder, hostName, shell } from '../sandbox.ts';
import { type Hosts, type Outcome, runLocally, runOn, workFolder } from './hosts.ts';

export type FirstEvidence = 'logs' | 'files' | 'archives' | 'archivesWithData';

export interface Ending {
  /** `done`: the last diagnosis exited with 0 and asked for nothing. `blocked`: a plan gave a reason to stop. */
  readonly kind: 'done' | 'blocked' | 'stuck';
  readonly reason: string;
}

/** What the operator decides, does by hand or gets wrong in one case. */
export interface Behaviour {
  /** Further options of the first diagnosis. */
  readonly options?: string;
  /** Accepts a loss or a blank majority with `--confirm`. The writes that are read back stay the same. */
  readonly confirms?: boolean;
  /** Of several ways to continue. By default, the first. */
  readonly chooses?: PlanChoice['kind'];
  /** Answers the first plan that is blocked for another reason, and returns the command of the next diagnosis. */
  readonly whenBlocked?: (hosts: Hosts, command: string) => string | Promise<string>;
  /** Carries out a step that has no command, on each server that it concerns, if its text matches. */
  readonly byHand?: readonly [RegExp, (hosts: Hosts, id: number, match: RegExpExecArray) => void];
  readonly runsTwice?: boolean;
  /** Happens at the first step with this action, and returns the command that runs instead. */
  readonly incident?: readonly [
    PlanStep['action'],
    (hosts: Hosts, command: string) => string | Promise<string>,
  ];
}

const diagnosesMax = 12;
const printed = outageDiagnosis.omit({ log: true, hosts: true });

/** A file that a case has saved earlier is kept. */
export function saveEvidence(name: string, text: string): void {
  const path = join(workFolder, 'first', name);
  mkdirSync(dirname(path), { recursive: true });
  if (!existsSync(path)) writeFileSync(path, text);
}

/** The archive is evidence even if the script reports a problem. */
export async function collectFirst(id: number, options: string, variables = ''): Promise<void> {
  const name = hostName(id);
  await runLocally(
    `mkdir -p first; muster collect ${options} | ssh ${name} ${variables} sh > first/${name}.tar.gz`,
  );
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
        `cp -rL conf/zoo.cfg data txlog ${workFolder}/first/${name}; rm -f ${workFolder}/first/${name}/data/*.hprof`,
        hostFolder(id),
      );
      saveEvidence(`${name}/srvr.txt`, await hosts.zk.srvr(id));
    } else await collectFirst(id, kind === 'archives' ? '' : '--with-data');
  }
}

export class Operator {
  /** What it did without a command, because a step or a plan asked for it. */
  readonly byHand: string[] = [];
  /** The plans that started a server or changed its data. */
  repairs = 0;
  hadIncident = false;
  readonly #hosts: Hosts;
  readonly #behaviour: Behaviour;
  #wasBlocked = false;

  constructor(hosts: Hosts, behaviour: Behaviour) {
    this.#hosts = hosts;
    this.#behaviour = behaviour;
  }

  async repair(): Promise<Ending> {
    let command = `muster diagnose first ${this.#behaviour.options ?? ''}`.trim();
    if (this.#hosts.backedUp.size > 0) command += ' --verify backups/*.gz';
    for (let round = 0; round < diagnosesMax; round += 1) {
      const { isSuccess, stdout, stderr } = await runLocally(`${command} --json`);
      const diagnosis = printed.safeParse(JSON.parse(stdout || 'null'));
      if (!diagnosis.success) return { kind: 'stuck', reason: `${command}: ${stdout}${stderr}` };
      const { plan, missing, summary, causes } = diagnosis.data;
      const active = causes
        .filter(({ state }) => state === 'active')
        .map(({ cause, member }) => `${cause} on ${member}`);
      this.#record([`\n## ${command}`, summary, active.join(', '), ...(plan?.summary ?? [])].join('\n'));
      if (plan?.kind === 'repair') this.repairs += 1;
      const steps = plan?.steps ?? missing;
      const isBlocked = plan?.kind === 'blocked';
      if (steps.length === 0 && !isBlocked)
        return { kind: isSuccess ? 'done' : 'stuck', reason: String(summary) };
      const choice = plan?.choices?.find(({ kind }) => kind === this.#behaviour.chooses);
      const next = await (isBlocked
        ? this.#decide(command, choice?.id ?? plan.confirm, plan.summary.join(' '))
        : this.#follow(steps, plan?.isOptional === true));
      if (typeof next !== 'string') return next;
      command = next;
    }
    return { kind: 'stuck', reason: `There is still a plan after ${diagnosesMax} diagnoses.` };
  }

  /** Returns the command of the next diagnosis. */
  async #decide(command: string, confirm: string | null, reason: string): Promise<string | Ending> {
    const { confirms, whenBlocked } = this.#behaviour;
    if (confirm !== null) {
      if (!confirms) return { kind: 'stuck', reason: `The case expects no confirmation. ${reason}` };
      this.byHand.push('confirmed');
      return `${command} --confirm ${confirm}`;
    }
    if (whenBlocked === undefined || this.#wasBlocked) return { kind: 'blocked', reason };
    this.#wasBlocked = true;
    return whenBlocked(this.#hosts, command);
  }

  /** Returns the command of the next diagnosis. */
  async #follow(steps: readonly PlanStep[], isOptional: boolean): Promise<string | Ending> {
    const repeated = new Set<PlanStep>();
    for (let step = steps[0]; step !== undefined; ) {
      const { action, command, nextOnFailure, text } = step;
      if ((action === 'diagnose' || action === 'verify') && command !== null) return command;
      if (command === null && !this.#followText(step) && action !== 'advice')
        return { kind: 'stuck', reason: `No command: ${text}` };
      const isDone =
        command === null || (await this.#run(step, await this.#afterIncident(step, command))).isSuccess;
      if (isDone && !(await this.#canRepeat(step)))
        return { kind: 'stuck', reason: `Failed when it was repeated: ${text}` };
      const next: PlanStep | undefined = steps[isDone ? steps.indexOf(step) + 1 : (nextOnFailure ?? 0) - 1];
      if (!isDone && (next === undefined || repeated.has(step)))
        return { kind: 'stuck', reason: `Failed: ${text}` };
      if (next === step) await this.#actByHand(step);
      if (next === step) repeated.add(step);
      step = next;
    }
    if (isOptional) return { kind: 'done', reason: 'The fix needs no comparison of the data.' };
    return { kind: 'stuck', reason: 'The plan does not end with a diagnosis.' };
  }

  #followText({ text, member }: PlanStep): boolean {
    const [pattern, act] = this.#behaviour.byHand ?? [];
    const match = pattern?.exec(String(text));
    this.#record(`${match ? 'by hand' : 'ignored'} ${member ?? ''}: ${text}`);
    if (!match) return false;
    for (const id of member === null ? this.#hosts.zk.ids : [member]) act?.(this.#hosts, id, match);
    this.byHand.push('followed advice');
    return true;
  }

  async #afterIncident({ action }: PlanStep, command: string): Promise<string> {
    const { incident } = this.#behaviour;
    if (this.hadIncident || incident?.[0] !== action) return command;
    this.hadIncident = true;
    return incident[1](this.#hosts, command);
  }

  async #canRepeat(step: PlanStep): Promise<boolean> {
    return (
      !this.#behaviour.runsTwice || step.command === null || (await this.#run(step, step.command)).isSuccess
    );
  }

  async #run({ action, runOn: place, member, user }: PlanStep, printedCommand: string): Promise<Outcome> {
    // A log need not name its host, but the operator knows where it came from.
    const command = printedCommand.replace('ssh HOST ', `ssh ${hostName(member ?? 1)} `);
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
