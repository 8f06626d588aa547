/** Runs the operations of one plan on hosts: first the checks of each, then its change. */

import { existsSync, readdirSync, rmSync } from 'node:fs';
import { join, parse } from 'node:path';
import { assert } from '#base/assert.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { concatText, type DisplayText, joinText } from '#i18n/message.ts';
import { incidentMessages as messages } from '#i18n/messages/incident.en.ts';
import { planMessages } from '#i18n/messages/plan.en.ts';
import { runnerMessages } from '#i18n/messages/runner.en.ts';
import { controlOf, type ScriptRequest } from '../hosts/control.ts';
import type { CommandResult, Host } from '../hosts/host.ts';
import { problemOf } from '../hosts/program-runner.ts';
import { type Action, recoveredFolder } from '../repair-plan/actions.ts';
import { type Check, checkName, type PeerCondition } from '../repair-plan/checks.ts';
import { memberName } from '../repair-plan/names.ts';
import type { Operation, OperationOf } from '../repair-plan/operations.ts';
import { stepText } from '../repair-plan/phase-text.ts';
import type { AdviceStep, Fault, Member } from '../repair-plan/situation.ts';
import { checkCommands, commandsAt } from '../repair-plan/steps/check-commands.ts';
import { shellScript } from '../repair-plan/steps/shell-script.ts';
import { supervisorFor } from '../repair-plan/steps/supervisors.ts';
import type { RunnerEnvironment } from './environment.ts';
import { withMemberClient } from './member-client.ts';
import { type Attempt, commandProblem, errorProblem, failed, type Problem, refused } from './problem.ts';
import { markUnfinished } from './repair-marker.ts';
import { inspectStart, reportTexts, type Start } from './server-log.ts';
import { ServerProbe } from './server-probe.ts';
import { ServiceWatch } from './service-watch.ts';
import { showSnapshotProgress } from './snapshot-progress.ts';

type OnServer = Operation & { readonly target: Member };

/** Advice that changes a setting of a server which cannot start, and has no placeholder. */
export const isAutomatic = (
  { command, user }: AdviceStep,
  { affects }: Fault,
  host: Host | undefined,
): boolean =>
  affects === 'server' &&
  host?.container === null &&
  user !== undefined &&
  command !== null &&
  !/\b(?:USER|DATA_(?:LOG_)?DIR)\b/.test(command);

export const hostOf = (member: Member | undefined, hosts: readonly Host[]): Host | undefined =>
  hosts.find(({ name }) => name === member?.site.name);

export function namedHost(member: Member, hosts: readonly Host[]): Host {
  const host = hostOf(member, hosts);
  assert(host !== undefined, 'the user has named every server of the plan');
  return host;
}

/** Asks each server for its state. One without a host keeps the state that it has. */
export const refreshMembers = (
  environment: RunnerEnvironment,
  members: readonly Member[],
): Promise<readonly Member[]> =>
  Promise.all(
    members.map((member) => {
      const host = hostOf(member, environment.hosts);
      return host === undefined || member.state === 'unknown'
        ? member
        : new ServerProbe(environment, host, member).refresh();
    }),
  );

export const actionText = ({ kind, member }: Action): DisplayText =>
  stepText(kind, member ? memberName(member) : '');

const missingResult = (action: Action) => runnerMessages.resultMissing({ step: actionText(action) });
const checkFailed = (check: Check) => refused(runnerMessages.checkFailed({ check: checkName(check) }));
const onServer = (member: Member, text: DisplayText) =>
  concatText`${planMessages.onServer({ server: memberName(member) })}: ${text}`;
const shellChecks = ({ checks, target }: OnServer) =>
  checks.flatMap((check) => checkCommands(check, target, (action) => String(missingResult(action))));

export class StepRunner {
  readonly #environment: RunnerEnvironment;
  readonly #operations: readonly Operation[];
  readonly #succeeded = new Set<Operation>();
  /** The checksum of each server's files when they were copied. */
  readonly #copied = new Map<Member, string>();
  readonly #starts = new Map<Member, Start>();
  #lastOutput = '';

  constructor(environment: RunnerEnvironment, operations: readonly Operation[]) {
    this.#environment = environment;
    this.#operations = operations;
  }

  async run(operation: Operation): Attempt {
    const { kind, target, checks } = operation;
    assert(
      kind !== 'files' || checks.some((it) => it.kind === 'processStopped'),
      'files change only while their server is stopped',
    );
    assert(target === undefined || this.#host(target).refusal === null, 'the deployment can be repaired');
    const problem =
      (await this.#inTurn(checks, (check) => this.#check(check, target))) ??
      (await this.#inTurn([operation], (it) => this.#mark(it).then(() => this.#change(it))));
    if (problem !== null) return problem;
    this.#succeeded.add(operation);
    if (this.#remaining(operation.action).length === 0) this.#environment.onDone?.(operation.action);
    return null;
  }

  observe(conditions: readonly PeerCondition[]): Attempt {
    return this.#inTurn(conditions, async (condition) =>
      hostOf(condition.member, this.#environment.hosts) === undefined
        ? refused(messages.unnamedServers({ servers: memberName(condition.member) }))
        : this.#probe(condition.member).check(condition),
    );
  }

  /** The other servers whose last completed start has not been followed by a stop. A platform restarts its containers. */
  #startedBesides(target: Member): readonly Member[] {
    const controls = [...this.#succeeded].filter(({ kind }) => kind === 'start' || kind === 'stop');
    return [...this.#starts.keys()].filter(
      (member) =>
        member !== target &&
        this.#host(member).container === null &&
        controls.findLast((it) => it.target === member)?.kind === 'start',
    );
  }

  /** While the plan itself keeps one of the other servers stopped, it does not expect them to serve. */
  #watchService(target: Member): ServiceWatch {
    const { witnesses = [], operator, incident } = this.#environment;
    const others = witnesses.filter(({ site }) => site.name !== target.site.name);
    const controls = [...this.#succeeded].filter(({ kind }) => kind === 'stop' || kind === 'wait');
    const isStopped = (member: Member) => controls.findLast((it) => it.target === member)?.kind === 'stop';
    return new ServiceWatch({
      target,
      witnesses: others.some(isStopped) ? [] : others,
      refresh: (members) => refreshMembers(this.#environment, members),
      warn(text) {
        incident.progress.addOutput(String(text));
        operator.report?.(text);
      },
    });
  }

  /** Ends at the first problem or at an interruption. */
  async #inTurn<Item>(items: readonly Item[], attempt: (item: Item) => Attempt): Attempt {
    for (const item of items) {
      const problem = this.#environment.signal.aborted ? failed(messages.interrupted) : await attempt(item);
      if (problem !== null) return problem;
    }
    return null;
  }

  /** Makes the checks that a script on the server cannot make. `#script` and `#control` make the others. */
  async #check(check: Check, target: Member | undefined): Attempt {
    assert(target !== undefined, 'only an operation on a server has checks');
    if (check.kind === 'response') return this.observe([check]);
    if (check.kind === 'succeeded')
      return this.#inTurn(this.#remaining(check.action), (it) => this.#checkResult(it));
    if (check.kind === 'sameAsCopy') {
      // A copy that a person has made has no checksum.
      if (!this.#copied.has(target)) return this.#copy(target);
      const now = await this.#checksum(target);
      if (!now.ok) return now.error;
      return now.value === this.#copied.get(target) ? null : checkFailed(check);
    }
    const { container } = this.#host(target);
    if (check.kind !== 'processStopped' || container === null) return null;
    const state = await container.state();
    if (!state.ok) return errorProblem(state.error);
    return state.value === 'stopped' ? null : checkFailed(check);
  }

  /** Checks the result of an operation that a person has marked as done. */
  async #checkResult(operation: Operation): Attempt {
    if ('result' in operation)
      return this.#has(operation.result) ? null : refused(missingResult(operation.action));
    return this.run(operation);
  }

  async #mark(operation: Operation): Promise<void> {
    const { hosts, incident, operator } = this.#environment;
    const host = hostOf(operation.target, hosts);
    const warning = await markUnfinished(operation, {
      plan: this.#operations,
      host,
      folder: incident.folder,
    });
    if (warning === null) return;
    incident.progress.addOutput(String(warning));
    operator.report?.(warning);
  }

  async #change(operation: Operation): Attempt {
    switch (operation.kind) {
      case 'advice': {
        const { target, step } = operation;
        assert(target !== undefined && step.command !== null, 'only automatic advice is run');
        const result = await this.#host(target).run({ script: step.command, place: 'files' });
        return this.#report(result, onServer(target, concatText`${step.text} ${messages.orUseSudo}`));
      }
      case 'recover':
        return this.#recover(operation);
      case 'copy':
        return this.#copy(operation.target);
      case 'wait':
        return this.#probe(operation.target).waitUntilServing(
          operation.secondsMax,
          {
            started: this.#startedBesides(operation.target).map(this.#probe),
            service: this.#watchService(operation.target),
          },
          operation.stored,
        );
      case 'stop':
        return (await this.#environment.beforeStop?.(operation.target)) ?? this.#control(operation);
      case 'start':
        return this.#start(operation);
      case 'files': {
        const { target, script, text, needsRoot } = operation;
        const request = onServer(target, text);
        if (script === null) return (await this.#script(operation, [])) ?? { kind: 'manual', text: request };
        return this.#script(
          operation,
          script.statements,
          needsRoot ? { request } : { user: target.site.user },
        );
      }
      case 'transfer': {
        const input = operation.input.map(this.#path);
        return this.#script(operation, operation.statements, { input, user: operation.target.site.user });
      }
      case 'checkSpace': {
        const { target, statements, mebibytes, isForSnapshot } = operation;
        const request = messages.freeSpace({ server: memberName(target), mebibytes });
        return this.#script(operation, statements, { request, place: isForSnapshot ? 'server' : 'files' });
      }
      case 'saveTree':
        return this.#saveTree(operation);
      case 'snapshot': {
        const { target, transactions } = operation;
        const leader = { ...this.#environment, host: this.#host(target), site: target.site };
        return showSnapshotProgress(leader, transactions, () => this.#asClient(operation));
      }
      case 'import':
      case 'readBack':
        return this.#asClient(operation);
    }
  }

  #remaining = (action: Action) =>
    this.#operations.filter((it) => it.action === action && !this.#succeeded.has(it));
  #path = (name: string) => join(this.#environment.incident.folder, name);
  #has = (name: string) => existsSync(this.#path(name));
  #probe = (member: Member) =>
    new ServerProbe(this.#environment, this.#host(member), member, this.#starts.get(member));

  #host = (member: Member) => controlOf(namedHost(member, this.#environment.hosts));

  #report(result: CommandResult, request?: DisplayText): Problem | null {
    this.#lastOutput = result.output;
    this.#environment.incident.progress.addOutput(result.output);
    return commandProblem(result, request);
  }

  /** The checks are in the same script as the change, so that little time passes between them. */
  async #script(
    operation: OnServer,
    statements: readonly string[],
    { request, ...options }: Partial<ScriptRequest> & { readonly request?: DisplayText } = {},
  ): Attempt {
    const host = this.#host(operation.target);
    const all = shellChecks(operation);
    const checks = host.container === null ? all.map(({ command }) => command) : commandsAt(all, 'files');
    if (checks.length + statements.length === 0) return null;
    const script = shellScript(statements, { checks, site: operation.target.site });
    const user = host.container === null ? options.user : undefined;
    return this.#report(await host.run({ script, place: 'files', ...options, user }), request);
  }

  async #start(operation: OperationOf<'stop' | 'start'>): Attempt {
    const { incident, signal } = this.#environment;
    const { target } = operation;
    // A start by hand lies between two attempts.
    const start = this.#starts.get(target) ?? { atMs: performance.now(), earlier: incident.collections };
    this.#starts.set(target, start);
    const problem = await this.#control(operation);
    if (problem === null) this.#starts.set(target, { ...start, output: this.#lastOutput });
    if (problem?.kind !== 'failed' || signal.aborted) return problem;
    const report = await inspectStart(this.#environment, {
      host: this.#host(target),
      start: { ...start, output: problem.output },
      hasExited: true,
      asksPeers: false,
    });
    const hasFound = report.cause !== null || report.lines.length > 0;
    return hasFound ? failed(joinText([problem.text, ...reportTexts(report)], ' ')) : problem;
  }

  async #control(operation: OperationOf<'stop' | 'start'>): Attempt {
    const { kind, target } = operation;
    const { container } = this.#host(target);
    const { site } = target;
    if (container === null) {
      const { command, user } = supervisorFor(site)[kind];
      if (command !== null) return this.#script(operation, [command], { user });
      const request = (kind === 'stop' ? messages.stopByHand : planMessages.startManual)({
        server: memberName(target),
      });
      // The script succeeds only once a person has done the step.
      return this.#script(operation, ['false'], { user, request });
    }
    const checks = commandsAt(shellChecks(operation), 'server');
    const checked =
      checks.length === 0
        ? null
        : await this.#probe(target).runBesideProcess(shellScript([], { checks, site }));
    return (
      (checked && this.#report(checked)) ??
      (await this.#script(operation, [])) ??
      this.#report(await container[kind]())
    );
  }

  async #checksum(member: Member): Promise<Result<string, Problem>> {
    const script = shellScript(['echo "checksum=$(latest_checksum)"'], { site: member.site });
    const result = await this.#host(member).run({ script, place: 'files' });
    const checksum = /checksum=\w+/.exec(result.output)?.[0];
    return checksum === undefined ? fail(failed(problemOf(result))) : ok(checksum);
  }

  async #copy(member: Member): Attempt {
    const checksum = await this.#checksum(member);
    if (!checksum.ok) return checksum.error;
    const copied = await this.#host(member).collect({
      ...this.#environment.incident.nextCollection(),
      withData: true,
    });
    if (!copied.ok) return errorProblem(copied.error);
    this.#copied.set(member, checksum.value);
    return null;
  }

  async #recover({ words, result, recovery }: OperationOf<'recover'>): Attempt {
    // An interrupted run may have left a part of these results, which the same input gives again.
    const exports = readdirSync(this.#path('.')).filter((name) =>
      name.startsWith(parse(recovery.exportFile).name),
    );
    for (const name of [recoveredFolder(recovery), ...exports])
      rmSync(this.#path(name), { recursive: true, force: true });
    const ended = await this.#environment.runMuster(words);
    return ended.exitCode !== null && this.#has(result) ? null : failed(problemOf(ended));
  }

  /** An export that lacks the znodes which an ACL hides exits with 1, and is still compared. */
  async #saveTree(operation: OperationOf<'saveTree'>): Attempt {
    const { incident } = this.#environment;
    const { result, action } = operation;
    const problem = await this.#asClient(operation);
    if (!this.#has(result)) return problem ?? failed(missingResult(action));
    incident.update({ earlier: { ...incident.state.earlier, [result]: result } });
    return null;
  }

  async #asClient({ target, words }: OperationOf<'saveTree' | 'snapshot' | 'import' | 'readBack'>): Attempt {
    const { connection, runMuster } = this.#environment;
    const result = await withMemberClient(
      { ...this.#environment, host: this.#host(target), site: target.site },
      async ({ address, relay }) =>
        ok(await runMuster(words(connection ?? address), { MUSTER_RELAY: relay })),
    );
    return result.ok ? this.#report(result.value) : errorProblem(result.error);
  }
}
