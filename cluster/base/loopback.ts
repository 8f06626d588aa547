/** Recognizes the host names and addresses that refer to the machine on which they are used. */

/** An IPv6 address may have brackets, and may have all eight groups, as Java prints it. */
export const isLoopback = (host: string | undefined): boolean =>
  /^(?:localhost|127\.[\d.]+|\[?(?:::|(?:0:){7})1\]?)$/.test(host ?? '');

/**
 * A connection to a wildcard address also reaches the local machine. A server that listens on one accepts connections
 * from other machines, so use `isLoopback` for the address of a listener.
 */
export const isLoopbackOrWildcard = (host: string): boolean =>
  isLoopback(host) || /^(?:0\.0\.0\.0|\[?(?:::|(?:0:){7}0)\]?)$/.test(host);
