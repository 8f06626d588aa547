/** Wires the store to the server and the page, and builds the operations that views call. */

import { fail } from '#base/result.ts';
import { Scope, type Stop } from '#base/scope.ts';
import type { DisplayText } from '#i18n/message.ts';
import { bridgeMessages } from '#i18n/messages/bridge.en.ts';
import type { Store } from '#renderer/store/store.ts';
import type { BrowserContext } from './browser-context.ts';
import { Channel } from './channel.ts';
import { readReturnUrl, visitConsole } from './console-navigation.ts';
import { folderOpener } from './desktop.ts';
import { diagnosisOperations } from './diagnosis-operations.ts';
import { persistDrafts } from './draft-storage.ts';
import { saveFile } from './files.ts';
import { Keyboard } from './keyboard.ts';
import { syncSubscriptions } from './live-views.ts';
import { logOperations } from './log-operations.ts';
import { memberOperations } from './member-operations.ts';
import type { Operations } from './operations.ts';
import { goTo, replaceRoute, shareUrl, syncPage } from './page.ts';
import { type PreferenceSource, PreferenceSync } from './preference-sync.ts';
import { createQueryRunner } from './query-runner.ts';
import { createTracker, type Tracker } from './tracker.ts';
import { transferOperations } from './transfer-operations.ts';
import { treeOperations } from './tree-operations.ts';
import { WriteGuard } from './write-guard.ts';
import { znodeOperations } from './znode-operations.ts';

/** Refresh interval for relative times on screen. */
const tickMs = 1_000;

/** `token` is null if the URL did not contain one. */
export function openConsole(options: {
  readonly store: Store;
  readonly token: string | null;
  readonly context: BrowserContext;
  readonly preferences: PreferenceSource;
}): { readonly operations: Operations; readonly stop: Stop } {
  const { store, token, context } = options;
  const scope = new Scope();
  let offsetMs = 0;
  const now = () => context.now() + offsetMs;

  const guard = new WriteGuard(store, now);
  const channel = new Channel({
    approve: (name, input) => guard.approve(name, input),
    onSuccess(name) {
      if (/^znode\.(create|set|setAcl|delete)$/.test(name)) store.dispatch({ kind: 'znode.written' });
    },
    token: token ?? '',
    context,
    listener: {
      opened({ instance, dataFolder, purpose, startedAtMs, nowMs }) {
        offsetMs = nowMs - context.now();
        const instanceInfo = { instance, dataFolder, purpose, startedAtMs };
        store.dispatch({ kind: 'connection.opened', ...instanceInfo, atMs: now() });
      },
      lost: ({ closing, retryMs }) =>
        store.dispatch({ kind: 'connection.lost', closing, retryAtMs: now() + retryMs, atMs: now() }),
      updatesDropped: () => store.dispatch({ kind: 'connection.updatesDropped', atMs: now() }),
      tokenRejected: () =>
        store.dispatch({ kind: token === null ? 'connection.tokenMissing' : 'connection.refused' }),
    },
  });
  scope.add(() => channel.close());

  const tracker = createTracker(store, now);
  const dependencies = { store, channel, tracker, context };
  const setPreferences = syncPreferences(options.preferences, { ...dependencies, scope });

  const keyboard = new Keyboard(() => store.getState().preferences.chosen.shortcuts);
  scope.add(keyboard.listen());
  scope.add(syncPage(store));
  scope.add(syncSubscriptions({ store, channel, now }));
  scope.add(persistDrafts(store, context, (what) => reportUnreadable(tracker, what)));
  scope.add(startClock({ store, now, context }));

  const operations: Operations = {
    dispatch: store.dispatch,
    navigate: (route) => goTo(store, route),
    replace: replaceRoute,
    shareUrl,
    setPreferences,
    onShortcut: (name, run) => keyboard.on(name, run),
    availableShortcuts: () => keyboard.available(),
    runShortcut: (name) => keyboard.run(name),
    copyText: (text) =>
      navigator.clipboard.writeText(text).then(
        () => true,
        () => false,
      ),
    confirmWrites: (isApproved, options) => guard.confirm(isApproved, options),
    home: readReturnUrl(),
    visitConsole(address, route) {
      const isEnding = store.getState().run.facts?.purpose === 'drill';
      visitConsole(address, { route, isEnding });
    },
    goHome: (route) => visitConsole(readReturnUrl() ?? '', { route, isEnding: true, isReturn: true }),
    saveFile,
    openFolder: folderOpener(),
    sendCommand: (name, input) => channel.command(name, input),
    read: createQueryRunner({ store, channel, now }),
    ...memberOperations(dependencies),
    ...znodeOperations(dependencies),
    ...treeOperations({ store, channel, context }),
    ...transferOperations(dependencies),
    ...logOperations(dependencies),
    ...diagnosisOperations(store, token ?? ''),
  };
  return { operations, stop: () => void scope.close() };
}

/** Loads the stored preferences and returns the operation that changes them. */
function syncPreferences(
  source: PreferenceSource,
  {
    store,
    channel,
    tracker,
    scope,
  }: { readonly store: Store; readonly channel: Channel; readonly tracker: Tracker; readonly scope: Scope },
): Operations['setPreferences'] {
  const sync = new PreferenceSync(store, source, {
    onWarning: (what) => reportUnreadable(tracker, what),
    onError(what) {
      const advice = bridgeMessages.preferencesNotSaved;
      void tracker.track({ kind: 'preferences' }, async () =>
        fail({ code: 'operationFailed', what, advice }),
      );
    },
  });
  scope.add(sync.start());
  channel.setReadOnly(store.getState().preferences.chosen.readOnly);
  return (change) => {
    store.dispatch({ kind: 'preference.changed', change });
    sync.save({ settings: change });
    if (change.readOnly !== undefined) channel.setReadOnly(change.readOnly);
  };
}

function startClock(options: {
  readonly store: Store;
  readonly now: () => number;
  readonly context: BrowserContext;
}): Stop {
  let stop: Stop = () => undefined;
  const tick = () => {
    options.store.dispatch({ kind: 'clock.ticked', nowMs: options.now() });
    stop = options.context.after(tickMs, tick);
  };
  tick();
  return () => stop();
}

function reportUnreadable(tracker: Tracker, what: DisplayText): void {
  void tracker.track({ kind: 'storedData' }, async () => fail({ code: 'operationFailed', what, advice: '' }));
}
