/** Classifies and describes the reasons for which a connection to a server fails. */
import type { UnreachableReason } from '#api/remote/remote-status.ts';
import { type SessionProblem, sessionProblems } from '#api/remote/session-problem.ts';
import { errorText } from '#i18n/error.ts';
import { type DisplayText, joinText } from '#i18n/message.ts';
import { accessMessages } from '#i18n/messages/access.en.ts';
import { clientMessages } from '#i18n/messages/client.en.ts';
import { kerberosMessages } from '#i18n/messages/kerberos.en.ts';

export interface ConnectionFailure<Problem = SessionProblem> {
  readonly problem: Problem;
  readonly message: DisplayText;
}

export const tlsRequired = { problem: 'tlsRequired', message: clientMessages.tlsRequired } as const;
export const noTls = { problem: 'noTls', message: clientMessages.noTls } as const;
export const notServing = { problem: 'notServing', message: clientMessages.notServing } as const;

/** System, Node.js and OpenSSL error codes. Without a message, the error's own is clear enough. */
const socketErrors: readonly (readonly [RegExp, UnreachableReason, DisplayText?])[] = [
  [/^ECONNREFUSED$/, 'refused', clientMessages.connectionRefused],
  [/^(ENOTFOUND|EAI_)/, 'noHost', clientMessages.unknownHost],
  [/^(ETIMEDOUT|EHOSTUNREACH|ENETUNREACH|EHOSTDOWN)$/, 'silent'],
  [/^(ECONNRESET|EPIPE)$/, 'closed', clientMessages.closedByServer],
  [/WRONG_VERSION_NUMBER|PACKET_LENGTH_TOO_LONG|^ERR_SSL_UNEXPECTED_MESSAGE/, 'noTls', noTls.message],
  [/^ERR_TLS_CERT_ALTNAME_INVALID$/, 'otherHost'],
  [/^CERT_HAS_EXPIRED$/, 'untrusted', clientMessages.certificateExpired],
  [/^CERT_NOT_YET_VALID$/, 'untrusted', clientMessages.certificateNotYetValid],
  [/SELF_SIGNED|UNABLE_TO_|CERT_UNTRUSTED|INVALID_CA|CERT_SIGNATURE/, 'untrusted', clientMessages.untrusted],
  [/ALERT_PROTOCOL_VERSION|UNSUPPORTED_PROTOCOL/, 'other', clientMessages.noCommonTlsVersion],
  [/ALERT_HANDSHAKE_FAILURE/, 'noCertificate', clientMessages.tlsHandshakeRejected],
  [/ALERT_CERTIFICATE_EXPIRED/, 'noCertificate', clientMessages.ownCertificateExpired],
  [/ALERT|^ERR_SSL_.*CERTIFICATE/, 'noCertificate', clientMessages.certificateRequired],
];

export function describeSocketError(
  error: NodeJS.ErrnoException,
  { hasCertificate }: { readonly hasCertificate: boolean },
): ConnectionFailure<UnreachableReason> {
  // A TLS error that occurs during a write has OpenSSL's reason only in its message.
  const code =
    error.code === 'EPROTO' ? error.message.toUpperCase().replaceAll(' ', '_') : (error.code ?? '');
  const [, problem = 'other', message = errorText(error)] =
    socketErrors.find(([pattern]) => pattern.test(code)) ?? [];
  const isRejected = hasCertificate && message === clientMessages.certificateRequired;
  return {
    problem,
    message: isRejected ? clientMessages.certificateRejected : withLocalNetworkAdvice(message),
  };
}

/** macOS reports a missing permission for the local network as a missing route, also to programs that Muster starts. */
export function withLocalNetworkAdvice(problem: DisplayText, platform = process.platform): DisplayText {
  return platform === 'darwin' && /EHOSTUNREACH|No route to host/i.test(String(problem))
    ? clientMessages.localNetwork({ problem })
    : problem;
}

/** Recognizes another protocol by a server's first bytes. A handshake response starts with a small length. */
export function detectOtherProtocol(start: Uint8Array): ConnectionFailure | null {
  if (start[0] === 0) return null;
  if (isTlsAlert(start)) return tlsRequired;
  const [, protocol] = /^(HTTP|SSH)/.exec(Buffer.from(start.subarray(0, 4)).toString('latin1')) ?? [];
  const message = protocol ? clientMessages.otherProtocol({ protocol }) : clientMessages.notZooKeeper;
  return { problem: 'notZooKeeper', message };
}

/** The content type and major version of an alert record (RFC 8446, section 5.1). */
export function isTlsAlert(start: Uint8Array): boolean {
  return start[0] === 21 && start[1] === 3;
}

/** Combines the failures of several servers: every message, and the most specific problem. */
export function combineFailures(failures: readonly ConnectionFailure[]): ConnectionFailure {
  const problem = sessionProblems.find((known) => failures.some((failure) => failure.problem === known));
  const messages = failures.map(({ message }) => message).sort();
  return { problem: problem ?? 'other', message: joinText(messages, '; ') };
}

const advice: Readonly<Record<SessionProblem, DisplayText>> = {
  authenticationRequired: clientMessages.authenticationRequiredAdvice,
  loginRejected: accessMessages.loginRejectedAdvice,
  noTicket: kerberosMessages.noTicketAdvice,
  ticketExpired: kerberosMessages.ticketExpiredAdvice,
  clockSkew: kerberosMessages.clockSkewAdvice,
  unknownService: kerberosMessages.unknownServiceAdvice,
  ticketRejected: kerberosMessages.ticketRejectedAdvice,
  kerberos: kerberosMessages.otherAdvice,
  tlsRequired: clientMessages.tlsRequiredAdvice,
  noTls: clientMessages.noTlsAdvice,
  noCertificate: clientMessages.noCertificateAdvice,
  untrusted: clientMessages.untrustedAdvice,
  otherHost: clientMessages.otherHostAdvice,
  notServing: clientMessages.notServingAdvice,
  notZooKeeper: clientMessages.notZooKeeperAdvice,
  dropped: clientMessages.droppedAdvice,
  closed: clientMessages.closedAdvice,
  silent: clientMessages.silentAdvice,
  noHost: clientMessages.noHostAdvice,
  refused: clientMessages.refusedAdvice,
  other: clientMessages.otherAdvice,
};

/** The next step for the user of a remote connection. */
export function connectionAdvice(problem: SessionProblem): DisplayText {
  return advice[problem];
}
