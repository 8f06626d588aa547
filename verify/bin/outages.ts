/** `npm run outages`: breaks Apache ZooKeeper servers to test `muster diagnose` and its plans. */
import { runOutages } from '../outage-runs/run.ts';
import { scenarios } from '../outage-runs/scenarios.ts';

// A scenario's servers are still running when it returns. They end with this process's PID namespace.
process.exit(await runOutages(scenarios));
