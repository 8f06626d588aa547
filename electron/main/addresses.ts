/** Which addresses the window may show. */

/** True for an address of the console server itself: same scheme, host and port. */
export function isConsoleAddress(address: string, consoleAddress: string): boolean {
  return originOf(address) !== null && originOf(address) === originOf(consoleAddress);
}

/** A console that the window may show. */
export interface ShownConsole {
  readonly url: string;
  readonly dataFolder: string;
}

/** The one that this address belongs to; null: it leads elsewhere. */
export function consoleAt(address: string, consoles: readonly ShownConsole[]): ShownConsole | null {
  return consoles.find(({ url }) => isConsoleAddress(address, url)) ?? null;
}

function originOf(address: string): string | null {
  if (!URL.canParse(address)) return null;
  const { origin } = new URL(address);
  // Addresses such as data: and about: have the origin "null", which equals nothing.
  return origin === 'null' ? null : origin;
}

/** Only web links go to the system browser: other schemes can start programs, and a console's token must stay here. */
export function isExternalLink(address: string): boolean {
  if (!URL.canParse(address)) return false;
  const { protocol, hash } = new URL(address);
  return (protocol === 'http:' || protocol === 'https:') && !hash.includes('token=');
}
