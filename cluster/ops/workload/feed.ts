/** The workload, live: what is known at first, then second by second. */
import type { WorkloadView } from '../../api/workload.ts';
import type { ConsoleWorkload } from '../../server/ports.ts';
import type { Feed, FeedSink } from '../../server/subscription.ts';

export function openWorkloadFeed(workload: ConsoleWorkload, sink: FeedSink): Feed {
  /** Beginning of the last second that was sent. */
  let sentMs = 0;

  function send(as: 'snapshot' | 'delta'): void {
    const view: WorkloadView = workload.view();
    const seconds = as === 'snapshot' ? view.seconds : view.seconds.filter(({ atMs }) => atMs > sentMs);
    if (sink[as]({ view: 'workload', workload: { ...view, seconds } }))
      sentMs = view.seconds.at(-1)?.atMs ?? 0;
  }

  let request = workload.view().request;
  send('snapshot');
  const stop = workload.onChange(() => {
    // Another workload has begun: the seconds known are not its own.
    const isSame = workload.view().request === request;
    request = workload.view().request;
    send(isSame ? 'delta' : 'snapshot');
  });
  return { resync: () => send('snapshot'), stop };
}
