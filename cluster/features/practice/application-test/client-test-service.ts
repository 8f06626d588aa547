/** Tests a client that is connected to the local ensemble. The rounds follow each other without a restart. */

import type { Outcome } from '#api/errors.ts';
import type { ClientTest, RoundResult } from '#api/faults/application-tests.ts';
import { fail, ok } from '#base/result.ts';
import type { BackgroundTasks } from '#control/supervisor/background-tasks.ts';
import {
  applicationTestErrors,
  applicationTestMessages as messages,
} from '#i18n/messages/application-test.en.ts';
import type { ObservedSession } from '../client-history/observed-client.ts';
import { shortList } from '../client-history/session-text.ts';
import { systemClock } from './clock.ts';
import { nothingToCompare, observeControl } from './control-round.ts';
import { faultText, notTested, runFaultRound, verdictOf } from './fault-round.ts';
import { Observation } from './observation.ts';
import { onlyTracing } from './round-faults.ts';
import { allowedTimeMs } from './round-options.ts';
import { controlSummary } from './rules/coverage.ts';
import { type Expectation, expectationOf, hasEvidence, noTrial } from './rules/expectation.ts';
import { chooseRounds, controlName, type Round } from './rules/rounds.ts';
import type { TestEnsemble } from './test-ensemble.ts';
import { connectedClient } from './tested-application.ts';

const connectTimeoutMs = 10_000;
/** A client that has failed a round has had its time, so the next round does not wait for it again. */
const afterFailureMs = 2_000;

type Source = TestEnsemble & { readonly backgroundTasks: BackgroundTasks };
type Verdict = Omit<RoundResult, 'name' | 'fault' | 'durationMs'> & Partial<Pick<RoundResult, 'fault'>>;

export class ClientTestService {
  #view: Omit<ClientTest, 'waitingFor'> | null = null;
  #observation: Observation | null = null;
  readonly #source: Source;
  #controller = new AbortController();
  #finished: Promise<unknown> = Promise.resolve();
  /** The sessions of the client. */
  #own: ReadonlySet<string> = new Set();
  #roundStartedAtMs = 0;

  constructor(source: Source) {
    this.#source = source;
  }

  get view(): ClientTest | null {
    return this.#view && { ...this.#view, waitingFor: this.#observation?.waitingFor ?? null };
  }

  async start(target: string): Outcome<null> {
    const { faults, accounts } = this.#source;
    const found = await faults.findClients(target);
    if (this.#view?.isRunning)
      return fail(applicationTestErrors.alreadyRunning({ client: this.#view.client }));
    if (this.#source.view().health.level !== 'healthy' || faults.open.length > 0)
      return fail(applicationTestErrors.notReady());
    if (!found.ok) return found;
    const foreign = found.value.find(
      ({ session }) => accounts.clients.sessions.get(session)?.role !== 'application',
    );
    if (foreign !== undefined) return fail(applicationTestErrors.notAnApplication({ client: foreign.name }));
    this.#own = new Set(found.value.map(({ session }) => session));
    this.#controller = new AbortController();
    const client = shortList(found.value.map(({ name }) => name));
    this.#view = {
      client,
      rounds: [],
      pending: [{ name: controlName, fault: messages.namedControl }],
      isRunning: true,
    };
    this.#finished = this.#source.backgroundTasks.run(() => this.#run());
    return ok(null);
  }

  /** Resolves when the fault of the running round is undone. */
  async stop(): Promise<null> {
    this.#controller.abort();
    await this.#finished;
    return null;
  }

  async #run(): Promise<void> {
    try {
      await this.#source.faults.setApplicationFaults(onlyTracing);
      const expectation = await this.#observe((observation) => this.#control(observation));
      if (expectation === null) return;
      const rounds = chooseRounds(expectation, 'unobserved');
      this.#update({ pending: rounds.map(({ name, title }) => ({ name, fault: title })) });
      for (const round of rounds)
        await this.#observe((observation) => this.#round(observation, expectation, round));
    } catch (failure) {
      if (!this.#controller.signal.aborted) throw failure;
    } finally {
      await this.#source.faults.setApplicationFaults(null);
      this.#roundStartedAtMs = Date.now();
      while (this.#view?.pending.length) this.#finishRound(notTested(messages.interrupted));
      this.#update({ isRunning: false });
    }
  }

  /** A new session cannot be attributed to a program. It counts as the client's if one of its sessions has ended. */
  async #observe<Value>(run: (observation: Observation) => Promise<Value>): Promise<Value> {
    const { sessions } = this.#source.accounts.clients;
    const earlier = new Set(sessions.live.map(({ id }) => id));
    const vacancies = () =>
      [...this.#own].filter(
        (id) => sessions.get(id)?.connection.closedAtMs !== null || sessions.get(id)?.end !== null,
      ).length;
    const isTested = ({ id }: ObservedSession) => this.#own.has(id) || (!earlier.has(id) && vacancies() > 0);
    const observation = new Observation({
      ensemble: this.#source,
      signal: this.#controller.signal,
      clock: systemClock,
      exempt: [],
      isTested,
    });
    this.#observation = observation;
    this.#roundStartedAtMs = Date.now();
    try {
      return await run(observation);
    } finally {
      observation.close();
      this.#observation = null;
      const successors = observation.connected.map(({ id }) => id).slice(0, this.#own.size);
      if (successors.length > 0) this.#own = new Set(successors);
    }
  }

  async #control(observation: Observation): Promise<Expectation | null> {
    const options = {
      application: connectedClient,
      startTimeoutMs: connectTimeoutMs,
      durationMinMs: () => 0,
      hasCheck: false,
      onConnected: () => undefined,
    };
    const end = await observeControl(observation, options);
    const expectation = end.ok ? expectationOf(observation.record, { ...end.value, ...noTrial }) : null;
    if (expectation === null || !hasEvidence(expectation)) {
      const isAway = observation.connected.length === 0;
      const findings = end.ok ? [nothingToCompare] : end.error;
      this.#finishRound(
        isAway ? notTested(messages.noConnection) : { status: 'failed', summary: '', findings },
      );
      return null;
    }
    const summary = controlSummary(expectation, []);
    this.#finishRound({ status: 'passed', summary, findings: [] });
    return expectation;
  }

  async #round(observation: Observation, expectation: Expectation, round: Round): Promise<void> {
    const hasPassed = this.#view?.rounds.at(-1)?.status === 'passed';
    const judged = await runFaultRound(observation, {
      // The client has started before the control.
      expectation: { ...expectation, start: { ...expectation.start, durationMs: 0 } },
      fault: round.fault,
      application: connectedClient,
      timeoutMs: null,
      startTimeoutMs: allowedTimeMs(
        {
          expectation,
          timeoutMs: hasPassed ? null : afterFailureMs,
        },
        observation.record,
      ),
      delayMs: 0,
      sample: [],
      acceptsPath: () => false,
      accepts: () => false,
      targets: () => observation.connected,
      isRestricted: true,
      onStarted: () => undefined,
      afterExpiry: async () => undefined,
    });
    const verdict = judged.ok ? verdictOf(judged.value, observation.record) : notTested(judged.error.summary);
    this.#finishRound({ ...verdict, fault: faultText(round, observation.record) });
  }

  #finishRound(verdict: Verdict): void {
    const [round, ...pending] = this.#view?.pending ?? [];
    if (round === undefined) return;
    const result = { ...round, ...verdict, durationMs: Date.now() - this.#roundStartedAtMs };
    this.#update({ rounds: [...(this.#view?.rounds ?? []), result], pending });
  }

  #update(change: Partial<ClientTest>): void {
    this.#view &&= { ...this.#view, ...change };
  }
}
