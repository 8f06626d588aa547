/** One run of the user's command on a fresh ensemble. */

import type { Lanes } from '../../../api/history/lanes.ts';
import { applicationTestMessages as messages } from '../../../i18n/messages/application-test.en.ts';
import type { ObservedSession } from '../client-history/session-history.ts';
import { isFinished } from './control-round.ts';
import { Observation } from './observation.ts';
import { Application, type ApplicationOptions } from './processes/application.ts';
import type { TestEnsemble } from './test-ensemble.ts';

/** The other instances start when the first has settled, or after these times. */
const headStartMs = { connect: 10_000, settle: 1_500, quiet: 300 };
const clientLanes = 8;

export interface RunOptions extends Pick<ApplicationOptions, 'command' | 'restarts'> {
  readonly instances: number;
  readonly signal: AbortSignal;
}

export class CommandRun {
  readonly observation: Observation;
  readonly application: Application;
  readonly #instances: number;
  /** The sessions that were opened before the second instance started. */
  #firstSessions: readonly ObservedSession[] = [];

  constructor(ensemble: TestEnsemble, { instances, signal, ...options }: RunOptions) {
    this.observation = new Observation({ ensemble, signal, isTested: () => true });
    const { record } = this.observation;
    this.application = new Application(instances, { ...options, connect: ensemble.view().connect, record });
    this.#instances = instances;
  }

  /** The first instance gets a head start, so that it is the one that leads or holds a lock in every round. */
  readonly start = async (): Promise<void> => {
    const { observation, application } = this;
    const { record } = observation;
    application.start(1);
    if (this.#instances === 1) return;
    const hasEnded = () => record.ends.length > 0 || application.error !== null;
    await observation.until(() => record.connectedAtMs !== null || hasEnded(), headStartMs.connect);
    const isSettled = () =>
      record.firstRequests.size > 0 && Date.now() - record.changedAtMs >= headStartMs.quiet;
    await observation.until(() => isSettled() || hasEnded(), headStartMs.settle);
    this.#firstSessions = observation.connected;
    for (let instance = 2; instance <= this.#instances; instance += 1) application.start(instance);
  };

  readonly hasEnded = (): boolean =>
    isFinished(this.observation, { hasEnded: () => this.application.hasEnded });

  /** The connected sessions of the first instance, or else the oldest one. */
  get firstInstance(): readonly ObservedSession[] {
    const { connected } = this.observation;
    const own = connected.filter((session) => this.#instances === 1 || this.#firstSessions.includes(session));
    return own.length > 0 ? own : connected.slice(0, 1);
  }

  /** The timeline from the start of the application until now. */
  readLanes(): Lanes | null {
    const { ensemble, record } = this.observation;
    const range = { failure: null, fromMs: record.startedAtMs, toMs: Date.now(), clients: clientLanes };
    const read = ensemble.explanations.readLanes(range);
    if (!read.ok) return null;
    // The account takes the end of a fault for an operator's repair, and does not know the cause of a lost reply.
    const marks = read.value.marks.map((mark) =>
      mark.kind === 'repair' ? { ...mark, text: messages.undone } : mark,
    );
    if (record.lostReply === null) return { ...read.value, marks };
    const { request, atMs } = record.lostReply;
    const text = messages.replyWasLost({ request: request.kind, path: request.path });
    const loss = { kind: 'fault', atMs, members: [], label: text, text, by: null } as const;
    return { ...read.value, marks: [loss, ...marks.filter(({ kind }) => kind !== 'fault')] };
  }
}
