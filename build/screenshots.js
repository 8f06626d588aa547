// `npm run screenshots`: captures each console screen on a real ensemble, in both themes and languages.
import { execFile, spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { parseArgs, promisify } from 'node:util';
import { chromium } from 'playwright-core';
import { make, repositoryRoot } from './make.js';
import { readArguments } from './read-arguments.js';
import { sampleDataCommands, scenes } from './screenshot-scenes.js';

const usage = `npm run screenshots -- [--scene NAME]… [--theme light|dark] [--language en|zh] [--width PIXELS] [--height PIXELS]
Writes screenshots/SCENE-THEME-LANGUAGE-WIDTH.png. Scenes: ${Object.keys(scenes).join(', ')}`;

const cliOptions = readArguments(usage, () => {
  const { values } = parseArgs({
    options: {
      scene: { type: 'string', multiple: true, default: Object.keys(scenes) },
      theme: { type: 'string', multiple: true, default: ['light', 'dark'] },
      language: { type: 'string', multiple: true, default: ['en', 'zh'] },
      width: { type: 'string', default: '1440' },
      height: { type: 'string', default: '900' },
    },
  });
  const unknown = values.scene.filter((name) => !Object.hasOwn(scenes, name));
  if (unknown.length > 0) throw new Error(`unknown scene: ${unknown.join(', ')}`);
  return values;
});

const stepTimeoutMs = 15_000;
const folder = join(repositoryRoot, 'screenshots');
const program = join(repositoryRoot, 'dist/node/muster.js');
const run = promisify(execFile);

/** @param {import('node:child_process').ChildProcess} instance */
async function readConsoleUrl(instance) {
  if (instance.stdout === null) throw new Error('muster up has no stdout pipe');
  for await (const line of createInterface(instance.stdout)) return String(JSON.parse(line).console);
  throw new Error('muster up exited before it was ready');
}

/** @typedef {{ address: string, muster: import('./screenshot-scenes.js').Muster }} Ensemble */

/**
 * @param {import('playwright-core').Browser} browser
 * @param {Ensemble & { theme: string, language: string }} options
 */
async function captureScenes(browser, { address, muster, theme, language }) {
  const context = await browser.newContext({
    viewport: { width: Number(cliOptions.width), height: Number(cliOptions.height) },
    locale: language === 'zh' ? 'zh-CN' : 'en-US',
    colorScheme: theme === 'dark' ? 'dark' : 'light',
    reducedMotion: 'reduce',
  });
  const page = await context.newPage();
  page.setDefaultTimeout(stepTimeoutMs);
  page.on('console', (message) => message.type() === 'error' && console.error(`page: ${message.text()}`));
  page.on('pageerror', (error) => console.error(`page: ${error.message}`));
  for (const name of cliOptions.scene) {
    const scene = scenes[name];
    if (scene === undefined) continue;
    // A drill or a remote connection leaves the page on another console.
    if (new URL(page.url()).origin !== new URL(address).origin) {
      await page.goto(address);
      await page.locator('main').waitFor();
    }
    // Close any dialog, menu or terminal left open by the previous scene.
    await page.keyboard.press('Escape');
    await page.evaluate(`document.querySelector('nav [aria-pressed=true]')?.click()`);
    await page.evaluate(`location.hash = ${JSON.stringify(scene.hash)}`);
    await page.waitForTimeout(800);
    await page.locator('main .lucide-loader-circle').first().waitFor({ state: 'detached' });
    await page.waitForTimeout(800);
    // Capture a failed scene too: the image shows where it stopped.
    await scene.prepare?.(page, muster).catch((failure) => {
      console.error(`${name}: ${failure.message.split('\n')[0]}`);
      process.exitCode = 1;
    });
    const file = join(folder, `${name}-${theme}-${language}-${cliOptions.width}.png`);
    await page.screenshot({ path: file });
    console.log(file);
  }
  await context.close();
}

/**
 * Runs `action` with a temporary ensemble that holds sample data.
 * @param {(ensemble: Ensemble) => Promise<void>} action
 */
async function withEnsemble(action) {
  const home = mkdtempSync(join(tmpdir(), 'muster-'));
  const env = { ...process.env, MUSTER_HOME: home, MUSTER_COMMAND: 'muster' };
  const flags = [
    'up',
    '--no-open',
    '--json',
    '--terminal',
    '--client-port',
    '0',
    '--data',
    join(home, 'data'),
  ];
  const instance = spawn(process.execPath, [program, ...flags], {
    env,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  try {
    const address = await readConsoleUrl(instance);
    /** @type {Ensemble['muster']} */
    const muster = (...args) =>
      run(process.execPath, [program, ...args], { env: { ...env, MUSTER_DATA: join(home, 'data') } });
    for (const args of sampleDataCommands(home)) await muster(...args);
    await action({ address, muster });
  } finally {
    const exited = new Promise((resolve) => instance.once('exit', resolve));
    instance.kill('SIGTERM');
    await exited;
    rmSync(home, { recursive: true, force: true });
  }
}

await make({ only: ['renderer', 'node'] });
mkdirSync(folder, { recursive: true });
const browser = await chromium.launch({
  executablePath: process.env['CHROMIUM_PATH'] ?? '/usr/bin/chromium',
  args: ['--no-sandbox', '--disable-background-networking'],
});
try {
  for (const theme of cliOptions.theme) {
    for (const language of cliOptions.language) {
      await withEnsemble((ensemble) => captureScenes(browser, { ...ensemble, theme, language }));
    }
  }
} finally {
  await browser.close();
}
