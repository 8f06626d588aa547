/** Observes one server from its own host, so that no firewall is in the way, and waits for it. */

import { fail, ok, type Result } from '#base/result.ts';
import { isServingStatus, parseStatus, type ServerStatus } from '#base/server-status.ts';
import { runnerMessages as messages } from '#i18n/messages/runner.en.ts';
import { controlOf } from '../hosts/control.ts';
import type { CommandResult, Host } from '../hosts/host.ts';
import { shortfallAfterStart } from '../hosts/loaded-data.ts';
import { checkName, isMet, type PeerCondition } from '../repair-plan/checks.ts';
import { memberName } from '../repair-plan/names.ts';
import { shortfallText } from '../repair-plan/shortfall.ts';
import type { Member, Shortfall } from '../repair-plan/situation.ts';
import { refusedExitCode, shellScript } from '../repair-plan/steps/shell-script.ts';
import { supervisorFor } from '../repair-plan/steps/supervisors.ts';
import type { RunnerEnvironment } from './environment.ts';
import { readSrvr } from './member-client.ts';
import { type Attempt, commandProblem, errorProblem, failed, type Problem, refused } from './problem.ts';
import { inspectStart, reportTexts, type Start } from './server-log.ts';
import type { ServiceWatch } from './service-watch.ts';
import { type Observation, StartWatch } from './start-watch.ts';

interface Probed extends Observation {
  /** Why a running server could not be asked over TLS. */
  readonly problem?: Problem;
}

/** What a wait watches beside its own server. */
interface Others {
  /** The servers that the same plan has started. The wait ends if one of them exits. */
  readonly started?: readonly ServerProbe[];
  readonly service?: ServiceWatch;
}

/** What a wait is for. The host repeats `srvr` until it matches `pattern`, which saves connections. */
const goals = {
  serving: { pattern: "'Mode: [lfos]'", isReached: isServingStatus, text: messages.waitingToServe },
  response: {
    pattern: '.',
    isReached: (status: ServerStatus | null) => status !== null,
    text: messages.waitingForResponse,
  },
};
type Goal = (typeof goals)[keyof typeof goals];

const probeSeconds = 4;
/** A start script can return this long before its process exists. */
const startSeconds = 3 * probeSeconds;
const responseSecondsMax = 60;
const containerAttemptsMax = 5;
const connectionAttemptsMax = 3;
const retryDelayMs = 2_000;

const pause = () => new Promise((resolve) => setTimeout(resolve, retryDelayMs));

export class ServerProbe {
  readonly #environment: RunnerEnvironment;
  readonly #host: Host;
  readonly #member: Member;
  readonly #start: Start | undefined;

  constructor(environment: RunnerEnvironment, host: Host, member: Member, start?: Start) {
    [this.#environment, this.#host, this.#member] = [environment, host, member];
    this.#start = start;
  }

  async check(condition: PeerCondition): Attempt {
    const mayBeStarting = condition.state === 'running' || condition.state === 'notServing';
    const seen = await (mayBeStarting ? this.#wait(goals.response, responseSecondsMax) : this.#observe());
    if (!seen.ok) return seen.error;
    const { status, problem } = seen.value;
    const check = checkName({ kind: 'response', ...condition });
    return problem ?? (isMet(condition, status) ? null : refused(messages.checkFailed({ check })));
  }

  /** The member in the state that its host shows now. */
  async refresh(): Promise<Member> {
    const seen = await this.#observe();
    const { status = null, process } = seen.ok ? seen.value : {};
    const isLeader = status?.mode === 'leader' || status?.mode === 'standalone';
    if (isServingStatus(status)) return { ...this.#member, state: 'serving', isLeader };
    if (!seen.ok || seen.value.problem) return { ...this.#member, state: 'unknown', isLeader };
    return {
      ...this.#member,
      state: status === null && process === 'absent' ? 'stopped' : 'running',
      isLeader,
    };
  }

  async waitUntilServing(secondsMax: number, others: Others = {}, stored?: Shortfall['stored']): Attempt {
    const seen = await this.#wait(goals.serving, secondsMax, others);
    if (!seen.ok) return seen.error;
    const { status } = seen.value;
    if (stored === undefined || status === null) return null;
    const found = await shortfallAfterStart(this.#host, { status, stored }, this.#environment);
    if (!found.ok) return errorProblem(found.error);
    const unloaded = this.#member;
    return found.value ? { ...failed(shortfallText(memberName(unloaded), found.value)), unloaded } : null;
  }

  /**
   * Reports that the server has exited. The result is null unless the server has no process. A failed observation is
   * left to the wait for this server.
   */
  async #findExit(): Attempt {
    const seen = await this.#observe();
    if (!seen.ok || seen.value.status !== null || seen.value.process !== 'absent') return null;
    const question = { hasExited: true, asksPeers: false, host: this.#host, start: this.#start };
    const report = await inspectStart(this.#environment, question);
    return {
      ...failed(messages.exited({ server: memberName(this.#member) })),
      explanation: reportTexts(report),
    };
  }

  /** Runs a script that changes nothing. Null for a container without a process. */
  async runBesideProcess(script: string, attempt = 1): Promise<CommandResult | null> {
    const result = await controlOf(this.#host).run({ script, place: 'server', isProbe: true });
    if (result.exitCode === 0 || result.exitCode === refusedExitCode) return result;
    const state = await this.#host.container?.state();
    if (!state?.ok) return result;
    if (state.value !== 'running') return null;
    if (attempt === containerAttemptsMax) return result;
    // A crash also ends the script, and the platform may not have noticed it yet or may have started a new process.
    await pause();
    return this.runBesideProcess(script, attempt + 1);
  }

  /** With `goal`, it takes `probeSeconds` unless that is reached earlier. */
  async #observe(goal?: Goal): Promise<Result<Probed, Problem>> {
    const { site } = this.#member;
    const ask = `read_response 'ask ${site.client.host} ${site.client.port}' ${goal ? `${goal.pattern} ${probeSeconds}` : ''}`;
    const { isRunning, isStarting = 'false' } = supervisorFor(site);
    const needsTls = site.secureClient?.isOnly === true;
    const statements = [
      needsTls ? `sleep ${goal ? probeSeconds : 0}` : `${ask}; printf '\\n%s\\n' "$response"`,
      this.#host.container === null
        ? `if ${isRunning}; then :; elif ${isStarting}; then echo process=pending; else echo process=absent; fi`
        : ':',
    ];
    const result = await this.runBesideProcess(shellScript(statements, { site }));
    if (result === null) return ok({ status: null, process: 'absent' });
    const problem = commandProblem(result);
    if (problem !== null) return fail(problem);
    // The script also succeeds in a rehearsal whose server has exited.
    const state = parseStatus(result.output) === null ? await this.#host.container?.state() : undefined;
    if (state?.ok && state.value !== 'running') return ok({ status: null, process: 'absent' });
    const process =
      (['absent', 'pending'] as const).find((it) => result.output.includes(`process=${it}`)) ?? 'running';
    if (!needsTls) return ok({ status: parseStatus(result.output), process });
    const asked = await readSrvr({ ...this.#environment, host: this.#host, site });
    if (!asked.ok) return fail(errorProblem(asked.error));
    const status = asked.value.ok ? parseStatus(asked.value.value) : null;
    // A rejected certificate looks like a closed port, so only a missing process shows that the server is down.
    const reason = asked.value.ok ? '' : asked.value.error.what;
    const unknown = failed(messages.noTlsResponse({ server: memberName(this.#member), reason }));
    return ok({ status, process, ...(status === null && process === 'running' && { problem: unknown }) });
  }

  /** A starting JVM can load its host so heavily that an SSH connection fails. `runBesideProcess` retries on containers. */
  async #observeWithRetries(goal: Goal, attempt = 1): Promise<Result<Probed, Problem>> {
    const seen = await this.#observe(goal);
    const isFinal = attempt === connectionAttemptsMax || this.#environment.signal.aborted;
    if (seen.ok || isFinal || this.#host.container !== null) return seen;
    await pause();
    return this.#observeWithRetries(goal, attempt + 1);
  }

  async #wait(
    goal: Goal,
    secondsMax: number,
    { started = [], service }: Others = {},
  ): Promise<Result<Probed, Problem>> {
    const { incident, signal, onProgress } = this.#environment;
    const server = memberName(this.#member);
    const startedMs = performance.now();
    const watch = new StartWatch(
      { server, secondsMax, isContainer: this.#host.container !== null },
      (question) => inspectStart(this.#environment, { ...question, host: this.#host, start: this.#start }),
    );
    let seconds = 0;
    while (!signal.aborted) {
      const activity = watch.describe(goal.text, seconds);
      incident.progress.update({ activity });
      onProgress?.(activity);
      const seen = await this.#observeWithRetries(goal);
      incident.progress.update({ activity: null });
      if (!seen.ok || goal.isReached(seen.value.status)) return seen;
      seconds = Math.max(seconds + probeSeconds, Math.round((performance.now() - startedMs) / 1_000));
      const isReady = seen.value.status !== null && !watch.isSynchronizing;
      const outage = signal.aborted ? null : await service?.judge(seconds, isReady);
      if (outage) return fail({ ...failed(outage), explanation: watch.explanation });
      const end = signal.aborted ? null : await watch.judge(seen.value, seconds);
      if (end !== null)
        return fail({ ...failed(seen.value.problem?.text ?? end.ending), explanation: end.explanation });
      // A server that is being synchronized has a quorum already.
      for (const other of watch.isSynchronizing || seconds < startSeconds ? [] : started) {
        const exit = await other.#findExit();
        if (exit !== null) return fail(exit);
      }
    }
    return fail(failed(messages.waitExpired({ server, seconds })));
  }
}
