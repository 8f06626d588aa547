/** The browser's page: address, document, storage, keyboard and preferences of the system. */
import { Scope, type Stop } from '../../cluster/base/scope.ts';
import { languageTags } from '../i18n/language.ts';
import { parseRoute, type Route, routeHash } from '../store/route.ts';
import { besides, withBeside } from '../store/selection.ts';
import { selectContrast, selectName, selectTheme } from '../store/selectors.ts';
import type { Store } from '../store/store.ts';

export const tokenKey = 'muster.token';

/**
 * The token of the run. It arrives in the fragment, which no server ever sees; it is moved from
 * there into this tab's own storage, so that the address can be shown and the page reloaded.
 */
export function takeToken(): string | null {
  const arrived = tokenIn(location.hash);
  if (arrived === null) return sessionStorage.getItem(tokenKey);
  sessionStorage.setItem(tokenKey, arrived);
  // Who comes from another console is sent to a screen, too.
  const screen = new URLSearchParams(location.hash.slice(1)).get('to') ?? '';
  history.replaceState(null, '', routeHash(parseRoute(screen)));
  return arrived;
}

/** The theme that the system asks for. */
export function systemTheme(): 'light' | 'dark' {
  return darkQuery().matches ? 'dark' : 'light';
}

/** Goes to another screen; the address, and with it the browser's history, leads. */
export function goTo(store: Store, route: Route): void {
  const there = besides(store.getState().selection);
  // Said in full: to go where one is makes no step.
  const isFull = route.screen !== 'znodes' || there.length === 0;
  location.hash = routeHash(isFull ? route : { beside: there, ...route });
}

/** What leads there from any browser of this machine, and lets in: the token is in it. */
export function addressOf(route: Route): string {
  const token = sessionStorage.getItem(tokenKey);
  const fragment = new URLSearchParams({ ...(token === null ? {} : { token }), to: routeHash(route) });
  return `${location.origin}/#${fragment}`;
}

/** The same without a step in the browser's history. */
export function replaceRoute(route: Route): void {
  location.replace(routeHash(route));
}

/** Keeps the store informed of the page, and the page like the store. */
export function followPage(store: Store): Stop {
  const scope = new Scope();
  const readRoute = () => {
    // An address with a token was opened in this very tab: it is another run, or another try.
    if (tokenIn(location.hash) !== null) location.reload();
    else followAddress(store);
  };
  addEventListener('hashchange', readRoute);
  scope.add(() => removeEventListener('hashchange', readRoute));
  readRoute();
  scope.add(openBeside(store));

  const followSystem = (query: MediaQueryList, read: () => void) => {
    query.addEventListener('change', read);
    scope.add(() => query.removeEventListener('change', read));
    read();
  };
  const contrast = matchMedia('(prefers-contrast: more)');
  followSystem(darkQuery(), () => store.dispatch({ kind: 'systemTheme.changed', theme: systemTheme() }));
  followSystem(contrast, () =>
    store.dispatch({ kind: 'systemContrast.changed', contrast: contrast.matches ? 'high' : 'normal' }),
  );

  scope.add(store.subscribe(() => dress(store)));
  dress(store);
  return () => void scope.close();
}

/** Marks steps of the browser's history whose address says everything. */
const isWhole = 'whole';

/** Links lead to a znode, and what is beside it stays; an address of the history says that, too. */
function followAddress(store: Store): void {
  const route = parseRoute(location.hash);
  if (route.screen !== 'znodes') return store.dispatch({ kind: 'route.changed', route });
  const isKnown = history.state === isWhole;
  store.dispatch({ kind: 'route.changed', route: isKnown ? { beside: [], ...route } : route });
  const { screen, path } = route;
  const beside = besides(store.getState().selection);
  history.replaceState(isWhole, '', routeHash({ screen, path, ...(beside.length === 0 ? {} : { beside }) }));
}

/** What opens a link in another page of a browser shows a znode beside those that are there. */
function openBeside(store: Store): Stop {
  const clicked = (event: MouseEvent) => {
    const link = event.target instanceof Element ? event.target.closest('a') : null;
    const isWanted = event.ctrlKey || event.metaKey || event.button === 1;
    const route = parseRoute(link?.getAttribute('href') ?? '');
    if (!isWanted || route.screen !== 'znodes') return;
    event.preventDefault();
    goTo(store, withBeside(store.getState().selection, route.path));
  };
  const kinds = ['click', 'auxclick'] as const;
  for (const kind of kinds) addEventListener(kind, clicked);
  return () => {
    for (const kind of kinds) removeEventListener(kind, clicked);
  };
}

/** Writes only what changed: each attribute of the root element has the browser style the whole page anew. */
function dress(store: Store): void {
  const state = store.getState();
  const look = {
    'data-theme': selectTheme(state),
    'data-contrast': selectContrast(state),
    'data-text': state.preferences.chosen.textSize,
    lang: languageTags[state.preferences.chosen.language],
  };
  // Among many tabs, each says whose ensemble it shows.
  const name = selectName(state);
  const title = name === null ? 'Muster' : `${name} · Muster`;
  if (document.title !== title) document.title = title;
  const root = document.documentElement;
  for (const [name, value] of Object.entries(look)) {
    if (root.getAttribute(name) !== value) root.setAttribute(name, value);
  }
}

function tokenIn(hash: string): string | null {
  return new URLSearchParams(hash.replace(/^#/, '')).get('token');
}

function darkQuery(): MediaQueryList {
  return matchMedia('(prefers-color-scheme: dark)');
}
