/** Opens the feed for each kind of subscription. */

import type { View } from '../api/views.ts';
import { unreachable } from '../base/assert.ts';
import { serverMessages } from '../base/i18n/messages/server.en.ts';
import { openLogFeed } from '../ops/inspect/log-feed.ts';
import { openTimelineFeed } from '../ops/inspect/timeline-feed.ts';
import { openMetricsFeed } from '../ops/metrics/feed.ts';
import type { MetricRecorder } from '../ops/metrics/recorder.ts';
import type { EnsembleRecorder } from '../ops/recording/recorder.ts';
import { openWorkloadFeed } from '../ops/workload/feed.ts';
import { openZnodesFeed } from '../ops/znodes/feeds.ts';
import { apiFailure } from '../server/failures.ts';
import type { Handlers } from '../server/handlers.ts';
import type {
  CommandInterceptor,
  ConsoleConnections,
  ConsoleDrills,
  ConsoleNeighbours,
  ConsoleSupervisor,
  Znodes,
} from '../server/ports.ts';
import type { Feed, FeedSink } from '../server/subscription.ts';
import { throttledFeed, troubledFeed } from '../server/subscription.ts';

/** The services that commands and feeds use. */
export interface Sources {
  readonly handlers: Handlers;
  readonly supervisor: ConsoleSupervisor;
  readonly znodes: Znodes;
  readonly drills: ConsoleDrills;
  readonly metrics: MetricRecorder;
  readonly neighbours: ConsoleNeighbours;
  readonly connections: ConsoleConnections;
  readonly recorder: EnsembleRecorder;
  /** Set only in a drill. */
  readonly interceptor: CommandInterceptor | null;
}

export function openFeed(
  view: View,
  { sources, sink }: { readonly sources: Sources; readonly sink: FeedSink },
): Feed {
  switch (view.kind) {
    case 'ensemble':
      return throttledFeed(sink, sources.supervisor, () => ({
        view: 'ensemble',
        ensemble: sources.supervisor.view(),
      }));
    case 'timeline':
      return openTimelineFeed(view.after, { supervisor: sources.supervisor, sink });
    case 'log':
      return openLogFeed(view.members, { supervisor: sources.supervisor, sink });
    case 'znode':
    case 'children':
    case 'changes':
      return openZnodesFeed(view, { znodes: sources.znodes, sink });
    case 'workload':
      return openWorkloadFeed(sources.supervisor.workload, sink);
    case 'drill':
      return throttledFeed(sink, sources.drills, () => ({ view: 'drill', run: sources.drills.read() }));
    case 'metrics':
      return openMetricsFeed(sources.metrics, sink);
    case 'foreign':
      return troubledFeed(sink, apiFailure('refused', serverMessages.remoteOnly));
    default:
      return unreachable(view);
  }
}
