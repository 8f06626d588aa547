// Runs `npm run dev` in a copy of the source, and edits a component while its console is open.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { repositoryRoot } from '#build/make.js';
import { hasChromium, launchChromium } from '#renderer/testing/chromium.ts';
import { readReadyLine } from '#renderer/testing/live-console.ts';
import { takePageErrors } from '#renderer/testing/page-errors.ts';

it.skipIf(!hasChromium)(
  "applies an edit without a reload, and reports React's warnings",
  { tags: ['exhaustive', 'posix'], timeout: 300_000 },
  async () => {
    const folder = mkdtempSync(join(tmpdir(), 'muster-dev-'));
    for (const name of [
      'build',
      'cluster',
      'electron',
      'renderer',
      'verify',
      'package.json',
      'tsconfig.json',
    ])
      cpSync(join(repositoryRoot, name), join(folder, name), { recursive: true });
    symlinkSync(join(repositoryRoot, 'node_modules'), join(folder, 'node_modules'));
    const dev = spawn('npm', ['run', '-s', 'dev', '--', '--no-open', '--json', '--client-port', '0'], {
      cwd: folder,
      env: { ...process.env, NODE_ENV: undefined, MUSTER_HOME: join(folder, 'home') },
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    const exited = once(dev, 'exit');
    onTestFinished(async () => {
      dev.kill();
      await exited;
      rmSync(folder, { recursive: true });
    });
    const browser = await launchChromium();
    onTestFinished(() => browser.close());
    const page = await browser.newPage({ locale: 'en-US' });
    page.setDefaultTimeout(200_000);
    await page.goto((await readReadyLine(dev)).console);
    await page.getByRole('button', { name: /^Member \d: Leader/ }).waitFor();
    const loadedAtMs = await page.evaluate(() => performance.timeOrigin);

    const file = join(folder, 'renderer/ui/panel.tsx');
    writeFileSync(file, readFileSync(file, 'utf8').replace('{props.aside}', '{[<p>Edited</p>]}'));
    await page.getByText('Edited').first().waitFor();
    expect(await page.evaluate(() => performance.timeOrigin)).toBe(loadedAtMs);
    expect(takePageErrors()).toEqual([expect.stringContaining('unique "key" prop')]);

    await page.close();
    dev.kill('SIGINT');
    expect(await exited).toEqual([0, null]);
  },
);
