/**
 * Test harness for the whole console: the real store and bridge with a scripted server and a fixed layout
 * size.
 */
import { act, type ReactNode } from 'react';
import { openConsole } from '#renderer/bridge/console.ts';
import { ManualBrowserContext } from '#renderer/bridge/testing/manual-browser-context.ts';
import { MemoryPreferences } from '#renderer/bridge/testing/memory-preferences.ts';
import { ScriptedServer, scriptedToken } from '#renderer/bridge/testing/scripted-server.ts';
import { loadCatalogue } from '#renderer/i18n/catalogues.ts';
import { initialPreferences } from '#renderer/store/preferences.ts';
import { initialState } from '#renderer/store/state.ts';
import { createStore } from '#renderer/store/store.ts';
import { noon } from '#renderer/store/testing/samples.ts';
import { App } from '../frame/app.tsx';
import { stubCanvas } from './blank-canvas.ts';
import '../recovery-screen/backups/backups-screen.tsx';
import '../clusters-screen/cluster-alerts.tsx';
import '../clusters-screen/clusters-screen.tsx';
import '../drills-screen/panel/drill-panel.tsx';
import '../drills-screen/drills-screen.tsx';
import '../overview-screen/experiments/step-through-dialog.tsx';
import '../faults-screen/faults-screen.tsx';
import '../frame/access-page.tsx';
import '../frame/recovery-mode-details.tsx';
import '../frame/runbook-panel.tsx';
import '../frame/shortcuts-sheet.tsx';
import '../frame/tour.tsx';
import '../logs-screen/raft-log/log-screen.tsx';
import '../metrics-screen/metrics-screen.tsx';
import '../overview-screen/change-dialog.tsx';
import '../overview-screen/confirm-operation.tsx';
import '../overview-screen/workload-panel.tsx';
import '../overview-screen/experiments/fault-dialog.tsx';
import '../recovery-screen/recovery-screen.tsx';
import '../recovery-screen/servers/server-recovery.tsx';
import '../clients-screen/clients-screen.tsx';
import '../settings-screen/settings-screen.tsx';
import '../frame/terminal/terminal-panel.tsx';
import '../znodes-screen/znodes-screen.tsx';

await Promise.all([loadCatalogue('en'), loadCatalogue('zh')]);

export class ScriptedConsole {
  readonly server = new ScriptedServer();
  readonly context = new ManualBrowserContext(this.server);
  readonly preferences = new MemoryPreferences();
  #stop: () => void = () => undefined;

  /** Returns the app to render for this URL fragment. */
  open(hash: string, token: string | null = scriptedToken): ReactNode {
    stubLayout();
    location.hash = hash;
    const store = createStore(initialState(initialPreferences('en', 'light'), noon));
    const preferences = { client: this.preferences, initial: structuredClone(this.preferences.stored) };
    const opened = openConsole({ store, token, context: this.context, preferences });
    this.#stop = opened.stop;
    return <App store={store} operations={opened.operations} />;
  }

  close(): void {
    this.#stop();
    location.hash = '';
  }

  /** Advances the clock and flushes React updates. */
  async advance(durationMs: number): Promise<void> {
    await act(async () => {
      await this.context.advance(durationMs);
      await screensLoaded();
    });
  }

  /** Changes server state and flushes React updates. */
  async updateServer(run: (server: ScriptedServer) => void): Promise<void> {
    await act(() => {
      run(this.server);
      return this.context.advance(0);
    });
  }
}

/** This file imports the lazy screens up front, so they resolve within one macrotask. */
function screensLoaded(): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve));
}

const viewport = { width: 800, height: 600 } as const;

/** The test DOM has no layout, but virtualized lists and the diagram need a size. */
function stubLayout(): void {
  globalThis.ResizeObserver = FixedResizeObserver;
  stubCanvas();
  Object.defineProperty(HTMLElement.prototype, 'clientHeight', {
    configurable: true,
    value: viewport.height,
  });
  Object.defineProperty(HTMLElement.prototype, 'clientWidth', { configurable: true, value: viewport.width });
}

class FixedResizeObserver implements ResizeObserver {
  readonly #callback: ResizeObserverCallback;

  constructor(callback: ResizeObserverCallback) {
    this.#callback = callback;
  }

  observe(target: Element): void {
    const size = [{ inlineSize: viewport.width, blockSize: viewport.height }];
    const sizes = { borderBoxSize: size, contentBoxSize: size, devicePixelContentBoxSize: size };
    this.#callback([{ target, contentRect: DOMRect.fromRect(viewport), ...sizes }], this);
  }

  unobserve(): void {
    this.disconnect();
  }

  disconnect(): undefined {
    return undefined;
  }
}
