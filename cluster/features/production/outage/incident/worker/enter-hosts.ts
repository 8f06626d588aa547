/** The one way in which a recovery and a rolling restart reach hosts: it identifies, locks, admits and releases them. */
import type { Outcome } from '#api/errors.ts';
import { fail, ok } from '#base/result.ts';
import { connectConsole } from '#control/console-server/console-client.ts';
import { apiFailure } from '#control/console-server/failures.ts';
import { readInstances } from '#control/console-server/instance-file.ts';
import { hostContext, instancesFolder } from '#control/console-server/state-folder.ts';
import type { Host, HostOptions } from '#features/production/outage/hosts/host.ts';
import { openHosts } from '#features/production/outage/hosts/open-hosts.ts';
import { sourceKey } from '#features/production/outage/hosts/sources.ts';
import { admitHosts } from '#features/production/outage/incident/admit-hosts.ts';
import { DeferredInterruption } from '#features/production/outage/incident/deferred-interruption.ts';
import { localEnsembleOf } from '#features/production/outage/incident/local-ensemble.ts';
import { restoreMessages } from '#i18n/envelope.ts';
import { type DisplayText, uniqueTexts } from '#i18n/message.ts';
import { incidentErrors, incidentMessages as messages } from '#i18n/messages/incident.en.ts';
import { memberHost } from './member-host.ts';
import { hostOptions, type Session, showNotice } from './session.ts';

export interface Entry {
  /** The sources come from the person, and never from the incident's folder. */
  readonly sources: readonly string[];
  readonly sudo: boolean;
  readonly purpose: 'recovery' | 'restart' | 'check';
}

export interface EnteredHosts {
  readonly hosts: readonly Host[];
  /** Decides when an interruption ends their commands. */
  readonly interruption: DeferredInterruption;
}

type Released<End> = End & { readonly paused: readonly DisplayText[] };

/** Throws `Refusal` if a collection shows a server that this run must not change. */
export function enterHosts<End extends object>(
  session: Session,
  { sources, sudo, purpose }: Entry,
  work: (entered: EnteredHosts) => Outcome<End>,
): Outcome<Released<End>> {
  const { incident, operator, protection } = session;
  const interruption = new DeferredInterruption(session.signal);
  const options = {
    ...hostOptions(session, sudo),
    signal: interruption.signal,
    isUninterruptible: () => interruption.isDeferred,
  };
  return withOpenHosts({ sources, incident: incident.id }, options, async (hosts) => {
    const ids = hosts.map(({ id }) => id);
    const keys = ids.map(sourceKey);
    const before = incident.state.hosts;
    const { restart } = incident.state;
    const hasEarlierWork =
      purpose === 'recovery' || Boolean(restart?.current) || Boolean(restart?.done.length);
    // The same source names another server in another Docker or Kubernetes context.
    const areOtherServers = before.length > 0 && !before.some((id) => keys.includes(sourceKey(id)));
    if (hasEarlierWork && areOtherServers)
      return fail(incidentErrors.otherServers({ folder: incident.folder, hosts: before.join(', ') }));
    // A check changes nothing, and must not keep a recovery from starting.
    if (purpose !== 'check') {
      const locked = incident.lockServers(keys);
      if (!locked.ok) return locked;
      const isNew = purpose === 'recovery' && incident.progress.value.latest === null;
      admitHosts(hosts, { incident, protection, isNew }, options);
    }
    const hostNames = Object.fromEntries(hosts.map(({ id, name }) => [id, name]));
    incident.update({ hosts: ids, hostNames, sudo });
    incident.progress.begin();
    for (const context of new Set(hosts.flatMap((host) => host.context ?? [])))
      operator.report(messages.context({ context }));
    return thenRelease(session, hosts, () => work({ hosts, interruption }));
  });
}

/** Releases the hosts however `work` ends, and reports what remains paused or created. */
async function thenRelease<End extends object>(
  session: Session,
  hosts: readonly Host[],
  work: () => Outcome<End>,
): Outcome<Released<End>> {
  const paused: DisplayText[] = [];
  try {
    const ended = await work();
    return ended.ok ? ok({ ...ended.value, paused }) : ended;
  } finally {
    for (const host of hosts) paused.push(...(await host.release()));
    for (const text of uniqueTexts(paused)) showNotice(session, text);
  }
}

/** The servers of a local ensemble are stopped and started through its console. `incident` is the id of the incident. */
async function withOpenHosts<Value>(
  { sources, incident }: { readonly sources: readonly string[]; readonly incident: string },
  options: HostOptions,
  use: (hosts: readonly Host[]) => Outcome<Value>,
): Outcome<Value> {
  const local = localEnsembleOf(sources);
  if (local === null) {
    const opened = await openHosts(sources, options);
    return opened.ok ? use(opened.value) : opened;
  }
  const { dataFolder, members } = local;
  const instance = readInstances(instancesFolder(hostContext())).find((it) => it.dataFolder === dataFolder);
  if (instance === undefined) return fail(incidentErrors.ensembleNotRunning({ folder: dataFolder }));
  const client = await connectConsole({ ...instance, connectTimeoutMs: 60_000, revive: restoreMessages });
  if (!client.ok) return fail(apiFailure('operationFailed', client.error.why));
  try {
    // An unassisted drill refuses this command, so nothing is collected from it.
    const marked = instance.drill === null ? null : await client.value.command('drill.assist', { incident });
    if (marked?.ok === false) return marked;
    return await use(members.map((member) => memberHost(member, dataFolder, client.value, options)));
  } finally {
    client.value.close();
  }
}
