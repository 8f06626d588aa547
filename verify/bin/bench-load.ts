/** The benchmark's load generator process. Runs one `LoadPlan` at a time, or a minimal server. */
import type { LoadPlan, LoadResponse } from '../bench/generators/load-plan.ts';
import { type MinimalServerOptions, startMinimalServer } from '../bench/generators/minimal-server.ts';
import { runLoad } from '../bench/generators/run-load.ts';

if (process.send === undefined) {
  process.stderr.write('The benchmark starts the load generator. Run `npm run bench`.\n');
  process.exit(2);
}

process.on('message', (task: LoadPlan | ({ readonly kind: 'serve' } & MinimalServerOptions)) => {
  if (task.kind === 'serve') void startMinimalServer(task).then((ports) => process.send?.(ports));
  else void runPlan(task);
});
process.on('disconnect', () => process.exit(0));

async function runPlan(plan: LoadPlan): Promise<void> {
  try {
    send({ kind: 'done', result: await runLoad(plan) });
  } catch (failure) {
    send({ kind: 'failed', what: failure instanceof Error ? failure.message : String(failure) });
  }
}

function send(message: LoadResponse): void {
  process.send?.(message);
}
