/** Collects the events of a failure's sequence diagram. Those of ZooKeeper are read from the servers' logs. */

import type { ApiError } from '#api/errors.ts';
import type { Diagram } from '#api/history/accounts.ts';
import { ok, type Result } from '#base/result.ts';
import type { AccountSource } from './account-source.ts';
import { buildDiagram, stepEvent } from './diagram.ts';
import type { Failure } from './failure.ts';
import { readVotes } from './zookeeper-votes.ts';

/** The members can react to a cause this long before the supervisor learns of it. */
export const earlyStepsMs = 500;

export async function readDiagram(
  source: AccountSource,
  failure: Failure,
): Promise<Result<Diagram, ApiError>> {
  const { engine } = source.view();
  const { steps, marks, clockOffsetMs, leaderBefore, downBefore } = failure;
  const range = { fromMs: failure.atMs - earlyStepsMs, toMs: failure.endedAtMs ?? source.nowMs() };
  const recorded =
    engine === 'zookeeper'
      ? await readVotes(source.readLogs, range)
      : ok({
          omitted: steps.omitted,
          events: steps.events.map((step) => stepEvent(engine, step, clockOffsetMs)),
        });
  if (!recorded.ok) return recorded;
  const { events, omitted } = recorded.value;
  const members = [...failure.members].toSorted((a, b) => a - b);
  return ok(buildDiagram({ members, leaderBefore, downBefore, marks: marks.events, events, omitted }));
}
