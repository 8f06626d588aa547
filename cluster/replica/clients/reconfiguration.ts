/**
 * Clients' `reconfig`: checked here, carried out by whoever runs the members' processes, and answered
 * with the configuration as it is then (`FinalRequestProcessor`, `reconfig`).
 */

import type { DisplayText } from '../../base/i18n/message.ts';
import type { MemberId } from '../../base/ids.ts';
import { configPath } from '../../base/path.ts';
import { encodeUtf8 } from '../../base/utf8.ts';
import type { Clock } from '../../ports/clock.ts';
import type { Trace } from '../../ports/trace.ts';
import { permits, superUser } from '../../zk/acl.ts';
import type { ZkError } from '../../zk/errors.ts';
import { planReconfig, type ReconfigPlan, type ReconfigRequest } from '../../zk/reconfig.ts';
import { type AuthId, permissions } from '../../zk/records.ts';
import type { ReadAnswer } from '../../zk/requests.ts';
import { configurationIn, serverLines } from '../../zk/server-lines.ts';
import type { Store } from '../../zk/store.ts';

/** How a change of members that a client asked for ended. */
export type ReconfigOutcome =
  | { readonly kind: 'done' }
  | {
      readonly kind: 'refused';
      readonly error: 'reconfigInProgress' | 'newConfigNoQuorum' | 'badArguments' | 'operationTimeout';
      readonly reason: DisplayText;
    };

/** Asks whoever runs the processes; answered once, whatever happens. */
export type Reconfigure = (plan: ReconfigPlan, done: (outcome: ReconfigOutcome) => void) => void;

type Answer = (answer: ReadAnswer) => void;

/** How long the new configuration may take to arrive here once the members have changed. */
const arrivalTimeoutMs = 5_000;
const lookAgainMs = 20;

export class Reconfiguration {
  readonly #clock: Clock;
  readonly #trace: Trace;
  readonly #store: Pick<Store, 'read' | 'zxid'>;
  readonly #describeAgain: (done: () => void) => void;
  readonly #carryOut: Reconfigure;
  readonly #underWay = new Map<ReconfigPlan, Answer>();

  constructor(options: {
    readonly clock: Clock;
    readonly trace: Trace;
    readonly store: Pick<Store, 'read' | 'zxid'>;
    /** Gives the configuration a new version; calls back when that has come here. */
    readonly describeAgain: (done: () => void) => void;
    readonly carryOut: Reconfigure;
  }) {
    this.#clock = options.clock;
    this.#trace = options.trace;
    this.#store = options.store;
    this.#describeAgain = options.describeAgain;
    this.#carryOut = options.carryOut;
  }

  request(request: ReconfigRequest, auth: readonly AuthId[], answer: Answer): void {
    const planned = planReconfig(request, configurationIn(this.#text()));
    if (!planned.ok && (!planned.error.isOurLimit || this.#mayWrite(auth))) {
      this.#refuse(planned.error, answer);
    } else if (!planned.ok || !this.#mayWrite(auth)) {
      this.#refuse({ error: 'noAuth', reason: `who changes members needs WRITE on ${configPath}` }, answer);
    } else if (changesNothing(planned.value)) {
      this.#describeAgain(() => answer(this.#read()));
    } else {
      this.#underWay.set(planned.value, answer);
      this.#carryOut(planned.value, (outcome) => {
        if (!this.#underWay.delete(planned.value)) return;
        if (outcome.kind === 'done') this.#answerWhenHere(planned.value, answer);
        else this.#refuse(outcome, answer);
      });
    }
  }

  /**
   * This member has left. If that was the last step of what a client asked for here, it is done, and who asked
   * can still be told; the new configuration itself does not come here any more.
   */
  left(self: MemberId): void {
    for (const [plan, answer] of this.#underWay) {
      if (plan.leaving.at(-1) !== self) continue;
      this.#underWay.delete(plan);
      answer(this.#without(plan.leaving));
    }
  }

  #without(leaving: readonly number[]): ReadAnswer {
    const before = this.#read();
    if (before.kind !== 'data') return before;
    const servers = configurationIn(before.data).servers.filter(({ id }) => !leaving.includes(id));
    const version = this.#store.zxid.toString(16);
    return { ...before, data: encodeUtf8(`${serverLines(servers)}\nversion=${version}`) };
  }

  /** The leader describes the ensemble right after the change; that entry has to come here as well. */
  #answerWhenHere(plan: ReconfigPlan, answer: Answer): void {
    const deadlineMs = this.#clock.monotonicMs() + arrivalTimeoutMs;
    const look = (): void => {
      const { servers } = configurationIn(this.#text());
      const here = shows(plan, servers);
      if (here || this.#clock.monotonicMs() >= deadlineMs) answer(this.#read());
      else this.#clock.after(lookAgainMs, look);
    };
    look();
  }

  #refuse(
    { error, reason }: { readonly error: ZkError; readonly reason: DisplayText },
    answer: Answer,
  ): void {
    this.#trace.emit('info', 'reconfigRefused', { error, reason });
    answer({ kind: 'error', error });
  }

  #mayWrite(auth: readonly AuthId[]): boolean {
    const answer = this.#store.read({ kind: 'getAcl', path: configPath }, [superUser]);
    return answer.kind === 'acl' && permits(answer.acl, permissions.write, auth);
  }

  #read(): ReadAnswer {
    return this.#store.read({ kind: 'getData', path: configPath, watch: false }, [superUser]);
  }

  #text(): Uint8Array {
    const answer = this.#read();
    return (answer.kind === 'data' ? answer.data : null) ?? new Uint8Array(0);
  }
}

function changesNothing({ leaving, promoted, joining }: ReconfigPlan): boolean {
  return leaving.length + promoted.length + joining.length === 0;
}

function shows(
  { leaving, promoted, joining }: ReconfigPlan,
  servers: ReturnType<typeof configurationIn>['servers'],
): boolean {
  const roleOf = (id: number) => servers.find((server) => server.id === id)?.role;
  return (
    leaving.every((id) => roleOf(id) === undefined) &&
    promoted.every((id) => roleOf(id) === 'participant') &&
    joining.every(({ id, role }) => roleOf(id) === role)
  );
}
