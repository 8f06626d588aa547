/** Decides which URLs may load in the window or open in the system browser. */

export function isConsoleAddress(address: string, consoleAddress: string): boolean {
  return originOf(address) !== null && originOf(address) === originOf(consoleAddress);
}

export interface AllowedConsole {
  readonly url: string;
  readonly dataFolder: string;
}

export function consoleAt(address: string, consoles: readonly AllowedConsole[]): AllowedConsole | null {
  return consoles.find(({ url }) => isConsoleAddress(address, url)) ?? null;
}

function originOf(address: string): string | null {
  if (!URL.canParse(address)) return null;
  const { origin } = new URL(address);
  // Opaque origins (data:, about:) serialize as "null" and must not match each other.
  return origin === 'null' ? null : origin;
}

/** Only web links go to the system browser: other schemes can start programs, and a console's token must stay here. */
export function isExternalLink(address: string): boolean {
  if (!URL.canParse(address)) return false;
  const { protocol, hash } = new URL(address);
  return (protocol === 'http:' || protocol === 'https:') && !hash.includes('token=');
}
