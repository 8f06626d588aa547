/**
 * From one console to another, such as that of a drill, and back. Another port is another origin, which knows nothing of this
 * one, so the return address travels in the fragment, which no server sees.
 */
import { type Route, routeHash } from '../store/route.ts';
import { tokenKey } from './page.ts';

const homeKey = 'muster.home';

/** Stores the address of the console that this one was entered from. */
export function receiveHandover(): void {
  const arrived = new URLSearchParams(location.hash.replace(/^#/, ''));
  if (arrived.get('token') === null) return;
  const home = arrived.get('home');
  if (home !== null && isConsole(home)) sessionStorage.setItem(homeKey, home);
  else sessionStorage.removeItem(homeKey);
}

/** The console from which this one was entered, its token included; null: none. */
export function homeConsole(): string | null {
  return sessionStorage.getItem(homeKey);
}

/**
 * Goes to the console at this address, which is told of this one as the way back. `isEnding`: this one will not be
 * there for long, so its own way back is told instead.
 */
export function visitConsole(
  address: string,
  { route, isEnding }: { readonly route: Route; readonly isEnding: boolean },
): void {
  if (!isConsole(address)) return;
  const url = new URL(address);
  const fragment = new URLSearchParams(url.hash.replace(/^#/, ''));
  fragment.set('to', routeHash(route));
  const home = isEnding ? homeConsole() : ownAddress();
  if (home !== null && new URL(home).origin !== url.origin) fragment.set('home', home);
  location.assign(`${url.origin}/#${fragment}`);
}

function ownAddress(): string | null {
  const token = sessionStorage.getItem(tokenKey);
  return token === null ? null : `${location.origin}/#${new URLSearchParams({ token })}`;
}

/** Consoles are served on this machine and nowhere else; whoever writes another address into a link gains nothing. */
function isConsole(address: string): boolean {
  if (!URL.canParse(address)) return false;
  const { protocol, hostname } = new URL(address);
  return protocol === 'http:' && (hostname === '127.0.0.1' || hostname === 'localhost');
}
