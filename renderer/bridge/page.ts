/** Synchronizes the store with the URL, the document and the system's display preferences. */
import { Scope, type Stop } from '#base/scope.ts';
import { languageTags } from '#renderer/i18n/language.ts';
import { type ConnectPart, parseRoute, type Route, routeHash } from '#renderer/store/route.ts';
import { sidePanePaths, withSidePane } from '#renderer/store/selection.ts';
import { selectContrast, selectName, selectTheme } from '#renderer/store/selectors.ts';
import type { Store } from '#renderer/store/store.ts';

export const tokenKey = 'muster.token';

/**
 * The access token arrives in the URL fragment, which is never sent to a server. It is moved to session
 * storage so that it stays out of the address bar and survives a reload.
 */
export function takeToken(): string | null {
  const token = tokenIn(location.hash);
  if (token === null) return sessionStorage.getItem(tokenKey);
  sessionStorage.setItem(tokenKey, token);
  // Links from another console also specify a screen.
  const screen = new URLSearchParams(location.hash.slice(1)).get('to') ?? '';
  history.replaceState(null, '', routeHash(parseRoute(screen)));
  return token;
}

/** Whether this is the address that Muster prints and opens, which names no screen. `takeToken` replaces it. */
export function isStartAddress(): boolean {
  return tokenIn(location.hash) !== null && !new URLSearchParams(location.hash.slice(1)).has('to');
}

export function systemTheme(): 'light' | 'dark' {
  return darkQuery().matches ? 'dark' : 'light';
}

/** The URL is the source of truth. The store updates on `hashchange`. */
export function goTo(store: Store, route: Route): void {
  const { selection, tree } = store.getState();
  const beside = sidePanePaths(selection);
  // Include the side panes and the moment, so that navigating to the current route adds no history entry.
  const kept = { ...(beside.length > 0 && { beside }), ...(tree.past !== null && { past: tree.past }) };
  location.hash = routeHash(route.screen === 'znodes' ? { ...kept, ...route } : route);
}

/** The URL includes the access token, so it works in any browser on this machine. */
export function shareUrl(route: Route): string {
  const token = sessionStorage.getItem(tokenKey);
  const fragment = new URLSearchParams({ ...(token === null ? {} : { token }), to: routeHash(route) });
  return `${location.origin}/#${fragment}`;
}

/** Navigates without adding a history entry. */
export function replaceRoute(route: Route): void {
  location.replace(routeHash(route));
}

export function syncPage(store: Store): Stop {
  const scope = new Scope();
  const readRoute = () => {
    // A URL with a token was opened in this tab. Reload to authenticate with it.
    if (tokenIn(location.hash) !== null) location.reload();
    else applyUrl(store);
  };
  addEventListener('hashchange', readRoute);
  scope.add(() => removeEventListener('hashchange', readRoute));
  readRoute();
  scope.add(handleSidePaneClicks(store));

  const watchMedia = (query: MediaQueryList, read: () => void) => {
    query.addEventListener('change', read);
    scope.add(() => query.removeEventListener('change', read));
    read();
  };
  const contrast = matchMedia('(prefers-contrast: more)');
  watchMedia(darkQuery(), () => store.dispatch({ kind: 'systemTheme.changed', theme: systemTheme() }));
  watchMedia(contrast, () =>
    store.dispatch({ kind: 'systemContrast.changed', contrast: contrast.matches ? 'high' : 'normal' }),
  );

  scope.add(store.subscribe(() => updateDocument(store)));
  updateDocument(store);
  return () => void scope.close();
}

/** `history.state` of entries whose URL lists every open pane. */
const fullRouteMarker = 'whole';

/** A link to a znode keeps the current side panes and the moment. A history entry restores its own. */
function applyUrl(store: Store): void {
  const route = parseRoute(location.hash);
  if (route.screen === 'connect') return openInTerminal(store, route.part);
  if (route.screen !== 'znodes') return store.dispatch({ kind: 'route.changed', route });
  const isFullRoute = history.state === fullRouteMarker;
  store.dispatch({
    kind: 'route.changed',
    route: isFullRoute ? { beside: [], past: null, ...route } : route,
  });
  const { screen, path } = route;
  const beside = sidePanePaths(store.getState().selection);
  history.replaceState(
    fullRouteMarker,
    '',
    routeHash({
      screen,
      path,
      ...(beside.length === 0 ? {} : { beside }),
      past: store.getState().tree.past ?? undefined,
    }),
  );
}

const terminalTabs = { shell: 'client', words: 'words', clients: 'examples' } as const;

/** The current screen stays, so the address returns to its route. */
function openInTerminal(store: Store, part: ConnectPart): void {
  store.dispatch({ kind: 'frame.changed', change: { terminal: terminalTabs[part] } });
  history.replaceState(null, '', routeHash(store.getState().route));
}

/** Ctrl-, ⌘- or middle-clicking a znode link opens it in a side pane instead of a new tab. */
function handleSidePaneClicks(store: Store): Stop {
  const onClick = (event: MouseEvent) => {
    const link = event.target instanceof Element ? event.target.closest('a') : null;
    const isNewTabClick = event.ctrlKey || event.metaKey || event.button === 1;
    const route = parseRoute(link?.getAttribute('href') ?? '');
    if (!isNewTabClick || route.screen !== 'znodes' || route.past !== undefined) return;
    event.preventDefault();
    goTo(store, withSidePane(store.getState().selection, route.path));
  };
  const kinds = ['click', 'auxclick'] as const;
  for (const kind of kinds) addEventListener(kind, onClick);
  return () => {
    for (const kind of kinds) removeEventListener(kind, onClick);
  };
}

/** Writes only changed attributes, because each write to the root element restyles the whole page. */
function updateDocument(store: Store): void {
  const state = store.getState();
  const attributes = {
    'data-theme': selectTheme(state),
    'data-contrast': selectContrast(state),
    'data-text': state.preferences.chosen.textSize,
    lang: languageTags[state.preferences.chosen.language],
  };
  // The ensemble name distinguishes browser tabs.
  const name = selectName(state);
  const title = name === null ? 'Muster' : `${name} · Muster`;
  if (document.title !== title) document.title = title;
  const root = document.documentElement;
  for (const [name, value] of Object.entries(attributes)) {
    if (root.getAttribute(name) !== value) root.setAttribute(name, value);
  }
}

function tokenIn(hash: string): string | null {
  return new URLSearchParams(hash.replace(/^#/, '')).get('token');
}

function darkQuery(): MediaQueryList {
  return matchMedia('(prefers-color-scheme: dark)');
}
