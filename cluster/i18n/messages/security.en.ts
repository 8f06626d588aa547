/** English messages about TLS, SASL and membership in the check before a restart. */
import { defineMessages } from '../message.ts';

export const securityMessages = defineMessages('security', {
  skippedStage:
    'With `{next}`, it cannot connect to {server}, whose process is in another stage of quorum {protocol}. Undo the change, or first restart every server with `{step}`.',
  stageUnknown:
    'The configuration of {server} was edited, and its log no longer shows the stage of quorum {protocol} in its process. Check that it works with `{next}`.',
  missingStore: 'TLS needs a key store, but the next start has none. Set `{name}`.',
  unusableStore:
    'ZooKeeper cannot load {file}. Check that it is readable and has a certificate, and check its type and password. A PEM key must be an RSA or EC key in PKCS #8.',
  keyUnverified:
    'Muster could not test the key in {file}. That needs a store with one key, and for PEM an unencrypted key and `openssl` on the host. Check the key.',
  expiredCertificate: 'A certificate in {file} expired at {time}, so it will be rejected. Renew it first.',
  expiredOnPeer:
    'The process of {server} uses a quorum certificate that expired at {time}, so no new connection to it succeeds. Renew its key store, and restart that server first. If most processes have an expired one, stop all servers, and start them with `muster recover`.',
  notYetValid: 'A certificate in {file} is not valid yet. Check the host’s clock, or wait until it is valid.',
  wrongKey: 'The key in {file} does not belong to the first certificate. Install the matching pair.',
  wrongUsage:
    'The certificate in {file} is not valid for this use. Issue one that allows digitalSignature, {usages}.',
  untrusted:
    'The trust store {file} of {verifying} does not trust the certificate of {presenting}, whose issuer is {issuer}. Use a trusted authority, or first add this one to every trust store and restart the servers.',
  wrongNames:
    'The certificate in {file} of {server} has none of its host names: {names}. Issue one with those subject alternative names.',
  namesUnknown:
    'The certificate in {file} of {server} may fail the verification of host names. Check that it has these subject alternative names: {names}.',
  storesUnknown:
    'Muster could not compare the certificate of {presenting} with the trust store of {verifying}. Check both stores.',
  peerFileChanged:
    '{file} changed on {server} after its start, so Muster cannot tell which credentials that process uses. Check that the old and the new ones accept each other.',
  changedKeyStore:
    'The key store {subject} has changed. A client that does not trust the new certificate, or that uses a host name which it lacks, could no longer connect. Check its authority and its names.',
  changedTrustStore:
    'The trust store {subject} has changed. A client whose certificate it no longer trusts could no longer connect. Check that it has the authority of every client.',
  changedLogins:
    'The source of SASL logins, {subject}, has changed. A client whose user was removed, or whose password or key has changed, could no longer log in. Check that every client still has its login.',
  changedSecrets:
    'The secret in {subject} may have changed. A client that uses the former one would lose its access. Check that value.',
  needsNetty:
    '`secureClientPort` needs Netty. Set `serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory`.',
  missingJaas: 'Quorum SASL needs a JAAS file. Name one with `-Djava.security.auth.login.config`.',
  unusableJaas: 'The JAAS file {file} is missing, is unreadable or has a syntax error. Correct it.',
  missingSection:
    'Quorum SASL needs a section for the learner and one for the server in {file}, by default `QuorumLearner` and `QuorumServer`. Add the missing one.',
  unusableKeyTab: 'The keytab {file} is missing or unreadable. Restore it.',
  otherModule: 'Muster can test only digest logins, and {file} is used for another kind. Check that login.',
  wrongLogin:
    'The JAAS file of {verifying} does not accept the user and password of {presenting}. Correct them. To replace a login, first add a second user to every server and restart them.',
  loginUnknown:
    'Muster could not compare the SASL login of {presenting} with the JAAS file of {verifying}. Check both files.',
  needsMultiAddress: 'A server line has several addresses. Set `multiAddress.enabled=true`.',
  multiAddressTooEarly:
    '{server} runs a release before 3.6. Upgrade it before you set `multiAddress.enabled`.',
  membershipDefect:
    'On release {version}, a rolling change of the voters can leave a leader that cannot commit (ZOOKEEPER-3829). Restore the server list and stop any new server, and first upgrade to 3.5.9, 3.6.2 or later.',
  reconfiguredList:
    'The ensemble uses dynamic reconfiguration and has the servers {running}, but the next start would read {next}. Restore `dynamicConfigFile` or the current list, and change members with `reconfig`.',
});
