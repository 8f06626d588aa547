/** The security settings and credential files of a server, as the collection describes them. */
import type { Ensemble, Participant } from '../../servers/ensemble.ts';
import { hasResponded } from '../../servers/queries.ts';
import { collected, flagOf, nextSettingOf } from '../../servers/running-state.ts';

/** Peers must agree on these for a TLS handshake or a Kerberos login, and only a connection shows whether they do. */
export const negotiatedSettings = [
  ...['protocol', 'enabledProtocols', 'ciphersuites', 'crl', 'ocsp', 'context.supplier.class'].map(
    (name) => `ssl.quorum.${name}`,
  ),
  'quorum.auth.kerberos.servicePrincipal',
];

/** A process cannot use quorum TLS without one of these settings. */
export const keySources = ['ssl.quorum.keyStore.location', 'ssl.quorum.context.supplier.class'];

/** The collection reports these from the process, if the AdminServer lists its system properties. */
export const comparedSettings = [...new Set([...keySources, ...negotiatedSettings])].filter((name) =>
  name.startsWith('ssl.'),
);

const valueIn = (server: Participant, list: string, name: string) =>
  collected(server, list)
    ?.split('\t')
    .find((line) => line.startsWith(`${name}=`))
    ?.slice(name.length + 1);

/**
 * The value of a setting in the configuration that an earlier check saw in use. It is empty if that configuration
 * lacked the setting, and undefined without such a check.
 */
export const recordedSetting = (server: Participant, name: string): string | undefined =>
  collected(server, 'recordedSettings') && (valueIn(server, 'recordedSettings', name) ?? '');

/**
 * The reported value of a setting. It is empty for a setting that the process does not have, and undefined if that is
 * unknown.
 */
export function reportedSetting(server: Participant, name: string): string | undefined {
  const recorded = recordedSetting(server, name);
  const asFlag = flagOf(server, 'jvmFlags', `-Dzookeeper.${name}=`);
  return valueIn(server, 'tlsProperties', name) ?? (recorded === '' ? (asFlag ?? '') : recorded);
}

export const isTrue = (value: string | undefined): boolean => value?.toLowerCase() === 'true';

export const servingPeers = (server: Participant, { servers }: Ensemble): readonly Participant[] =>
  servers.filter((it) => it !== server && hasResponded(it));

export const storeNames = ['quorum', 'quorumTrust', 'client', 'clientTrust'] as const;
export type StoreName = (typeof storeNames)[number];
export type FileName =
  | StoreName
  | `${StoreName}Password`
  | 'jaas'
  | `jaas${'Learner' | 'Server' | 'Clients'}KeyTab`;

export interface CredentialFile {
  /** The file's path, or undefined if the next start does not name one. */
  readonly path: string | undefined;
  /** `usable`, `unusable`, `unread`, or `unverified` if its key could not be tested. */
  readonly state: string | undefined;
  /** The process has read another file, or an earlier version of this one. */
  readonly isChanged: boolean;
}

const storeSettings: Readonly<Partial<Record<FileName, string>>> = {
  quorum: 'ssl.quorum.keyStore.location',
  quorumTrust: 'ssl.quorum.trustStore.location',
  client: 'ssl.keyStore.location',
  clientTrust: 'ssl.trustStore.location',
};

/** The configuration can switch to a store that is older than the process, or drop one. */
function namesOtherStore(server: Participant, name: FileName): boolean {
  const setting = storeSettings[name];
  // The collection describes a store, even one without a path, only if the next start has that kind of TLS.
  if (setting === undefined || collected(server, `${name}InUse`) === undefined) return false;
  const running = reportedSetting(server, setting);
  return running !== undefined && running !== (nextSettingOf(server, setting) ?? '');
}

export const credentialFile = (server: Participant, name: FileName): CredentialFile => ({
  path: collected(server, `${name}File`),
  state: collected(server, `${name}State`),
  isChanged: collected(server, `${name}Changed`) !== undefined || namesOtherStore(server, name),
});
