// Vitest global setup: rebuilds stale bundles before tests that start processes.
import { make } from './make.js';

export default async function buildOnce(): Promise<void> {
  await make();
}
