/** Checks key stores and trust stores by the rules of Java's PKIX validator and of ZooKeeper's `ZKTrustManager`. */

import type { X509Certificate } from 'node:crypto';
import { isIP } from 'node:net';
import { escapeControls } from '#base/command-text.ts';
import { restartMessages } from '#i18n/messages/restart.en.ts';
import { securityMessages as messages } from '#i18n/messages/security.en.ts';
import type { Ensemble, Participant } from '../../servers/ensemble.ts';
import { serverText } from '../../servers/names.ts';
import { hostNameOf, statusOf } from '../../servers/queries.ts';
import {
  certificateInUse,
  certificatesOf,
  collected,
  collectedAtMs,
  collectedWords,
  isConfigurationEdited,
  nextSettingOf,
  runsAtLeast,
} from '../../servers/running-state.ts';
import { type Obstacles, obstaclesOfKind } from '../obstacle.ts';
import { asPresenter, asVerifier, type Exchange } from './exchange.ts';
import { credentialFile, isTrue, type StoreName, servingPeers } from './settings.ts';
import { connectingStage, nextStage, runningStages, tls } from './stages.ts';

const { unsafe, untested, unavoidable } = obstaclesOfKind('configuration');

const [serverAuth, clientAuth] = ['1.3.6.1.5.5.7.3.1', '1.3.6.1.5.5.7.3.2'];
const anyUsage = '2.5.29.37.0';
/** The DER of the key usage extension, up to its first byte. Node exposes only the extended key usage. */
const keyUsageExtension = /0603551d0f(?:0101ff)?040[45]030[23]0.(..)/;
const digitalSignature = 0x80;

const storeOf = (server: Participant, name: StoreName): readonly X509Certificate[] =>
  certificatesOf(server, name).flatMap((it) => it?.certificate ?? []);
const pathOf = (server: Participant, name: StoreName) =>
  escapeControls(credentialFile(server, name).path ?? '');
const isSame = (a: X509Certificate, b: X509Certificate) => a.raw.equals(b.raw);
const isIssuedBy = (certificate: X509Certificate, issuer: X509Certificate) =>
  certificate.checkIssued(issuer) && certificate.verify(issuer.publicKey);

/** Java trusts whatever a trust store holds, but each certificate between that and the first must be an authority. */
function isTrusted(chain: readonly X509Certificate[], trusted: readonly X509Certificate[]): boolean {
  const [first, ...rest] = chain;
  if (first === undefined) return false;
  if (trusted.some((it) => isSame(first, it) || isIssuedBy(first, it))) return true;
  const issuer = rest.find((it) => it.ca && isIssuedBy(first, it));
  return issuer !== undefined && isTrusted([issuer, ...rest.filter((it) => it !== issuer)], trusted);
}

function allows(certificate: X509Certificate, usages: readonly string[]): boolean {
  const extended: readonly string[] | undefined = certificate.keyUsage;
  const [, basic = 'ff'] = keyUsageExtension.exec(certificate.raw.toString('hex')) ?? [];
  const hasUsages = !extended || extended.includes(anyUsage) || usages.every((it) => extended.includes(it));
  return hasUsages && (Number.parseInt(basic, 16) & digitalSignature) !== 0;
}

/** The common name counts only in a certificate without alternative names. */
function hasName(certificate: X509Certificate, name: string | undefined): boolean {
  if (!name) return false;
  const subject = certificate.subjectAltName ? 'never' : 'always';
  if (isIP(name) === 0) return certificate.checkHost(name, { subject }) !== undefined;
  return (
    certificate.checkIP(name) !== undefined ||
    (subject === 'always' && certificate.subject.split('\n').includes(`CN=${name}`))
  );
}

/** The host of `server`, its address and the name of that address, as `observer` resolves them. */
function namesOf(server: Participant, observer: Participant, ensemble: Ensemble) {
  const listed = observer.settings.get(`server.${server.id}`)?.server?.hosts[0];
  const host = listed && listed !== '0.0.0.0' ? listed : hostNameOf(ensemble, server.id ?? 0);
  const [, address, reverse] =
    collectedWords(observer, 'listedAddresses')
      .map((it) => it.split(','))
      .find(([name]) => name === host) ?? [];
  return { host, address: host && isIP(host) !== 0 ? host : address, reverse };
}

function nameObstacles(presenter: Participant, verifier: Participant, ensemble: Ensemble): Obstacles {
  const [certificate] = storeOf(presenter, 'quorum');
  const isFips = isTrue(nextSettingOf(verifier, 'fips-mode') ?? String(runsAtLeast(verifier, '3.9')));
  // In FIPS mode, which is their default, releases 3.9.0 to 3.9.4 do not verify the names of peers.
  const skipsNames = isFips && runsAtLeast(verifier, '3.9') && !runsAtLeast(verifier, '3.9.5');
  if (
    !certificate ||
    skipsNames ||
    !isTrue(nextSettingOf(verifier, 'ssl.quorum.hostnameVerification') ?? 'true')
  )
    return [];
  const { host = '', address, reverse } = namesOf(presenter, verifier, ensemble);
  // The side that opens a connection knows the listed host, and the side that accepts it looks up the address.
  const matchesBothSides = hasName(certificate, reverse) && (isIP(host) !== 0 || hasName(certificate, host));
  if (hasName(certificate, address) || matchesBothSides) return [];
  const isCertain =
    !isFips && address !== undefined && ![host, reverse].some((it) => hasName(certificate, it));
  const names = escapeControls([...new Set([host, address, reverse])].filter(Boolean).join(', '));
  const parameters = { server: serverText(presenter), file: pathOf(presenter, 'quorum'), names };
  return isCertain ? unsafe(messages.wrongNames(parameters)) : untested(messages.namesUnknown(parameters));
}

function quorumExchange(ensemble: Ensemble): Exchange {
  const usesTls = (server: Participant) =>
    runningStages(tls, server, ensemble).every((it) => it >= connectingStage);
  return {
    presented: (server) => credentialFile(server, 'quorum'),
    verifying: (server) => credentialFile(server, 'quorumTrust'),
    verify(presenter, verifier) {
      const [chain, trusted] = [storeOf(presenter, 'quorum'), storeOf(verifier, 'quorumTrust')];
      const ids = { presenting: serverText(presenter), verifying: serverText(verifier) };
      if (chain.length === 0 || trusted.length === 0) return untested(messages.storesUnknown(ids));
      if (isTrusted(chain, trusted)) return nameObstacles(presenter, verifier, ensemble);
      const issuer = escapeControls(chain[0]?.issuer.replaceAll('\n', ', ') ?? '');
      return unsafe(messages.untrusted({ ...ids, issuer, file: pathOf(verifier, 'quorumTrust') }));
    },
    isInUse: (presenter, verifier) => usesTls(presenter) || usesTls(verifier),
    presentsAlike(server, witness) {
      const [[own, ...ownChain], [theirs, ...theirChain]] = [
        storeOf(server, 'quorum'),
        storeOf(witness, 'quorum'),
      ];
      if (!own || !theirs) return false;
      const authorities = [...ownChain, ...storeOf(server, 'quorumTrust')];
      const hasSameIssuer = authorities.some((it) => isIssuedBy(own, it) && isIssuedBy(theirs, it));
      return (
        (isSame(own, theirs) || hasSameIssuer) &&
        theirChain.every((it) => ownChain.some((other) => isSame(it, other)))
      );
    },
    acceptsAlike(server, witness) {
      const [own, theirs] = [storeOf(server, 'quorumTrust'), storeOf(witness, 'quorumTrust')];
      return theirs.length > 0 && theirs.every((it) => own.some((other) => isSame(it, other)));
    },
    reloads: (server) => isTrue(server.settings.get('sslQuorumReloadCertFiles')?.value),
  };
}

function fileObstacles(server: Participant, name: StoreName): Obstacles {
  const { state, isChanged } = credentialFile(server, name);
  const file = pathOf(server, name);
  if (state === 'unusable' || certificatesOf(server, name).includes(null))
    return unsafe(messages.unusableStore({ file }));
  // The quorum certificate may have expired since the start.
  const isNeeded = isChanged || name === 'quorum';
  if (state === 'unread' && isNeeded) return untested(restartMessages.certificateUnread({ files: file }));
  return state === 'unverified' && isChanged ? untested(messages.keyUnverified({ file })) : [];
}

function keyObstacles(server: Participant, name: 'quorum' | 'client'): Obstacles {
  const [certificate] = storeOf(server, name);
  if (certificate === undefined) return [];
  const [file, publicKey] = [pathOf(server, name), collected(server, `${name}PublicKey`)];
  const chain = certificatesOf(server, name).filter((it) => it !== null);
  const expired = chain.find(({ remainingMs }) => remainingMs <= 0);
  if (expired) return unsafe(messages.expiredCertificate({ file, time: expired.time }));
  if (chain.some((it) => Date.parse(it.certificate.validFrom) > collectedAtMs(server)))
    return unsafe(messages.notYetValid({ file }));
  if (
    publicKey &&
    publicKey !== certificate.publicKey.export({ type: 'spki', format: 'der' }).toString('base64')
  )
    return unsafe(messages.wrongKey({ file }));
  // Only a PEM file gives a public key, and ZooKeeper reads only these kinds from one.
  if (publicKey && !['rsa', 'ec', 'dsa'].includes(certificate.publicKey.asymmetricKeyType ?? ''))
    return unsafe(messages.unusableStore({ file }));
  const mayBeNew = credentialFile(server, name).isChanged || isConfigurationEdited(server);
  const usages = name === 'quorum' ? [serverAuth, clientAuth] : [serverAuth];
  return mayBeNew && !allows(certificate, usages)
    ? unsafe(
        messages.wrongUsage({ file, usages: name === 'quorum' ? 'serverAuth, clientAuth' : 'serverAuth' }),
      )
    : [];
}

export function quorumCertificateObstacles(server: Participant, ensemble: Ensemble): Obstacles {
  const stage = nextStage(tls, server) ?? 0;
  const own = [
    ...fileObstacles(server, 'quorum'),
    ...fileObstacles(server, 'quorumTrust'),
    ...keyObstacles(server, 'quorum'),
  ];
  if (own.length > 0 || stage === 0 || collected(server, 'startedAt') === undefined) return own;
  const { path, isChanged } = credentialFile(server, 'quorum');
  if (path === undefined && (isChanged || isConfigurationEdited(server)))
    return unsafe(messages.missingStore({ name: 'ssl.quorum.keyStore.location' }));
  const [exchange, peers] = [quorumExchange(ensemble), servingPeers(server, ensemble)];
  // Both sides of a connection present a certificate, whichever has opened it.
  return peers
    .filter((peer) => Math.max(stage, ...runningStages(tls, peer, ensemble)) >= connectingStage)
    .flatMap((peer) => {
      const connection = { server, peer, witnesses: [server, ...peers.filter((it) => it !== peer)] };
      return [
        ...expiredPeerObstacles(server, peer),
        ...asPresenter(exchange, connection),
        ...asVerifier(exchange, connection),
      ];
    });
}

/** Open connections outlast a certificate. A follower needs a new one to the leader, and an election new ones to all. */
function expiredPeerObstacles(server: Participant, peer: Participant): Obstacles {
  const certificate = certificateInUse(peer, 'quorum');
  const isNeeded = [server, peer].some((it) => statusOf(it)?.mode === 'leader');
  return isNeeded && certificate !== undefined && certificate.remainingMs <= 0
    ? unavoidable(messages.expiredOnPeer({ server: serverText(peer), time: certificate.time }))
    : [];
}

/** Finds what would fail for every client. `changeObstacles` reports that a valid store may still not suit them. */
export function clientCertificateObstacles(server: Participant): Obstacles {
  const [key, trust] = [credentialFile(server, 'client'), credentialFile(server, 'clientTrust')];
  if (key.path === undefined && (key.isChanged || trust.isChanged))
    return unsafe(messages.missingStore({ name: 'ssl.keyStore.location' }));
  return [
    ...fileObstacles(server, 'client'),
    ...fileObstacles(server, 'clientTrust'),
    ...(key.isChanged ? keyObstacles(server, 'client') : []),
  ];
}
