/** Compares a restarted server with what it offered before its stop: its process, its ports and its clients. */

import type { Outcome } from '#api/errors.ts';
import { ok } from '#base/result.ts';
import type { DisplayText } from '#i18n/message.ts';
import { restartMessages as messages } from '#i18n/messages/restart.en.ts';
import { memberNames } from '../../repair-plan/names.ts';
import type { PlanContext } from '../../repair-plan/plan.ts';
import { isServing } from '../../repair-plan/predicates.ts';
import type { Member } from '../../repair-plan/situation.ts';
import {
  acceptsRequests,
  type ClientAccess,
  findLostAccess,
  isProbeFailure,
} from '../../runner/client-access.ts';
import { clientPorts } from '../../runner/client-sockets.ts';
import { ClientWatch, type FormerClients } from './client-watch.ts';
import { furtherFlagsText, type Loss, lossesOf } from './compare-processes.ts';
import { findUntestedPorts, type UntestedPort } from './last-server.ts';
import { end, type RestartEnd } from './restart-ending.ts';
import type { CheckedEnsemble, RestartEnvironment } from './restart-environment.ts';
import type { RestartProgress } from './restart-progress.ts';

/** What a server offers before its stop. */
interface Baseline {
  /** Absent if the real clients need not be observed. */
  readonly clients: FormerClients | undefined;
  readonly isReachable: boolean | undefined;
  readonly access: ClientAccess;
}

export class ReturnCheck {
  readonly #environment: RestartEnvironment;
  readonly #progress: RestartProgress;
  readonly #clients: ClientWatch;

  constructor(environment: RestartEnvironment, progress: RestartProgress) {
    this.#environment = environment;
    this.#progress = progress;
    this.#clients = new ClientWatch(environment.sampleSockets);
  }

  async observe(member: Member, { context, rejections }: CheckedEnsemble): Outcome<Baseline> {
    const access = await this.#environment.probeAccess(member);
    if (!access.ok) return access;
    // Clients come and go by themselves, so they are observed only if Muster's own probes leave a doubt.
    const isInDoubt =
      (this.#progress.state.inDoubt ?? []).length > 0 ||
      [...clientPorts(member.site).values()].some((port) => !acceptsRequests(access.value, port));
    const clients =
      this.#progress.state.clients ??
      (isInDoubt
        ? await this.#clients.findClients(context.members.filter(isServing), rejections)
        : undefined);
    const isReachable = await this.#isReachable(member, context);
    return ok({ clients, isReachable, access: access.value });
  }

  /** Returns the ending if the stop of this server could leave clients without any. */
  async guardLastServer(member: Member, checked: CheckedEnsemble): Promise<RestartEnd | null> {
    const keyOf = ({ kind }: UntestedPort) => `untested ${kind}`;
    const found = await findUntestedPorts(member, checked, this.#progress.state, this.#environment);
    const ports = found.filter((it) => !this.#progress.state.acceptedLosses?.includes(keyOf(it)));
    if (ports.length === 0) return null;
    this.#progress.save({ untested: ports.map(keyOf) });
    const server = member.site.name;
    const texts = ports.map(({ port, others }) =>
      messages.lastServer({ server, port, others: memberNames(others) }),
    );
    return { ...end('blocked', ...texts, messages.testPort), hasLosses: true };
  }

  /** Saves what the new process must offer. Call it just before the stop. */
  expect(
    { site: { name } }: Member,
    { processes, rejections }: CheckedEnsemble,
    { clients, isReachable, access }: Baseline,
    changes: readonly DisplayText[],
  ): void {
    const { loss, done, applied } = this.#progress.state;
    const { identity = '', running = {}, next = {} } = processes.get(name) ?? {};
    if (loss?.name === name) this.#progress.expectAgain(name, next);
    else this.#progress.saveVersions(name, { before: running, expected: { ...next, isReachable, access } });
    // After a loss, the old process goes on rejecting clients until its stop.
    this.#clients.ignoreLogged([...done, ...(loss?.name === name ? [] : [name])], rejections);
    this.#progress.save({
      current: { name, process: identity, hasReturned: false },
      clients,
      applied: { ...applied, [name]: changes.map(String) },
    });
  }

  #isReachable(member: Member, { members }: PlanContext): Promise<boolean | undefined> {
    return this.#environment.isReachable(
      member,
      members.filter((it) => it !== member && isServing(it)),
    );
  }

  async confirm(member: Member, checked: CheckedEnsemble, isFirst: boolean): Promise<RestartEnd | null> {
    const { incident, warn } = this.#environment;
    const { processes, context } = checked;
    const { name } = member.site;
    const { process = '' } = this.#progress.state.current ?? {};
    const { identity, running = {} } = processes.get(name) ?? {};
    if (identity === process) {
      this.#progress.save({ current: null });
      // An earlier run may have ended before the stop.
      return isFirst ? null : end('failed', messages.sameProcess({ server: name }));
    }
    this.#progress.saveReturn(true);
    const { before = {}, expected = {} } = this.#progress.state.versions?.[name] ?? {};
    // One failed connection is no loss.
    const askTwice = async () =>
      (await this.#isReachable(member, context)) || this.#isReachable(member, context);
    const [isReachable, failure] = await Promise.all([
      expected.isReachable && askTwice(),
      this.testCommit(member),
    ]);
    const after = { ...running, isReachable };
    this.#progress.saveVersions(name, { before, expected, after });
    const lostAccess = await findLostAccess(name, expected.access ?? [], () =>
      this.#environment.probeAccess(member),
    );
    const losses = [...lossesOf(name, { before, expected, after }), ...lostAccess];
    const texts = losses.map(({ text }) => text);
    if (losses.some(({ key }) => !this.#progress.state.acceptedLosses?.includes(key)))
      return this.#endWithLoss(
        name,
        losses,
        lostAccess.some(({ key }) => !isProbeFailure(key)) ? [name] : [],
      );
    for (const text of [...texts, ...furtherFlagsText(name, expected, after)]) warn(text);
    if (failure !== null) return failure;
    const { done, loss } = this.#progress.state;
    this.#progress.save({
      current: null,
      done: [...done, name],
      loss: loss?.name === name ? undefined : loss,
    });
    incident.progress.update({}, messages.caughtUp({ server: name }));
    return this.#checkClients(checked);
  }

  #endWithLoss(name: string, losses: readonly Loss[], lockedOut: readonly string[]): RestartEnd {
    const done = this.#progress.state.done.filter((it) => it !== name);
    this.#progress.save({
      current: null,
      done,
      loss: { name, keys: losses.map(({ key }) => key), lockedOut: [...lockedOut] },
    });
    const texts = losses.map(({ text }) => text);
    return { ...end('failed', ...texts, messages.afterLoss({ servers: name })), hasLosses: true };
  }

  /** A client leaves a server at its stop, and may try it again only when a later one stops, so all are checked. */
  async #checkClients({ context: { members }, rejections }: CheckedEnsemble): Promise<RestartEnd | null> {
    const { clients, done, acceptedLosses } = this.#progress.state;
    if (clients === undefined) return null;
    const serving = members.filter(isServing);
    const { losses, tested } = await this.#clients.judge(clients, {
      serving,
      restarted: serving.filter(({ site }) => done.includes(site.name)),
      rejections,
    });
    this.#progress.save({ clients: { ...clients, tested: [...tested] } });
    const [open] = losses.filter(({ key }) => !acceptedLosses?.includes(key));
    const lockedOut = [...new Set(losses.map(({ member }) => member.site.name))];
    if (open !== undefined) return this.#endWithLoss(open.member.site.name, losses, lockedOut);
    for (const { text } of losses) this.#environment.warn(text);
    return null;
  }

  /** A server grants a session only after it has applied every earlier transaction. */
  async testCommit(member: Member): Promise<RestartEnd | null> {
    const reason = await this.#environment.testCommit(member);
    if (reason === null) return null;
    const ending = end('failed', messages.noCommit({ server: member.site.name, reason }));
    return reason === messages.stalled ? { ...ending, needsRecovery: true } : ending;
  }
}
