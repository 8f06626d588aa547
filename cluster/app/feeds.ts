/** Opens the feed for each kind of subscription. */

import type { View } from '../api/views.ts';
import { unreachable } from '../base/assert.ts';
import { serverMessages } from '../base/i18n/messages/server.en.ts';
import { consoleEnsemblePeriodMs } from '../base/limits.ts';
import { openLogFeed } from '../ops/inspect/log-feed.ts';
import { openTimelineFeed } from '../ops/inspect/timeline-feed.ts';
import { openMetricsFeed } from '../ops/metrics/feed.ts';
import type { MetricRecorder } from '../ops/metrics/recorder.ts';
import type { EnsembleRecorder } from '../ops/recording/recorder.ts';
import { openWorkloadFeed } from '../ops/workload/feed.ts';
import { openZnodesFeed } from '../ops/znodes/feeds.ts';
import { apiFailure } from '../server/failures.ts';
import type { Handlers } from '../server/handlers.ts';
import { createPace } from '../server/pace.ts';
import type {
  CommandInterceptor,
  ConsoleConnections,
  ConsoleDrills,
  ConsoleNeighbours,
  ConsoleSupervisor,
  Znodes,
} from '../server/ports.ts';
import type { Feed, FeedSink } from '../server/subscription.ts';
import { troubledFeed } from '../server/subscription.ts';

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
      return openEnsembleFeed(sources.supervisor, sink);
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
      return openDrillFeed(sources.drills, sink);
    case 'metrics':
      return openMetricsFeed(sources.metrics, sink);
    case 'foreign':
      return troubledFeed(sink, apiFailure('refused', serverMessages.thisEnsembleNo));
    default:
      return unreachable(view);
  }
}

function openEnsembleFeed(supervisor: ConsoleSupervisor, sink: FeedSink): Feed {
  const content = () => ({ view: 'ensemble', ensemble: supervisor.view() }) as const;
  const pace = createPace(consoleEnsemblePeriodMs, () => sink.delta(content()));
  const unlisten = supervisor.onChange(pace.request);
  sink.snapshot(content());
  return {
    resync: () => sink.snapshot(content()),
    stop() {
      unlisten();
      pace.stop();
    },
  };
}

function openDrillFeed(drills: ConsoleDrills, sink: FeedSink): Feed {
  const content = () => ({ view: 'drill', run: drills.read() }) as const;
  const pace = createPace(consoleEnsemblePeriodMs, () => sink.delta(content()));
  const unlisten = drills.onChange(pace.request);
  sink.snapshot(content());
  return {
    resync: () => sink.snapshot(content()),
    stop() {
      unlisten();
      pace.stop();
    },
  };
}
