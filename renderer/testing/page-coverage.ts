/** Under `npm run coverage -- --browser`, records which functions of the console's bundles Chromium has run. */
import { appendFileSync } from 'node:fs';
import type { CDPSession, Page } from 'playwright-core';

const file = process.env['TEST_PAGE_COVERAGE'];
/** A page loses its counters when it navigates or closes, so they are read often. */
const intervalMs = 500;
const sessions = new Map<Page, Promise<CDPSession>>();

export function recordCoverage(page: Page): void {
  if (file === undefined) return;
  sessions.set(page, startProfiler(page));
  const timer = setInterval(() => void savePage(page), intervalMs);
  page.once('close', () => {
    clearInterval(timer);
    sessions.delete(page);
  });
}

export async function saveCoverage(): Promise<void> {
  await Promise.all([...sessions.keys()].map(savePage));
}

async function startProfiler(page: Page): Promise<CDPSession> {
  const session = await page.context().newCDPSession(page);
  await session.send('Profiler.enable');
  await session.send('Profiler.startPreciseCoverage');
  return session;
}

/** Appends a line for each function that ran: the path of its script, its offset there and its name. */
async function savePage(page: Page): Promise<void> {
  const session = await sessions.get(page);
  if (session === undefined || file === undefined) return;
  const { result } = await session.send('Profiler.takePreciseCoverage').catch((error: unknown) => {
    if (/closed|navigated/.test(String(error))) return { result: [] };
    throw error;
  });
  const lines = result
    .filter(({ url }) => url.includes('/assets/'))
    .flatMap(({ url, functions }) =>
      functions.flatMap(({ functionName, ranges: [range] }) =>
        range?.count ? [`${new URL(url).pathname} ${range.startOffset} ${functionName}\n`] : [],
      ),
    );
  appendFileSync(file, lines.join(''));
}
