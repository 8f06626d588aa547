/** Runs a workload in the test process, connected to selected members. */
import { join } from 'node:path';
import { expect } from 'vitest';
import { workloadRequest } from '#api/workload/workload.ts';
import type { Supervisor } from '#app/supervisor.ts';
import { launchWorkload } from '#features/shared/workload/worker/workload.ts';
import { connectionStringFor, convergedDigests } from './ensemble-queries.ts';

/** Longer than an election plus a restart. Slower operations count as failed. */
const deadlineMs = 15_000;

/** Each workload writes to its own subtree. */
export async function startWorkloadOn(supervisor: Supervisor, ids: readonly number[]) {
  const name = ids.join('-');
  let failedWrites = 0;
  const workload = await launchWorkload({
    request: { ...workloadRequest.parse({ operationsPerSecond: 100, deadlineMs }), seed: name },
    servers: connectionStringFor(supervisor.view(), ids),
    historyFile: join(supervisor.dataFolder, `history-${name}.jsonl`),
    onSecond: ({ writes }) => {
      failedWrites += writes.failed;
    },
  });
  return {
    acknowledged: () => workload.totals.acknowledged,
    failedWrites: () => failedWrites,
    verify: workload.stopAndCheck.bind(workload),
  };
}

type TestWorkload = Awaited<ReturnType<typeof startWorkloadOn>>;

/** Stops the workloads, then checks that every member has all acknowledged writes and the same digest. */
export async function expectNothingLost(
  supervisor: Supervisor,
  workloads: readonly TestWorkload[],
): Promise<void> {
  const members = supervisor.view().members.map(({ id }) => id);
  const readable = members.map((id) => ({
    name: `${id}`,
    server: connectionStringFor(supervisor.view(), [id]),
  }));
  for (const workload of workloads)
    expect(await workload.verify(readable)).toMatchObject({
      lostCount: 0,
      phantom: 0,
      duplicate: 0,
      broken: [],
      unread: [],
      linearizability: { verdict: 'ok' },
    });
  expect(new Set(await convergedDigests(supervisor)).size).toBe(1);
}
