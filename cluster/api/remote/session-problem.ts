/** Why a client has no session. */

/** From the most specific cause to the least. If servers fail differently, the first that applies is reported. */
export const sessionProblems = [
  /** The server closes sessions that have not logged in (error -124). */
  'authenticationRequired',
  'loginRejected',
  /** The causes for which a Kerberos login fails. `kerberos` is any other. */
  'noTicket',
  'ticketExpired',
  'clockSkew',
  'unknownService',
  'ticketRejected',
  'kerberos',
  /** The port requires TLS, but the connection does not use it. */
  'tlsRequired',
  /** The connection uses TLS, but the port does not. */
  'noTls',
  /** The client certificate is missing or was rejected. */
  'noCertificate',
  'untrusted',
  'otherHost',
  /** The server is running but has no quorum. */
  'notServing',
  'notZooKeeper',
  /** The server granted a session, and the connection was then lost. */
  'dropped',
  /** The server closed the connection before the handshake completed. */
  'closed',
  'silent',
  'noHost',
  'refused',
  'other',
] as const;
export type SessionProblem = (typeof sessionProblems)[number];

const loginProblems: readonly unknown[] = sessionProblems.slice(
  sessionProblems.indexOf('loginRejected'),
  sessionProblems.indexOf('kerberos') + 1,
);

/** Whether the user's own login has failed, which says nothing about the state of the servers. */
export const isLoginProblem = (problem: unknown): boolean => loginProblems.includes(problem);
