/** Keeps server subscriptions in sync with what the current state needs. */
import type { View } from '#api/views.ts';
import { unreachable } from '#base/assert.ts';
import type { Stop } from '#base/scope.ts';
import { selectAbilities } from '#renderer/store/abilities.ts';
import type { Action } from '#renderer/store/action.ts';
import { selectLogColumns } from '#renderer/store/log-columns.ts';
import { pathOf } from '#renderer/store/selection.ts';
import { selectShowsFiles } from '#renderer/store/selectors.ts';
import type { AppState } from '#renderer/store/state.ts';
import type { Store } from '#renderer/store/store.ts';
import type { Channel } from './channel.ts';
import type { ViewUpdate } from './subscriptions.ts';

/** The server allows 64 subscriptions per client. */
const watchedDirectoriesMax = 48;

/** Equivalent views have the same key. */
export function requiredViews(state: AppState): ReadonlyMap<string, View> {
  const { route } = state;
  const { can } = selectAbilities(state);
  const required = new Map<string, View>(
    selectShowsFiles(state)
      ? [['copies', { kind: 'copies' }]]
      : can.has('members')
        ? [
            ['ensemble', { kind: 'ensemble' }],
            ['workload', { kind: 'workload' }],
            ['drill', { kind: 'drill' }],
          ]
        : [
            ['foreign', { kind: 'foreign' }],
            ['workload', { kind: 'workload' }],
          ],
  );
  if (!selectShowsFiles(state)) required.set('events', { kind: 'events', after: state.eventList.last });
  if (route.screen === 'metrics') required.set('metrics', { kind: 'metrics' });
  if (route.screen === 'log') {
    const members = selectLogColumns(state).map(({ id }) => id);
    if (members.length > 0) required.set(`log ${members.join()}`, { kind: 'log', members });
  }
  if (route.screen === 'znodes' && state.tree.past === null) {
    for (const { znode } of state.selection.panes) {
      const path = pathOf(znode);
      if (path !== null) required.set(`znode ${path}`, { kind: 'znode', path });
    }
    for (const open of [...state.tree.expanded].slice(-watchedDirectoriesMax)) {
      required.set(`children ${open}`, { kind: 'children', path: open });
    }
  }
  const watched = state.changeWatch?.scope;
  if (watched !== undefined)
    required.set(`changes ${watched.below} ${watched.path}`, { kind: 'changes', ...watched });
  return required;
}

export function syncSubscriptions(options: {
  readonly store: Store;
  readonly channel: Channel;
  readonly now: () => number;
}): Stop {
  const { store, channel, now } = options;
  const active = new Map<string, Stop>();

  function reconcile(): void {
    const required = requiredViews(store.getState());
    for (const [key, stop] of active) {
      if (required.has(key)) continue;
      active.delete(key);
      stop();
    }
    for (const [key, view] of required) {
      if (active.has(key)) continue;
      // Re-evaluated on reconnect, so that the feed resumes after the last received event.
      const current = () => requiredViews(store.getState()).get(key) ?? view;
      active.set(
        key,
        channel.subscribe(current, (update) => {
          for (const action of updateActions(view, update, now())) store.dispatch(action);
        }),
      );
    }
  }

  const unsubscribe = store.subscribe(reconcile);
  reconcile();
  return () => {
    unsubscribe();
    for (const stop of active.values()) stop();
  };
}

function updateActions(view: View, update: ViewUpdate, atMs: number): readonly Action[] {
  if (update.kind === 'viewError') return failureActions(view, update);
  const { content } = update;
  switch (content.view) {
    case 'ensemble':
      return [{ kind: 'ensemble.updated', ensemble: content.ensemble, atMs }];
    case 'events':
      return 'missed' in content
        ? [{ kind: 'timeline.replaced', events: content.events }]
        : [{ kind: 'timeline.continued', events: content.events }];
    case 'log':
      return 'pages' in content
        ? [{ kind: 'log.replaced', pages: content.pages, atMs }]
        : [{ kind: 'log.continued', page: content.page, atMs }];
    case 'znode': {
      const { znode } = content;
      const path = znode.kind === 'present' ? znode.value.path : znode.path;
      return [{ kind: 'znode.updated', path, znode, atMs }];
    }
    case 'children':
      return [{ kind: 'directory.watched', watch: content.children }];
    case 'changes':
      return [{ kind: 'watch.updated', watch: content.watch }];
    case 'workload': {
      const { workload } = content;
      return [
        { kind: update.kind === 'snapshot' ? 'workload.replaced' : 'workload.continued', workload, atMs },
      ];
    }
    case 'drill':
      return [{ kind: 'drill.updated', run: content.run }];
    case 'metrics': {
      const news = content.metrics;
      return [{ kind: update.kind === 'snapshot' ? 'metrics.replaced' : 'metrics.continued', update: news }];
    }
    case 'copies':
      return [{ kind: 'copies.updated', copies: content.copies }];
    case 'foreign':
      return [{ kind: 'remote.updated', foreign: content.foreign }];
    default:
      return unreachable(content);
  }
}

function failureActions(
  view: View,
  { failure }: Extract<ViewUpdate, { kind: 'viewError' }>,
): readonly Action[] {
  switch (view.kind) {
    case 'znode':
      return [{ kind: 'znode.failed', path: view.path, failure }];
    case 'children':
      return [{ kind: 'directory.failed', path: view.path, failure }];
    case 'changes':
      return [{ kind: 'watch.failed', failure }];
    // These views come from the console server's own state, and member reports carry their own timestamps.
    case 'ensemble':
    case 'events':
    case 'log':
    case 'workload':
    case 'drill':
    case 'metrics':
    case 'foreign':
    case 'copies':
      return [];
    default:
      return unreachable(view);
  }
}
