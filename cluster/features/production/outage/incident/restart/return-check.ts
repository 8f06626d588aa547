/** Compares a restarted server with what it offered before its stop: its process, its ports and its clients. */

import type { Outcome } from '#api/errors.ts';
import { ok } from '#base/result.ts';
import { restartMessages as messages } from '#i18n/messages/restart.en.ts';
import { anySetting } from '../../diagnosis/next-start/obstacle.ts';
import { shortId } from '../../repair-plan/losses.ts';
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
import {
  doubtsOf,
  hasPendingChange,
  hasUnknownChange,
  mayLoadChange,
  serversWithChangeOf,
  verdictOf,
} from './change-spread.ts';
import {
  type ClientFindings,
  type ClientLoss,
  ClientWatch,
  clientLossKey,
  type FormerClients,
} from './client-watch.ts';
import { furtherFlagsText, type Loss, lossesOf } from './compare-processes.ts';
import { findUntestedPorts, type NextStop, type UntestedPort } from './last-server.ts';
import type { LoggedRejection } from './logged-rejections.ts';
import { accessLostOn, findSoleAccess } from './peer-access.ts';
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

const nameOf = ({ site }: Member) => site.name;

/** What the servers that already run with an unknown change of this one have logged since they started with it. */
function rejectionsWithChange(member: Member, checked: CheckedEnsemble): readonly LoggedRejection[] {
  const names = doubtsOf(member, checked).length > 0 ? serversWithChangeOf(member, checked).map(nameOf) : [];
  return checked.rejections.filter((it) => names.includes(it.server) && it.isRecent && it.isOfProcess);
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

  async observe(member: Member, checked: CheckedEnsemble): Outcome<Baseline> {
    const { context, rejections } = checked;
    const access = await this.#environment.probeAccess(member);
    if (!access.ok) return access;
    // Clients come and go by themselves, so they are observed only if Muster's own probes leave a doubt.
    const isUncertain =
      checked.check.servers.some(hasUnknownChange) ||
      [...clientPorts(member.site).values()].some((port) => !acceptsRequests(access.value, port));
    const former = rejections.filter((it) => !rejectionsWithChange(member, checked).includes(it));
    const clients =
      this.#progress.state.clients ??
      (isUncertain ? await this.#clients.findClients(context.members.filter(isServing), former) : undefined);
    const isReachable = await this.#isReachable(member, context);
    return ok({ clients, isReachable, access: access.value });
  }

  /** Returns the ending if this stop must not happen. */
  async guard(stop: NextStop, checked: CheckedEnsemble, baseline: Baseline): Promise<RestartEnd | null> {
    return (
      this.#guardAgainstRejections(stop.member, checked, baseline) ??
      (await this.#guardSoleAccess(stop.member, checked, baseline)) ??
      this.#guardLastServer(stop, checked)
    );
  }

  /** A server that already runs with the change of this one must not reject clients. */
  #guardAgainstRejections(
    member: Member,
    checked: CheckedEnsemble,
    { clients }: Baseline,
  ): RestartEnd | null {
    if (clients === undefined || this.#progress.isAccepted(clientLossKey)) return null;
    const [restarted, rejections] = [
      serversWithChangeOf(member, checked),
      rejectionsWithChange(member, checked),
    ];
    this.#clients.ignoreLogged(restarted.map(nameOf), []);
    const losses = this.#clients.newRejections(clients, { restarted, rejections });
    const [first] = losses;
    if (first === undefined) return null;
    const changes = verdictOf(member, checked)?.pendingChanges ?? [];
    this.#progress.saveApplied(nameOf(first.member), changes, restarted.map(nameOf));
    return this.#endWithClientLoss(first, { losses, stayed: [] }, checked);
  }

  /** The last server that passes a probe must not get a change. */
  async #guardSoleAccess(member: Member, checked: CheckedEnsemble, baseline: Baseline) {
    const found = await findSoleAccess({ member, ...baseline }, checked, this.#environment);
    const losses = found.filter(({ key }) => !this.#progress.isAccepted(key));
    const [name, ...others] = new Set(losses.map(({ server }) => server));
    if (name === undefined) return null;
    this.#progress.saveApplied(name, verdictOf(member, checked)?.pendingChanges ?? [], others);
    const process = checked.processes.get(name)?.identity;
    return this.#endWithLoss({ name, process }, losses, [name, ...others]);
  }

  /** The stop must not leave the clients of an untested port without any server. */
  async #guardLastServer(stop: NextStop, checked: CheckedEnsemble): Promise<RestartEnd | null> {
    const server = nameOf(stop.member);
    // A person decides on one stop of one process, with the changes that were shown.
    const { obstacles = [], pendingChanges = [] } = verdictOf(stop.member, checked) ?? {};
    const shown = [...obstacles.map(({ what }) => what), ...pendingChanges].map(String);
    const id = shortId(server, checked.processes.get(server)?.identity ?? '', ...shown);
    const keyOf = ({ kind }: UntestedPort) => `untested ${kind} ${id}`;
    const found = await findUntestedPorts(stop, checked, this.#environment);
    const ports = found.filter((it) => !this.#progress.isAccepted(keyOf(it)));
    if (ports.length === 0) return null;
    this.#progress.save({ untested: ports.map(keyOf) });
    const texts = ports.map(({ port, others }) =>
      messages.lastServer({ server, port, others: memberNames(others) }),
    );
    const changed = serversWithChangeOf(stop.member, checked);
    const undo =
      changed.length > 0 ? [messages.ifUntestedFails({ servers: memberNames(changed), server })] : [];
    return { ...end('blocked', ...texts, messages.testPort, ...undo), hasLosses: true };
  }

  /** Saves what the new process must offer. Call this just before the stop. */
  expect(member: Member, checked: CheckedEnsemble, { clients, isReachable, access }: Baseline): void {
    const name = nameOf(member);
    const { loss, done, versions } = this.#progress.state;
    const { identity = '', running = {}, next = {} } = checked.processes.get(name) ?? {};
    if (loss?.name === name && versions?.[name]) this.#progress.expectAgain(name, next);
    else {
      const mayHideRemoval = doubtsOf(member, checked).some(({ settings }) => settings?.includes(anySetting));
      const expected = { ...next, isReachable, access, mayHideRemoval };
      this.#progress.saveVersions(name, { before: running, expected });
    }
    const others = serversWithChangeOf(member, checked).map(nameOf);
    // After a loss, the old process goes on rejecting clients until its stop.
    this.#clients.ignoreLogged(
      [...done, ...others, ...(loss?.name === name ? [] : [name])],
      checked.rejections,
    );
    this.#progress.saveApplied(name, verdictOf(member, checked)?.pendingChanges ?? [], others);
    this.#progress.save({ current: { name, process: identity, hasReturned: false }, clients });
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
    // A single failed connection does not count as a loss.
    const askTwice = async () =>
      (await this.#isReachable(member, context)) || this.#isReachable(member, context);
    const [isReachable, failure] = await Promise.all([
      expected.isReachable && askTwice(),
      this.testCommit(member),
    ]);
    const after = { ...running, isReachable };
    this.#progress.saveVersions(name, { before, expected, after });
    const lostAccess = await this.#findLostAccess(member, expected.access ?? []);
    const opened = expected.mayHideRemoval ? await this.#findOpenedPorts(member, expected.access ?? []) : [];
    const losses = [...lossesOf(name, { before, expected, after }), ...lostAccess, ...opened];
    const texts = losses.map(({ text }) => text);
    if (losses.some(({ key }) => !this.#progress.isAccepted(key))) {
      const isLockedOut = lostAccess.some(({ key }) => !isProbeFailure(key));
      const others = isLockedOut
        ? await this.#findOthersWithoutAccess(member, expected.access ?? [], checked)
        : [];
      return this.#endWithLoss({ name, process: identity }, losses, isLockedOut ? [name, ...others] : []);
    }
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

  #findLostAccess(member: Member, access: ClientAccess): Promise<readonly Loss[]> {
    return findLostAccess(nameOf(member), access, () => this.#environment.probeAccess(member));
  }

  /** An edit that Muster could not see may have removed the demand for a login. A confirmation covers that. */
  async #findOpenedPorts(member: Member, before: ClientAccess): Promise<readonly Loss[]> {
    const isOpen = (access: ClientAccess, port: string) =>
      acceptsRequests(
        access.filter(({ isSaved }) => !isSaved),
        port,
      );
    const closed = before.filter(
      (it) => !it.isSaved && it.stage === 'connection' && !isOpen(before, it.port),
    );
    if (closed.length === 0 || this.#progress.state.confirmed !== undefined) return [];
    const after = await this.#environment.probeAccess(member);
    // `findLostAccess` reports a probe that fails.
    return closed
      .filter(({ port }) => after.ok && isOpen(after.value, port))
      .map(({ port }) => ({
        key: `open ${port}`,
        text: messages.portOpened({ server: nameOf(member), port }),
      }));
  }

  /** Returns the other servers on which the same probes fail, and saves that they need the same undo. */
  async #findOthersWithoutAccess(member: Member, access: ClientAccess, checked: CheckedEnsemble) {
    const peers = checked.context.members.filter(
      (it) => it !== member && isServing(it) && !mayLoadChange(it, checked),
    );
    const names: string[] = [];
    for (const peer of peers)
      if ((await accessLostOn(peer, { member, access }, this.#environment)).length > 0)
        names.push(nameOf(peer));
    this.#progress.addToChangeOf(nameOf(member), names);
    return names;
  }

  #endWithLoss(
    { name, process }: { readonly name: string; readonly process: string | undefined },
    losses: readonly Loss[],
    lockedOut: readonly string[],
  ): RestartEnd {
    const done = this.#progress.state.done.filter((it) => it !== name);
    this.#progress.save({
      current: null,
      done,
      loss: { name, process, keys: losses.map(({ key }) => key), lockedOut: [...lockedOut] },
    });
    const texts = losses.map(({ text }) => text);
    return { ...end('failed', ...texts, messages.afterLoss({ servers: name })), hasLosses: true };
  }

  /**
   * The clients need not have tried every server with the change, so one that keeps none of them is named too. So is one
   * that logs the same new rejection. A server with an earlier version of the edit needs the undo, but without such a
   * rejection it is unknown whether it locks the clients out.
   */
  #endWithClientLoss(
    first: ClientLoss,
    { losses, stayed }: ClientFindings,
    checked: CheckedEnsemble,
  ): RestartEnd {
    const { processes, rejections, context } = checked;
    const name = nameOf(first.member);
    const seen = losses.map(({ member }) => nameOf(member));
    const keepsClients = (server: string) =>
      stayed.some(({ member, kind }) => nameOf(member) === server && kind === first.kind);
    const former = this.#progress.state.clients?.rejections;
    const recent = rejections.filter(
      (it) => it.isRecent && it.isOfProcess && former?.includes(it.cause) === false,
    );
    const causes = recent.flatMap(({ server, cause }) => (seen.includes(server) ? cause : []));
    const rejecting = recent.flatMap(({ server, cause }) => (causes.includes(cause) ? server : []));
    this.#progress.addToChangeOf(name, rejecting);
    const others = this.#progress
      .changeOf(name)
      .servers.filter((it) => !seen.includes(it) && !keepsClients(it));
    const earlier = context.members
      .filter((it) => hasPendingChange(it, checked))
      .map(nameOf)
      .filter((it) => others.includes(it) && !rejecting.includes(it));
    const same = others.filter((it) => !earlier.includes(it));
    const lossOn = (servers: readonly string[], message: typeof messages.sameChange) =>
      servers.length > 0 ? [{ key: clientLossKey, text: message({ servers: servers.join(', ') }) }] : [];
    const all = [...losses, ...lossOn(same, messages.sameChange), ...lossOn(earlier, messages.earlierChange)];
    return this.#endWithLoss({ name, process: processes.get(name)?.identity }, all, [
      ...new Set([...seen, ...same]),
    ]);
  }

  /** A client leaves a server at its stop, and may try it again only when a later one stops, so all are checked. */
  async #checkClients(checked: CheckedEnsemble): Promise<RestartEnd | null> {
    const { context, rejections } = checked;
    const { clients, done, applied = {} } = this.#progress.state;
    if (clients === undefined) return null;
    const serving = context.members.filter(isServing);
    const { losses, stayed } = await this.#clients.judge(clients, {
      serving,
      restarted: serving.filter((it) => [...done, ...Object.keys(applied)].includes(nameOf(it))),
      rejections,
    });
    const tested = [...new Set([...clients.tested, ...stayed.map(({ kind }) => kind)])];
    this.#progress.save({ clients: { ...clients, tested } });
    const open = losses.find(({ key }) => !this.#progress.isAccepted(key));
    if (open !== undefined) return this.#endWithClientLoss(open, { losses, stayed }, checked);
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
