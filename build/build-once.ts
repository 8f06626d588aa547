// Vitest global setup: rebuilds stale bundles before tests that start processes.
import type { TestProject } from 'vitest/node';
import { make } from './make.js';

export default async function buildOnce({ config }: TestProject): Promise<void> {
  await make();
  if (config.env['TEST_BUILD'] === 'development')
    await make({ only: ['renderer', 'node'], mode: 'development' });
}
