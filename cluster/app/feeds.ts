/** Opens the feed for each kind of subscription. */

import type { View } from '#api/views.ts';
import { unreachable } from '#base/assert.ts';
import { apiFailure } from '#control/console-server/failures.ts';
import type { Handlers } from '#control/console-server/handlers.ts';
import type {
  CommandInterceptor,
  ConsoleConnections,
  ConsoleDrills,
  ConsoleSupervisor,
  LocalInstances,
  Znodes,
} from '#control/console-server/ports.ts';
import type { Feed, FeedSink } from '#control/console-server/subscription.ts';
import { errorFeed, throttledFeed } from '#control/console-server/subscription.ts';
import { openLogFeed } from '#features/practice/inspect/log-feed.ts';
import type { EnsembleRecorder } from '#features/practice/recording/recorder.ts';
import { openEventFeed } from '#features/shared/inspect/event-feed.ts';
import { openMetricsFeed } from '#features/shared/metrics/feed.ts';
import type { MetricRecorder } from '#features/shared/metrics/recorder.ts';
import { openWorkloadFeed } from '#features/shared/workload/feed.ts';
import { openZnodesFeed } from '#features/shared/znodes/feeds.ts';
import { copiesErrors } from '#i18n/messages/copies.en.ts';
import { serverMessages } from '#i18n/messages/server.en.ts';

/** The services that commands and feeds use. */
export interface InstanceServices {
  readonly handlers: Handlers;
  readonly supervisor: ConsoleSupervisor;
  readonly znodes: Znodes;
  readonly drills: ConsoleDrills;
  readonly metrics: MetricRecorder;
  readonly localInstances: LocalInstances;
  readonly connections: ConsoleConnections;
  readonly recorder: EnsembleRecorder;
  /** Set only in a drill. */
  readonly interceptor: CommandInterceptor | null;
}

export function openFeed(
  view: View,
  { services, sink }: { readonly services: InstanceServices; readonly sink: FeedSink },
): Feed {
  switch (view.kind) {
    case 'ensemble':
      return throttledFeed(sink, services.supervisor, () => ({
        view: 'ensemble',
        ensemble: services.supervisor.view(),
      }));
    case 'events':
      return openEventFeed(view.after, { supervisor: services.supervisor, sink });
    case 'log':
      return openLogFeed(view.members, { supervisor: services.supervisor, sink, count: view.count });
    case 'znode':
    case 'children':
    case 'changes':
      return openZnodesFeed(view, { znodes: services.znodes, sink });
    case 'workload':
      return openWorkloadFeed(services.supervisor.workload, sink);
    case 'drill':
      return throttledFeed(sink, services.drills, () => ({ view: 'drill', run: services.drills.read() }));
    case 'metrics':
      return openMetricsFeed(services.metrics, sink);
    case 'foreign':
      return errorFeed(sink, apiFailure('refused', serverMessages.remoteOnly));
    case 'copies':
      return errorFeed(sink, copiesErrors.notOpen());
    default:
      return unreachable(view);
  }
}
