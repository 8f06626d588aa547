/** Injects the fault of a round, undoes it, and confirms that it has affected the application. */

import type { ApplicationFaults } from '#api/faults/definition/member-faults.ts';
import { faultRequest } from '#api/faults/faults.ts';
import { isEnsembleServing } from '#api/findings/findings.ts';
import { unreachable } from '#base/assert.ts';
import { hexId } from '#base/ids.ts';
import { majorityOf } from '#base/majority.ts';
import { fail, ok } from '#base/result.ts';
import { applicationTestMessages as messages } from '#i18n/messages/application-test.en.ts';
import type { ObservedSession } from '../client-history/observed-client.ts';
import type { Observation } from './observation.ts';
import type { Tested } from './round-options.ts';
import type { RoundFault } from './rules/rounds.ts';

const effectTimeoutMs = 10_000;
const healthTimeoutMs = 90_000;

/** The members report the requests, and change nothing. */
export const onlyTracing: ApplicationFaults = { holdsNewSessions: false, lostReply: null };

type Sessions = readonly ObservedSession[];

export class RoundFaults {
  readonly #observation: Observation;
  readonly #injected: string[] = [];

  constructor(observation: Observation) {
    this.#observation = observation;
  }

  /** Resolves when the fault has ended and the ensemble serves again. */
  async inject(fault: Exclude<RoundFault, { readonly kind: 'lostReply' }>, targets: Sessions): Tested {
    if (targets.length === 0) return fail(messages.noConnection);
    const before = targets.map((session) => ({ session, openedAtMs: session.connection.openedAtMs }));
    const isAffected = () =>
      before.some(({ session: { connection, end }, openedAtMs }) =>
        connection.isClosing
          ? connection.openedAtMs !== openedAtMs
          : end !== null || connection.closedAtMs !== null || connection.openedAtMs !== openedAtMs,
      );
    const applied = await this.#apply(fault, targets);
    const wasAffected = applied.ok && (await this.#observation.until(isAffected, effectTimeoutMs));
    const undone = await this.undo();
    if (!applied.ok || !undone.ok) return applied.ok ? undone : applied;
    const isServing = () => isEnsembleServing(this.#observation.ensemble.view());
    if (!(await this.#observation.until(isServing, healthTimeoutMs))) return fail(messages.notHealthy);
    return wasAffected ? ok(null) : fail(messages.noEffect);
  }

  /** The connection that loses the reply stays blocked until `undo`. */
  loseReply(
    { request: kind, place }: Extract<RoundFault, { readonly kind: 'lostReply' }>,
    sessions: readonly string[] | null,
  ): Promise<void> {
    return this.#observation.ensemble.faults.setApplicationFaults({
      ...onlyTracing,
      lostReply: { kind, sessions, exempt: this.#observation.exempt, except: place?.except },
    });
  }

  async undo(): Tested {
    const { faults } = this.#observation.ensemble;
    const open = this.#injected.splice(0).filter((id) => faults.open.some(({ record }) => record.id === id));
    const reports = await Promise.all(open.map((id) => faults.heal(id)));
    await faults.setApplicationFaults(onlyTracing);
    const [problem] = reports.flatMap((report) =>
      report.ok ? report.value.stuck.map(({ reason }) => reason) : report.error.what,
    );
    return problem === undefined ? ok(null) : fail(messages.faultFailed({ problem }));
  }

  #apply(fault: Exclude<RoundFault, { readonly kind: 'lostReply' }>, targets: Sessions): Tested {
    switch (fault.kind) {
      case 'disconnect':
      case 'expire':
        return this.#injectInto(targets, fault.kind);
      case 'leader':
        return this.#killLeader(targets);
      case 'cut':
        return this.#cut(targets, fault.durationMs);
      case 'quorum':
        return this.#killMajority(targets, fault.durationMs);
      default:
        return unreachable(fault);
    }
  }

  async #request(fault: object, target: string): Tested {
    const injected = await this.#observation.ensemble.faults.inject(faultRequest.parse({ fault, target }));
    if (!injected.ok) return fail(messages.faultFailed({ problem: injected.error.what }));
    this.#injected.push(injected.value.id);
    return ok(null);
  }

  /** A client may close one of its sessions at this moment, which the fault then cannot affect. */
  async #injectInto(targets: Sessions, mode: 'disconnect' | 'expire' | 'cut'): Tested {
    const results = await Promise.all(
      targets.map(({ id }) => this.#request({ kind: 'client', mode }, hexId(id))),
    );
    return results.find((result, index) => !result.ok && !targets[index]?.connection.isClosing) ?? ok(null);
  }

  async #cut(targets: Sessions, durationMs: number): Tested {
    const observation = this.#observation;
    await observation.ensemble.faults.setApplicationFaults({ ...onlyTracing, holdsNewSessions: true });
    const injected = await this.#injectInto(targets, 'cut');
    if (!injected.ok) return injected;
    await observation.wait(durationMs);
    // Each election restarts the timeouts, and an overloaded machine can cause several.
    const limitMs = Math.max(durationMs, healthTimeoutMs);
    const hasExpired = await observation.until(() => targets.every(({ end }) => end !== null), limitMs);
    return hasExpired ? ok(null) : fail(messages.notExpired);
  }

  /** An embedded ensemble hides the crash from the clients of the other members, so the client's member leads first. */
  async #killLeader([client]: Sessions): Tested {
    const { ensemble } = this.#observation;
    const { engine, leader, members } = ensemble.view();
    const own = members.find(({ id, membership }) => id === client?.member && membership === 'voter')?.id;
    if (engine !== 'zookeeper' && own !== undefined && own !== leader) {
      const transferred = await ensemble.runAction({ kind: 'transfer', to: own });
      if (!transferred.ok) return fail(messages.faultFailed({ problem: transferred.error.what }));
      await this.#observation.until(() => ensemble.view().leader === own, effectTimeoutMs);
    }
    const old = ensemble.view().leader;
    const killed = await this.#request({ kind: 'kill' }, 'leader');
    // A single member has no successor.
    if (killed.ok && members.length > 1)
      await this.#observation.until(() => ![null, old].includes(ensemble.view().leader), effectTimeoutMs);
    return killed;
  }

  async #killMajority(targets: Sessions, durationMs: number): Tested {
    const { leader, members } = this.#observation.ensemble.view();
    const voters = members.filter(({ membership }) => membership === 'voter').map(({ id }) => id);
    const preferred = [targets[0]?.member, leader, ...voters].filter((id) =>
      voters.some((voter) => voter === id),
    );
    const majority = [...new Set(preferred)].slice(0, majorityOf(voters.length));
    const killed = await this.#request({ kind: 'kill' }, majority.join(','));
    if (killed.ok) await this.#observation.wait(durationMs);
    return killed;
  }
}
