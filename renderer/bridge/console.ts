/** Wires the store to the server and the page, and builds the operations that views call. */

import { bridgeMessages } from '../../cluster/base/i18n/messages/bridge.en.ts';
import { fail } from '../../cluster/base/result.ts';
import { Scope, type Stop } from '../../cluster/base/scope.ts';
import type { Store } from '../store/store.ts';
import type { BrowserContext } from './browser-context.ts';
import { Channel } from './channel.ts';
import { folderOpener } from './desktop.ts';
import { keepDrafts } from './draft-keeper.ts';
import { saveFile } from './files.ts';
import { homeConsole, visitConsole } from './handover.ts';
import { Keyboard } from './keyboard.ts';
import { followLiveViews } from './live-views.ts';
import { logOperations } from './log-operations.ts';
import { memberOperations } from './member-operations.ts';
import type { Operations } from './operations.ts';
import { addressOf, followPage, goTo, replaceRoute } from './page.ts';
import { type PreferenceSource, PreferenceSync } from './preference-sync.ts';
import { reader } from './reader.ts';
import { createTracker, type Tracker } from './tracker.ts';
import { travelOperations } from './travel.ts';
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
    token: token ?? '',
    context,
    listener: {
      opened({ instance, dataFolder, purpose, startedAtMs, nowMs }) {
        offsetMs = nowMs - context.now();
        const facts = { instance, dataFolder, purpose, startedAtMs };
        store.dispatch({ kind: 'connection.opened', ...facts, atMs: now() });
      },
      lost: ({ closing, retryMs }) =>
        store.dispatch({ kind: 'connection.lost', closing, retryAtMs: now() + retryMs, atMs: now() }),
      gapped: () => store.dispatch({ kind: 'connection.updatesDropped', atMs: now() }),
      refused: () =>
        store.dispatch({ kind: token === null ? 'connection.tokenMissing' : 'connection.refused' }),
    },
  });
  scope.add(() => channel.close());

  const tracker = createTracker(store, now);
  const parts = { store, channel, tracker, context };
  const prefer = followPreferences(options.preferences, { ...parts, scope });

  const keyboard = new Keyboard(() => store.getState().preferences.chosen.shortcuts);
  scope.add(keyboard.listen());
  scope.add(followPage(store));
  scope.add(followLiveViews({ store, channel, now }));
  scope.add(keepDrafts(store, context));
  scope.add(followClock({ store, now, context }));

  const operations: Operations = {
    tell: store.dispatch,
    go: (route) => goTo(store, route),
    replace: replaceRoute,
    addressOf,
    prefer,
    onShortcut: (name, run) => keyboard.on(name, run),
    readyShortcuts: () => keyboard.ready(),
    runShortcut: (name) => keyboard.run(name),
    copyText: (text) =>
      navigator.clipboard.writeText(text).then(
        () => true,
        () => false,
      ),
    answerWrites: (yes, options) => guard.answer(yes, options),
    home: homeConsole(),
    visit(address, route) {
      const isEnding = store.getState().run.facts?.purpose === 'drill';
      visitConsole(address, { route, isEnding });
    },
    goHome: (route) => visitConsole(homeConsole() ?? '', { route, isEnding: true }),
    saveFile,
    openFolder: folderOpener(),
    ask: (name, input) => channel.command(name, input),
    read: reader({ store, channel, now }),
    ...memberOperations(parts),
    ...znodeOperations(parts),
    ...treeOperations({ store, channel, context }),
    ...travelOperations(channel),
    ...logOperations(parts),
  };
  return { operations, stop: () => void scope.close() };
}

/** Loads the stored preferences and returns the operation that changes them. */
function followPreferences(
  source: PreferenceSource,
  {
    store,
    channel,
    tracker,
    scope,
  }: { readonly store: Store; readonly channel: Channel; readonly tracker: Tracker; readonly scope: Scope },
): Operations['prefer'] {
  const sync = new PreferenceSync(store, source, (what) => {
    const advice = bridgeMessages.preferencesNotSaved;
    void tracker.track({ kind: 'preferences' }, async () => fail({ code: 'operationFailed', what, advice }));
  });
  scope.add(sync.start());
  channel.restrict(store.getState().preferences.chosen.readOnly);
  return (change) => {
    store.dispatch({ kind: 'preference.changed', change });
    sync.save({ settings: change });
    if (change.readOnly !== undefined) channel.restrict(change.readOnly);
  };
}

function followClock(options: {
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
