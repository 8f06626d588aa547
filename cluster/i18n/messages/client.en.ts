/** English messages for the errors of the ZooKeeper client. */

import { defineErrors } from '../define-errors.ts';
import { defineMessages } from '../message.ts';
import { monitoringMessages } from './monitoring.en.ts';
import { serverMessages } from './server.en.ts';
import { znodesMessages } from './znodes.en.ts';

export const clientMessages = defineMessages('client', {
  timeoutAdvice: 'Check the servers with `muster doctor`, then retry.',
  responseTimeout: 'timed out waiting for a response',
  sendTimeout: 'timed out before it was sent',
  malformedResponse: 'malformed response: {reason}',
  setWatchesRejected: 'the server rejected setWatches: {code}',
  unexpectedXid: 'received xid {xid}, expected {expected}',
  credentialRejected: 'credential rejected',
  handshakeTimeout: 'handshake with {server} timed out after {timeoutMs} ms',
  invalidHandshake: 'invalid handshake response from {server}: {error}',
  invalidSaslResponse: 'invalid SASL response from {server}: {error}',
  connectionRefused: 'connection refused',
  invalidPacket: 'invalid ZooKeeper packet from {server}: {error}',
  loginRejected: 'SASL authentication failed for {user}',
  mechanismDisabled:
    'the server rejected SASL DIGEST-MD5 before the password was sent; it may require Kerberos (--kerberos), and recent ZooKeeper 3.9 releases allow it only with -Dzookeeper.fips-mode=false',
  invalidServerProof: 'the server failed SASL mutual authentication',
  unsupportedMechanism: 'the server requires a SASL mechanism other than DIGEST-MD5',
  leavingReadOnly: 'leaving a read-only server for one that has quorum',
  clearingCredentials: 'reconnecting to clear credentials',
  expired: 'the session has expired',
  closed: 'the client was closed',
  serverUnresponsive: '{server} has not responded for {idleMs} ms',
  unknownHost: 'the host name cannot be resolved',
  closedByServer: 'the server closed the connection',
  notServing: 'the server is running but has no quorum',
  notZooKeeper: 'the port does not use the ZooKeeper client protocol',
  otherProtocol: 'the port serves {protocol}, not the ZooKeeper client protocol',
  tlsRequired: 'the port requires TLS',
  noTls: 'the port does not use TLS',
  untrusted: "the server's TLS certificate is not signed by a trusted CA",
  certificateExpired: "the server's TLS certificate, or one of its CA certificates, has expired",
  certificateNotYetValid: "the server's TLS certificate, or one of its CA certificates, is not yet valid",
  ownCertificateExpired: 'the server rejected the TLS client certificate as expired',
  otherHost: "the server's TLS certificate is for {names}, not for {host}",
  noCommonTlsVersion: 'the server supports neither TLS 1.2 nor TLS 1.3',
  tlsHandshakeRejected:
    'the server rejected the TLS handshake; it requires a trusted client certificate or another cipher suite',
  certificateRequired: 'the server requires a TLS client certificate',
  certificateRejected: 'the server rejected the TLS client certificate',
  authenticationRequired: 'the server requires authentication (error -124)',
  saslNotConfigured:
    'the server has no SASL configuration; a user in a digest ACL needs a digest login (--digest)',
  responseSize: '{size} MiB, and the limit is {limit} MiB',
  reportedByServer: 'the server reported this error',
  parentDenies: 'The ACL of the parent znode does not permit {request}.',
  childCount: '{path} has {children} children.',
  authenticationRequiredAdvice:
    'Give the connection a SASL login, for example with `muster connect HOSTS --sasl USER` for DIGEST-MD5, or `--kerberos`.',
  tlsRequiredAdvice:
    "Enable TLS for the connection (`muster connect HOSTS --tls --ca FILE`), or use the server's `clientPort`.",
  noTlsAdvice: "Use the server's `secureClientPort`, or turn off TLS for the connection.",
  noCertificateAdvice:
    "Give the connection a client certificate that the server's trust store accepts (`--certificate FILE`).",
  untrustedAdvice:
    "Give the connection the trust store that your applications use (`--ca FILE`), and check the certificates' validity dates.",
  otherHostAdvice:
    "Connect with a host name that the server's certificate lists, or turn the check of the name off (`--verify-host off`).",
  notServingAdvice:
    'Run `muster doctor` with this connection to find the missing voters. Retry when a majority is running.',
  notZooKeeperAdvice:
    "Use the `clientPort` from the server's `zoo.cfg`, not its AdminServer, quorum or election port.",
  droppedAdvice: "Read the server's log for the reason that it closed the session's connection, then retry.",
  closedAdvice:
    "Check that this is a client port and that this machine has not reached `maxClientCnxns`. The server's log gives the reason.",
  localNetwork:
    '{problem} (on macOS, allow Muster or your terminal in System Settings > Privacy & Security > Local Network)',
  silentAdvice: 'Check the network and firewalls, and whether the servers are overloaded or paused.',
  noHostAdvice: 'Check the host names and the DNS settings of this machine.',
  refusedAdvice: 'Check the addresses and ports, and that the servers are running.',
  otherAdvice: "Check the connection's settings and the server's log, then retry.",
  serverLogAdvice: "Read the server's log for the cause, then retry.",
  retryAdvice: 'Retry the request.',
});

/** One entry for each code of `KeeperException.Code`, followed by the client's own codes. */
export const clientErrors = defineErrors('client', {
  systemError: {
    code: 'operationFailed',
    reason: 'systemError',
    what: '{request} failed with a system error (code {detail}).',
    meaning: serverMessages.operationFailedDetail,
    todo: clientMessages.serverLogAdvice,
  },
  runtimeInconsistency: {
    code: 'operationFailed',
    reason: 'runtimeInconsistency',
    what: '{request} was not executed because of a runtime inconsistency.',
    meaning: 'An earlier operation of the same transaction may have failed. Nothing was changed.',
    todo: clientMessages.serverLogAdvice,
  },
  dataInconsistency: {
    code: 'operationFailed',
    reason: 'dataInconsistency',
    what: 'The server found inconsistent data during {request}.',
    meaning: serverMessages.operationFailedDetail,
    todo: "Read the server's log, and compare the servers with `muster doctor`.",
  },
  connectionLoss: {
    code: 'unreachable',
    what: 'Cannot complete {request}: {detail}.',
    meaning: serverMessages.nothingChanged,
    todo: clientMessages.otherAdvice,
  },
  marshallingError: {
    code: 'operationFailed',
    reason: 'marshallingError',
    what: 'The server could not decode {request} or encode its response.',
    meaning: serverMessages.operationFailedDetail,
    todo: "Read the server's log, and check whether the request or response exceeds `jute.maxbuffer`.",
  },
  unimplemented: {
    code: 'unimplemented',
    what: 'The server cannot execute {request}.',
    meaning: serverMessages.unimplementedDetail,
    todo: serverMessages.unimplementedAdvice,
  },
  operationTimeout: {
    code: 'unreachable',
    what: '{request} timed out.',
    meaning:
      'The server accepted the session, but is overloaded, paused or cut off from the leader. Nothing was changed.',
    todo: clientMessages.timeoutAdvice,
  },
  badArguments: {
    code: 'badArguments',
    what: 'The server rejected the arguments of {request}.',
    meaning:
      'The path is invalid or reserved, as /zookeeper is, or another argument is out of range. Nothing was changed.',
    todo: serverMessages.badArgumentsAdvice,
  },
  unknownSession: {
    code: 'operationFailed',
    reason: 'unknownSession',
    what: 'The leader does not know the session that sent {request}.',
    meaning: serverMessages.nothingChanged,
    todo: clientMessages.retryAdvice,
  },
  newConfigNoQuorum: {
    code: 'operationFailed',
    reason: 'newConfigNoQuorum',
    what: 'The new configuration would have no quorum.',
    meaning: serverMessages.nothingChanged,
    todo: 'Start the new voters and wait until they have synchronized, then retry.',
  },
  reconfigInProgress: {
    code: 'operationFailed',
    reason: 'reconfigInProgress',
    what: 'Another reconfiguration is in progress.',
    meaning: serverMessages.nothingChanged,
    todo: 'Wait until it has finished, then retry.',
  },
  apiError: {
    code: 'operationFailed',
    reason: 'apiError',
    what: 'The server rejected {request} with an unspecified API error.',
    meaning: serverMessages.nothingChanged,
    todo: clientMessages.serverLogAdvice,
  },
  noNode: {
    code: 'noNode',
    what: znodesMessages.noNode,
    meaning: serverMessages.noNodeDetail,
    todo: serverMessages.noNodeAdvice,
  },
  noAuth: {
    code: 'noAuth',
    what: 'The ACL does not permit {request}.',
    meaning: serverMessages.noAuthDetail,
    todo: serverMessages.noAuthAdvice,
  },
  badVersion: {
    code: 'badVersion',
    what: znodesMessages.badVersion,
    meaning: serverMessages.badVersionDetail,
    todo: serverMessages.badVersionAdvice,
  },
  noChildrenForEphemerals: {
    code: 'noChildrenForEphemerals',
    what: 'The parent of {path} is ephemeral.',
    meaning: serverMessages.ephemeralParentDetail,
    todo: serverMessages.ephemeralParentAdvice,
  },
  nodeExists: {
    code: 'nodeExists',
    what: znodesMessages.nodeExists,
    meaning: serverMessages.nothingChanged,
    todo: serverMessages.nodeExistsAdvice,
  },
  notEmpty: {
    code: 'notEmpty',
    what: znodesMessages.notEmpty,
    meaning: serverMessages.notEmptyDetail,
    todo: serverMessages.notEmptyAdvice,
  },
  sessionExpired: {
    code: 'unreachable',
    what: 'The session expired before {request} completed.',
    meaning: 'Its ephemeral znodes and watches were removed.',
    todo: clientMessages.retryAdvice,
  },
  invalidCallback: {
    code: 'operationFailed',
    reason: 'invalidCallback',
    what: 'The server reported an invalid callback for {request}.',
    meaning: serverMessages.nothingChanged,
    todo: clientMessages.serverLogAdvice,
  },
  invalidAcl: {
    code: 'invalidAcl',
    what: 'The server rejected the ACL of {request}.',
    meaning:
      'The ACL is empty, has an invalid identity or a scheme that the server does not provide, or uses `auth` without a login.',
    todo: serverMessages.invalidAclAdvice,
  },
  authFailed: {
    code: 'operationFailed',
    reason: 'authFailed',
    what: 'The server rejected the credential.',
    meaning: serverMessages.nothingChanged,
    todo: 'Check the credential, and that the server has a provider for its scheme.',
  },
  sessionMoved: {
    code: 'operationFailed',
    reason: 'sessionMoved',
    what: 'The session moved to another server before {request} was executed.',
    meaning: serverMessages.nothingChanged,
    todo: clientMessages.retryAdvice,
  },
  notReadOnly: {
    code: 'noQuorum',
    what: monitoringMessages.serverReadOnly,
    meaning: serverMessages.nothingChanged,
    todo: clientMessages.notServingAdvice,
  },
  ephemeralOnLocalSession: {
    code: 'operationFailed',
    reason: 'ephemeralOnLocalSession',
    what: 'A local session cannot create the ephemeral znode {path}.',
    meaning: serverMessages.nothingChanged,
    todo: 'Set `localSessionsUpgradingEnabled=true` on the servers, or create a persistent znode.',
  },
  noWatcher: {
    code: 'operationFailed',
    reason: 'noWatcher',
    what: 'The session has no such watch on {path}.',
    meaning: 'The watch has fired, was removed or was never set.',
    todo: 'No action is needed.',
  },
  requestTimeout: {
    code: 'operationFailed',
    reason: 'requestTimeout',
    what: 'The server did not complete {request} within its time limit.',
    meaning: serverMessages.nothingChanged,
    todo: clientMessages.serverLogAdvice,
  },
  reconfigDisabled: {
    code: 'operationFailed',
    reason: 'reconfigDisabled',
    what: 'Dynamic reconfiguration is disabled.',
    meaning: serverMessages.nothingChanged,
    todo: 'Change `zoo.cfg` and restart the servers one at a time, or set `reconfigEnabled=true` on all of them.',
  },
  sessionClosedRequireSaslAuth: {
    code: 'noAuth',
    reason: 'authenticationRequired',
    what: 'The server requires authentication (error -124).',
    meaning:
      'It closes every session that has not logged in with SASL, or with a scheme in `enforce.auth.schemes`.',
    todo: clientMessages.authenticationRequiredAdvice,
  },
  quotaExceeded: {
    code: 'operationFailed',
    reason: 'quotaExceeded',
    what: '{request} would exceed a hard quota.',
    meaning: 'The znode or an ancestor limits the number of znodes or bytes. Nothing was changed.',
    todo: 'Delete data, or raise the quota under /zookeeper/quota.',
  },
  throttledOp: {
    code: 'operationFailed',
    reason: 'throttledOp',
    what: 'The server is overloaded and throttled {request}.',
    meaning: serverMessages.nothingChanged,
    todo: 'Retry later, or at a lower request rate.',
  },
  clientClosed: {
    code: 'closing',
    what: 'The client was closed before {request} completed.',
    meaning: serverMessages.closingDetail,
    todo: serverMessages.closingAdvice,
  },
  tooManyRequests: {
    code: 'tooMany',
    what: 'The request queue is full, so {request} was not sent.',
    meaning: serverMessages.nothingChanged,
    todo: serverMessages.tooManyAdvice,
  },
  requestTooLarge: {
    code: 'badArguments',
    reason: 'requestTooLarge',
    what: '{request} exceeds the packet size limit and was not sent.',
    meaning: 'The default `jute.maxbuffer` is 1,048,575 bytes. Nothing was changed.',
    todo: 'Store less data in the znode.',
  },
  responseTooLarge: {
    code: 'tooMany',
    reason: 'responseTooLarge',
    what: 'The response to {request} is too large: {detail}.',
    meaning: 'ZooKeeper returns a value or a list of children only as a whole.',
    todo: 'Use a client with a larger `jute.maxbuffer` to reduce the znode. Its children remain accessible by name.',
  },
});
