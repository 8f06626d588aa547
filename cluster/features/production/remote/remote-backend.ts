/**
 * The console backend for a remote ensemble. It supports what a client session and four-letter words allow,
 * and rejects commands that require members managed by Muster.
 */

import { type CommandInput, type CommandOutput, isCommandName, isWriteCommand } from '#api/commands.ts';
import type { ApiError, Outcome } from '#api/errors.ts';
import type { ZnodeLifetime } from '#api/tree/tree-listing.ts';
import type { View } from '#api/views.ts';
import { chrootOf } from '#base/connect-string.ts';
import { fail, ok } from '#base/result.ts';
import type { Stop } from '#base/scope.ts';
import type { Backend } from '#control/console-server/backend.ts';
import { connectionHandlers } from '#control/console-server/connection-handlers.ts';
import { apiFailure } from '#control/console-server/failures.ts';
import { dispatchCommand, type Handlers } from '#control/console-server/handlers.ts';
import type { ConsoleConnections, LocalInstances } from '#control/console-server/ports.ts';
import type { Feed, FeedSink } from '#control/console-server/subscription.ts';
import { errorFeed, throttledFeed } from '#control/console-server/subscription.ts';
import type { SshTunnel } from '#features/production/connections/access/ssh-tunnel.ts';
import { unsupportedForRemote } from '#features/production/connections/failures.ts';
import type { ConnectionBackups } from '#features/production/outage/backups/connection-backups.ts';
import { openEventFeed, recentEvents } from '#features/shared/inspect/event-feed.ts';
import { openMetricsFeed } from '#features/shared/metrics/feed.ts';
import { openWorkloadFeed } from '#features/shared/workload/feed.ts';
import { znodeHandlers } from '#features/shared/znodes/client/handlers.ts';
import { openZnodesFeed } from '#features/shared/znodes/feeds.ts';
import { remoteMessages } from '#i18n/messages/remote.en.ts';
import { serverMessages } from '#i18n/messages/server.en.ts';
import type { GameDayService } from './game-day/game-day-service.ts';
import type { HostLogs } from './hosts/host-logs.ts';
import type { RemoteEnsemble } from './remote-ensemble.ts';
import { withZooKeeperAdvice } from './tree/advice.ts';
import type { RemoteTree } from './tree/remote-tree.ts';

export interface RemoteServices {
  readonly ensemble: RemoteEnsemble;
  readonly tunnel: SshTunnel | null;
  readonly gameDay: GameDayService;
  readonly backups?: ConnectionBackups | undefined;
  readonly logs?: HostLogs | undefined;
  readonly tree: RemoteTree;
  readonly localInstances: LocalInstances;
  readonly connections: ConsoleConnections;
}

function remoteHandlers(services: RemoteServices): Handlers {
  const { ensemble, tree, connections, localInstances } = services;
  return {
    ...connectionHandlers(connections, localInstances),
    ...znodeHandlers(ensemble.znodes),
    ...tree.singleWriteHandlers(ensemble.znodes),
    ...services.gameDay.handlers,
    ...services.backups?.handlers,
    ...services.logs?.handlers,
    'connection.protect': async (input) => ensemble.protect(input),
    ...ensemble.sessions.handlers(ensemble.znodes),
    'remote.dismissLoss': async () => ensemble.acceptLoss(),
    'remote.read': async () => ok(await ensemble.test()),
    'timeline.read': async ({ after, isPaged }) => ok(recentEvents(ensemble, after, isPaged)),
    'lanes.read': async (input) => ok(ensemble.monitor.lanes.read(input, ensemble.events(0), Date.now())),
    'words.read': async ({ member, word }) => {
      const response = await ensemble.servers.sendWord(member, word);
      if (response.ok) return response;
      const { problem, message } = response.error;
      return fail({
        ...apiFailure('refused', remoteMessages.queryFailed({ server: member, problem: message }), {
          problem,
        }),
        meaning: remoteMessages.queryFailedDetail,
        todo: remoteMessages.queryFailedAdvice,
      });
    },
    'znode.acls': (input) => readAcls(input, services),
    'tree.children': (input) => listChildren(input, services),
    'tree.natures': (input) => readLifetimes(input, services),
    ...tree.handlers,
  };
}

export function remoteBackend(services: RemoteServices): Backend {
  return {
    purpose: 'foreign',
    async execute({ name, input }) {
      const handlers = remoteHandlers(services);
      const isWrite = isCommandName(name) && name in handlers && isWriteCommand(name);
      if (isWrite && services.ensemble.protection === 'readOnly')
        return fail(apiFailure('readOnly', remoteMessages.readOnlyConnection({ command: name }), { name }));
      const outcome = await dispatchCommand(handlers, { name, input }, (facts) =>
        unsupportedForRemote(serverMessages.unsupportedCommand(facts)),
      );
      return outcome.ok
        ? outcome
        : fail(withZooKeeperAdvice(await withChrootAdvice(outcome.error, services), input));
    },
    openFeed: (view, sink) => openFeed(view, { services, sink }),
  };
}

function openFeed(
  view: View,
  { services, sink }: { readonly services: RemoteServices; readonly sink: FeedSink },
): Feed {
  switch (view.kind) {
    case 'foreign':
      return openConnectionFeed(services, sink);
    case 'workload':
      return openWorkloadFeed(services.gameDay, sink);
    case 'events':
      return openEventFeed(view.after, { supervisor: services.ensemble, sink });
    case 'metrics':
      return openMetricsFeed(services.ensemble.monitor.metrics, sink);
    case 'changes':
    case 'znode':
    case 'children':
      return openZnodesFeed(view, { znodes: services.ensemble.znodes, sink });
    default:
      return errorFeed(sink, unsupportedForRemote(remoteMessages.unsupportedView));
  }
}

/** Under a missing chroot, every path is missing, and creating a parent does not help. */
async function withChrootAdvice(error: ApiError, { ensemble }: RemoteServices): Promise<ApiError> {
  const chroot = chrootOf(ensemble.connection.servers);
  if (error.code !== 'noNode' || chroot === '') return error;
  const root = await ensemble.znodes.stat({ path: '/' });
  if (root.ok || root.error.code !== 'noNode') return error;
  return {
    ...error,
    meaning: remoteMessages.chrootMissing({ chroot }),
    todo: remoteMessages.chrootMissingAdvice,
  };
}

/** A stat identifies ephemeral znodes only, not containers or TTL znodes. */
function lifetimeOf(ephemeralOwner: string | undefined): ZnodeLifetime | null {
  if (ephemeralOwner === undefined || ephemeralOwner === '0') return null;
  return { kind: 'ephemeral', ttlMs: null, owner: null };
}

async function listChildren(
  input: CommandInput<'tree.children'>,
  { ensemble }: RemoteServices,
): Outcome<CommandOutput<'tree.children'>> {
  const listing = await ensemble.znodes.listing(input);
  if (!listing.ok) return listing;
  const children = listing.value.children.map((child) => ({
    ...child,
    nature: lifetimeOf(child.stat?.ephemeralOwner),
  }));
  return ok({ ...listing.value, children });
}

async function readLifetimes(
  { paths }: CommandInput<'tree.natures'>,
  { ensemble }: RemoteServices,
): Outcome<CommandOutput<'tree.natures'>> {
  const stats = await Promise.all(paths.map((path) => ensemble.znodes.stat({ path })));
  return ok(stats.map((result) => (result.ok ? lifetimeOf(result.value.stat.ephemeralOwner) : null)));
}

async function readAcls(
  { paths }: CommandInput<'znode.acls'>,
  { ensemble }: RemoteServices,
): Outcome<CommandOutput<'znode.acls'>> {
  const results = await Promise.all(paths.map((path) => ensemble.znodes.acl({ path })));
  return ok(results.map((result) => (result.ok ? result.value.acl : null)));
}

/** The live view of a connection: its servers, its session and its SSH tunnel. */
function openConnectionFeed(
  { ensemble, tunnel }: { readonly ensemble: RemoteEnsemble; readonly tunnel: SshTunnel | null },
  sink: FeedSink,
): Feed {
  const onChange = (listener: () => void): Stop => {
    const stops = [ensemble.onChange(listener), tunnel?.onChange(listener)];
    return () => {
      for (const stop of stops) stop?.();
    };
  };
  return throttledFeed(sink, { onChange }, () => ({
    view: 'foreign',
    foreign: { ...ensemble.view(), ...(tunnel && { tunnel: tunnel.state }) },
  }));
}
