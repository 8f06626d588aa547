/** What the process of a server uses, which can differ from what its next start will read. */
import { X509Certificate } from 'node:crypto';
import { escapeControls } from '#base/command-text.ts';
import { clientFrameBytesMax } from '#base/limits.ts';
import { parseServerSetting, type ServerSetting } from '#base/server-setting.ts';
import { parseSize } from '../input/documents.ts';
import { cached } from './cached.ts';
import type { Participant } from './ensemble.ts';
import { dataOf, documentsOf, factOf, statusOf, versionOf } from './queries.ts';

/** An estimate of the objects that the JVM keeps for a znode, apart from its path and value. */
const znodeHeapBytes = 300;

export const collected = ({ manifest }: Participant, name: string): string | undefined =>
  manifest?.values[name]?.trim() || undefined;

export const collectedWords = (server: Participant, name: string): readonly string[] =>
  collected(server, name)?.split(/ +/) ?? [];

export const isConfigurationEdited = (server: Participant): boolean =>
  collected(server, 'editedConfig') !== undefined;

export const isAtLeast = (version: string, release: string): boolean =>
  version.localeCompare(release, 'en', { numeric: true }) >= 0;

/** Whether the server runs this release or a later one. The result is false if its release is unknown. */
export const runsAtLeast = (server: Participant, release: string): boolean =>
  isAtLeast(versionOf(server) ?? '0', release);

/** The settings that it has logged, has reported in `conf` or `/zookeeper/config`, or had at an earlier check. */
export const runningSettings = cached((server: Participant): ReadonlyMap<string, string> => {
  const logged = [
    'tickTime',
    'initLimit',
    'syncLimit',
    'dataDir',
    'dataLogDir',
    'autopurge.purgeInterval',
    'autopurge.snapRetainCount',
  ].map((name) => `${name}=${factOf(server, name.replace('autopurge.', '')) ?? ''}`);
  const transport = factOf(server, 'quorumTransport');
  const reported = ['recordedSettings', 'reportedLimits', 'runningSettings', 'runningServers'].flatMap(
    (name) => collected(server, name)?.split('\t') ?? [],
  );
  return new Map(
    [...logged, ...(transport ? [`sslQuorum=${transport === 'TLS'}`] : []), ...reported].flatMap((line) => {
      const [, name, value] = /^([\w.]+)=(.+?)(?:\/version-2)?$/.exec(line) ?? [];
      return name && value ? [[name, value] as const] : [];
    }),
  );
});

export const nextList = ({ settings }: Participant): readonly ServerSetting[] =>
  [...settings.values()].flatMap(({ server }) => server ?? []);

/** The server list of the running process. It is empty for a standalone server, and null if it is unknown. */
export function runningList(server: Participant): readonly ServerSetting[] | null {
  const reported = [...runningSettings(server)].flatMap(
    ([name, value]) => parseServerSetting(name, value) ?? [],
  );
  if (reported.length > 0 || statusOf(server)?.mode === 'standalone') return reported;
  // Release 3.4 only logs the hosts of its list.
  const run = server.observations.at(-1)?.entry.run;
  const logged = server.observations.flatMap(
    ({ entry, values }) => (entry.run === run && values['listedHost']) || [],
  );
  const next = nextList(server);
  const hasSameHosts = String(logged.sort()) === String(next.flatMap(({ hosts }) => hosts).sort());
  return next.length > 0 && (hasSameHosts || !isConfigurationEdited(server)) ? next : null;
}

/** The value of a flag of the process (`jvmFlags`), or of its next start (`nextFlags`). */
export const flagOf = (
  server: Participant,
  list: 'jvmFlags' | 'nextFlags',
  prefix: string,
): string | undefined =>
  collectedWords(server, list)
    .findLast((flag) => flag.startsWith(prefix))
    ?.slice(prefix.length);

/** Only the check before a restart inspects the next start. Without it, the flags are taken to stay as they are. */
export const isNextStartKnown = (server: Participant): boolean =>
  collected(server, 'nextStart') !== undefined && collected(server, 'startFailure') === undefined;

export const nextFlagOf = (server: Participant, prefix: string): string | undefined =>
  flagOf(server, isNextStartKnown(server) ? 'nextFlags' : 'jvmFlags', prefix);

/** ZooKeeper turns a setting that it does not know into the property with that name, which replaces a flag. */
export const nextSettingOf = (server: Participant, name: string): string | undefined =>
  server.settings.get(name)?.value ?? nextFlagOf(server, `-Dzookeeper.${name}=`);

/** The paths in one of the collection's lists, for display. */
export const collectedPaths = (server: Participant, name: string): string | undefined => {
  const paths = collected(server, name)?.split('\t');
  return paths?.map(escapeControls).join(', ');
};

export const maxBufferOf = (server: Participant): number =>
  Number(collected(server, 'maxBuffer')) || clientFrameBytesMax;

/** The server's maximum heap size, or NaN if it is unknown. */
export const heapBytesOf = (server: Participant): number =>
  parseSize(flagOf(server, 'jvmFlags', '-Xmx') ?? factOf(server, 'heap') ?? '');

/** An estimate of the heap that its tree needs. */
export function treeBytesOf(server: Participant): number {
  const data = dataOf(server);
  const snapshot = documentsOf(server, 'listedFile')
    .filter(({ name }) => /^snapshot\.\w+$/.test(name))
    .sort((a, b) => a.name.length - b.name.length || a.name.localeCompare(b.name))
    .at(-1);
  const dataBytes = data?.sizes?.dataBytes ?? Number(collected(server, 'treeBytes') ?? snapshot?.bytes ?? 0);
  return dataBytes + znodeHeapBytes * (statusOf(server)?.znodes ?? data?.znodes ?? 0);
}

export const collectedAtMs = (server: Participant): number => Date.parse(collected(server, 'time') ?? '');

/** Null stands for a certificate that cannot be parsed. */
function parseCertificate(server: Participant, text: string) {
  try {
    const certificate = new X509Certificate(Buffer.from(text, 'base64'));
    const { subject = '', validTo } = certificate;
    const expiry = new Date(validTo);
    const time = `${expiry.toISOString().slice(0, 16).replace('T', ' ')} UTC`;
    return {
      certificate,
      subject: subject.replaceAll('\n', ', '),
      time,
      remainingMs: expiry.getTime() - collectedAtMs(server),
    };
  } catch {
    return null;
  }
}

/** The certificates in one of its key stores or trust stores. */
export const certificatesOf = cached((server: Participant, store: `${'quorum' | 'client'}${'' | 'Trust'}`) =>
  collectedWords(server, `${store}Certificates`).map((text) => parseCertificate(server, text)),
);

/** Once a key store has changed, only a handshake or an earlier check shows what the process has read from it. */
const formerChains = { client: 'servedCertificates', quorum: 'recordedQuorumCertificates' };

/** The certificate that expires first in the chain which its process presents. A verifier has its own copy of the root. */
export function certificateInUse(server: Participant, store: 'client' | 'quorum') {
  const isAsLoaded =
    collected(server, `${store}State`) === 'usable' &&
    collected(server, `${store}Changed`) === undefined &&
    !isConfigurationEdited(server);
  const mayHaveReloaded =
    store === 'quorum' && server.settings.get('sslQuorumReloadCertFiles')?.value.toLowerCase() === 'true';
  if (!isAsLoaded && mayHaveReloaded) return undefined;
  return collectedWords(server, isAsLoaded ? `${store}Certificates` : formerChains[store])
    .flatMap((text) => parseCertificate(server, text) ?? [])
    .filter(({ certificate }, index) => index === 0 || certificate.subject !== certificate.issuer)
    .sort((a, b) => a.remainingMs - b.remainingMs)[0];
}

/** ZooKeeper turns each setting that it does not know itself into the system property `zookeeper.NAME`. */
export const propertyOf = (server: Participant, name: string): string | undefined =>
  server.settings.get(name)?.value ?? flagOf(server, 'jvmFlags', `-Dzookeeper.${name}=`);

/** Whether the server acknowledges a transaction before it is on its disk. */
export const skipsFsync = (server: Participant): boolean => propertyOf(server, 'forceSync') === 'no';
