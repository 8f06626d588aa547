/** End-to-end test fixture: a temporary Muster instance with its console open in Chromium. */

import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { promisify } from 'node:util';
import type { Browser, BrowserContextOptions, Page } from 'playwright-core';
import type { PreferenceChange } from '#renderer/store/preference-values.ts';
import { buildFolder, launchChromium } from './chromium.ts';
import { trackRequests } from './page-loading.ts';

const run = promisify(execFile);
/** Long enough for a heavily loaded machine. */
const actionTimeoutMs = 60_000;
const desktopViewport = { width: 1440, height: 900 } as const;
/** Without a GPU, animations can double Chromium's CPU time. The benchmarks keep them, because users see them. */
const reducedMotion = process.env['MUSTER_BENCH_MINUTES'] === undefined ? 'reduce' : 'no-preference';

export class LiveConsole {
  readonly #folder: string;
  readonly #instance: ChildProcess;
  readonly #program: string;
  #browser: Promise<Browser> | undefined;
  /** Console URL, including the access token. */
  readonly address: string;
  readonly connectString: string;

  private constructor(parts: {
    readonly folder: string;
    readonly instance: ChildProcess;
    readonly program: string;
    readonly ready: ReadyLine;
  }) {
    this.#folder = parts.folder;
    this.#instance = parts.instance;
    this.#program = parts.program;
    this.address = parts.ready.console;
    this.connectString = parts.ready.connect;
  }

  /** Starts an ensemble on free ports. `flags` are passed to `muster up`. */
  static async open(
    flags: readonly string[] = [],
    build = buildFolder,
    folder = mkdtempSync(join(tmpdir(), 'muster-console-')),
  ): Promise<LiveConsole> {
    const program = join(build, 'node/muster.js');
    const baseArgs = ['up', '--no-open', '--json', '--client-port', '0', '--data', join(folder, 'data')];
    const instance = spawn(process.execPath, [program, ...baseArgs, ...flags], {
      stdio: ['ignore', 'pipe', 'inherit'],
      env: { ...process.env, MUSTER_HOME: folder },
    });
    return new LiveConsole({ folder, instance, program, ready: await readReadyLine(instance) });
  }

  /** The supervisor's process. */
  get pid(): number {
    return this.#instance.pid ?? 0;
  }

  /** Launches Chromium unless it is running. Opening a page also does this. */
  launchBrowser(): Promise<Browser> {
    this.#browser ??= launchChromium();
    return this.#browser;
  }

  /** Opens a page with a new browser profile and new preferences. A null `hash` stays on the first screen. */
  async page(hash: string | null = '#/overview', options: BrowserContextOptions = {}): Promise<Page> {
    const context = await (await this.launchBrowser()).newContext({
      viewport: desktopViewport,
      locale: 'en-US',
      reducedMotion,
      ...options,
    });
    this.setPreferences({});
    const page = await context.newPage();
    page.setDefaultTimeout(actionTimeoutMs);
    trackRequests(page);
    await page.goto(this.address);
    await page.locator('main').waitFor();
    if (hash !== null) await goTo(page, hash);
    return page;
  }

  /** A path in this instance's MUSTER_HOME, which is removed on closing. */
  path(name: string): string {
    return join(this.#folder, name);
  }

  /** Replaces all stored preferences. */
  setPreferences(settings: PreferenceChange): void {
    writeFileSync(join(this.#folder, 'preferences.json'), JSON.stringify({ format: 1, settings }));
  }

  /** Runs a CLI command against this instance and returns its stdout. */
  async muster(...args: readonly string[]): Promise<string> {
    const { stdout } = await run(process.execPath, [this.#program, ...args], {
      env: { ...process.env, MUSTER_HOME: this.#folder },
    });
    return stdout;
  }

  /**
   * Spawns a long-running CLI command in the same MUSTER_HOME, with a data folder named after the last
   * argument. The caller must stop the process.
   */
  spawnMuster(...args: readonly string[]): ChildProcess {
    return spawn(
      process.execPath,
      [this.#program, ...args, '--data', join(this.#folder, `data-${args.at(-1)}`)],
      {
        stdio: ['ignore', 'pipe', 'inherit'],
        env: { ...process.env, MUSTER_HOME: this.#folder },
      },
    );
  }

  /** Stops the instance and leaves its pages open. */
  async stopInstance(): Promise<void> {
    if (this.#instance.exitCode !== null) return;
    const exited = new Promise((resolve) => this.#instance.once('exit', resolve));
    this.#instance.kill('SIGTERM');
    await exited;
  }

  /** Stops Muster with its browser, and starts it again in the same home. Close only the result. */
  async restart(flags: readonly string[]): Promise<LiveConsole> {
    await (await this.#browser)?.close();
    await this.stopInstance();
    return LiveConsole.open(flags, buildFolder, this.#folder);
  }

  async close(): Promise<void> {
    await (await this.#browser)?.close();
    await this.stopInstance();
    rmSync(this.#folder, { recursive: true, force: true });
  }
}

/** Navigates to a console route, such as `#/znodes/a`. */
export async function goTo(page: Page, hash: string): Promise<void> {
  await page.evaluate((to) => {
    location.hash = to;
  }, hash);
}

interface ReadyLine {
  readonly console: string;
  readonly connect: string;
}

export async function readReadyLine(instance: ChildProcess): Promise<ReadyLine> {
  if (instance.stdout === null) throw new Error('muster up has no stdout pipe');
  for await (const line of createInterface(instance.stdout)) return JSON.parse(line);
  throw new Error('muster up exited before it was ready');
}
