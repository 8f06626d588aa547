/** Finds the keys of a configuration that ZooKeeper accepts and ignores. It turns any key into `zookeeper.KEY`. */
import type { OutageDiagnosis } from '#api/outage/outage-diagnosis.ts';
import { closeMatches } from '#base/close-matches.ts';
import { diagnosisMessages as messages } from '#i18n/messages/diagnosis.en.ts';
import type { Ensemble } from '../servers/ensemble.ts';

const words = (text: string) => text.trim().split(/\s+/);

const tlsSettings = [
  ...['keyStore', 'trustStore'].flatMap((store) =>
    words('location password passwordPath type').map((name) => `${store}.${name}`),
  ),
  ...words(`protocol enabledProtocols ciphersuites context.supplier.class hostnameVerification crl ocsp clientAuth
    clientHostnameVerification allowReverseDnsLookup handshakeDetectionTimeoutMillis authProvider sslProvider`),
];

/** Releases 3.4 to 3.9. */
const settings = [
  ...words(`
    dataDir dataLogDir clientPort clientPortAddress secureClientPort secureClientPortAddress observerMasterPort
    clientPortListenBacklog tickTime initLimit syncLimit connectToLearnerMasterLimit electionAlg peerType version
    maxClientCnxns maxCnxns minSessionTimeout maxSessionTimeout localSessionsEnabled localSessionsUpgradingEnabled
    quorumListenOnAllIPs syncEnabled dynamicConfigFile standaloneEnabled reconfigEnabled oraclePath
    autopurge.snapRetainCount autopurge.purgeInterval sslQuorum portUnification sslQuorumReloadCertFiles
    client.portUnification client.certReload serverCnxnFactory clientCnxnSocket 4lw.commands.whitelist
    quorum.auth.enableSasl quorum.auth.learnerRequireSasl quorum.auth.serverRequireSasl quorum.cnxn.threads.size
    quorum.auth.learner.saslLoginContext quorum.auth.server.saslLoginContext quorum.auth.kerberos.servicePrincipal
    admin.enableServer admin.serverAddress admin.serverPort admin.idleTimeout admin.commandURL admin.forceHttps
    admin.portUnification admin.needClientAuth admin.rateLimiterIntervalInMS admin.snapshot.enabled
    admin.restore.enabled globalOutstandingLimit preAllocSize snapCount commitLogCount snapSizeLimitInKb
    txnLogSizeLimitInKb fsync.warningthresholdms maxResponseCacheSize maxGetChildrenResponseCacheSize forceSync
    skipACL leaderServes cnxTimeout quorumCnxnTimeoutMs tcpKeepAlive clientTcpKeepAlive electionPortBindRetry
    extendedTypesEnabled emulate353TTLNodes snapshot.trust.empty snapshot.compression.method snapshotSizeFactor
    sessionRequireClientSASLAuth allowSaslFailedClients enforce.auth.enabled enforce.auth.schemes enforceQuota
    ensembleAuthName enableEagerACLCheck digest.enabled audit.enable audit.impl.class db.autocreate
    datadir.autocreate jute.maxbuffer.extrasize flushDelay maxWriteQueuePollTime maxBatchSize forceSnapshotSync
    largeRequestMaxBytes largeRequestThreshold closeSessionTxn.enabled serializeLastProcessedZxid.enabled
    watchManagerName bitHashCacheSize intBufferStartingSizeBytes fips-mode ipReachableTimeout nodelay
    forward_learner_requests_to_commit_processor_disabled throttled_op_wait_time
  `),
  ...tlsSettings.flatMap((name) => [`ssl.${name}`, `ssl.quorum.${name}`]),
];

/** Families of settings whose members are not checked. */
const family =
  /^(?:(?:server|group|weight)\.\d|(?:metricsProvider|multiAddress|jvm\.pause|kerberos|sasl|nio|netty|leader|learner|follower|observer|fastleader|commitProcessor|messageTracker|pathStats|jmx|\w+AuthenticationProvider)\.|authProvider\.|superUser|request_|connection_throttle_|watcherClean|maxInProcessing)/;

export const isKnownSetting = (name: string): boolean => settings.includes(name) || family.test(name);

/** The output of `conf` has `serverId` and other keys of its own. A paste can have those of other programs. */
export function unknownSettings({ servers }: Pick<Ensemble, 'servers'>): OutageDiagnosis['risks'] {
  const unknown = servers
    .flatMap((server) => (server.settings.has('serverId') ? [] : [...server.settings]))
    .filter(
      ([name, { value }]) =>
        /^[a-z\d][\w.-]{2,80}$/i.test(name) && /^\S+$/.test(value) && !isKnownSetting(name),
    );
  return [...new Map(unknown)].flatMap(([name, setting]) => {
    const nearest = nearestSetting(name);
    const isInConfiguration = /\.(?:cfg|properties)$/.test(setting.file);
    if (nearest === undefined && !isInConfiguration) return [];
    const what = /^(?:jute\.maxbuffer|readonlymode\.enabled|znode\.container\..*|java\..*)$/.test(name)
      ? messages.onlySystemProperty({ name })
      : nearest === undefined
        ? messages.unknownSetting({ name })
        : messages.misspelledSetting({ name, nearest });
    return { risk: 'unknownSetting', member: null, what, evidence: [{ ...setting, text: name }] };
  });
}

function nearestSetting(name: string): string | undefined {
  if (name === 'requireClientAuthScheme') return 'sessionRequireClientSASLAuth';
  const bare = name.replace(/^zookeeper\./, '');
  const letters = (text: string) => [...text.toLowerCase()].sort().join('');
  return family.test(bare)
    ? bare
    : (settings.find((it) => letters(it) === letters(bare)) ?? closeMatches(bare, settings)[0]);
}
