/** Conditions that can lead to an outage, but have not caused one. */

import type { EvidenceLine, OutageDiagnosis } from '../../../../api/outage-diagnosis.ts';
import type { DisplayText } from '../../../../i18n/message.ts';
import { diagnosisRisks as texts } from '../../../../i18n/messages/diagnosis.en.ts';
import type { Ensemble, Participant, Setting } from '../servers/ensemble.ts';
import { documentsOf, evidenceOf } from '../servers/queries.ts';
import { skipsFsync } from '../servers/running-state.ts';
import { deviatingServers, listEvidence, mayAnnounceWildcard, serverLines } from './deductions.ts';
import { measuredRisks } from './measured-risks.ts';
import { unknownSettings } from './unknown-settings.ts';

/** Returns the lines that show the risk, or null if the server does not have it. */
type RiskCheck = (server: Participant, ensemble: Ensemble) => readonly EvidenceLine[] | null;

const setting =
  (name: string, isRisky: (value: string) => boolean): RiskCheck =>
  ({ settings }) => {
    const found = settings.get(name);
    return found !== undefined && isRisky(found.value) ? [found] : null;
  };

const voterLines =
  (isRisky: (count: number) => boolean): RiskCheck =>
  ({ listed, settings }) =>
    listed !== null && isRisky(listed.voters.length)
      ? listed.voters.flatMap((id): Setting | never[] => settings.get(`server.${id}`) ?? [])
      : null;

const isTemporary = (folder: string): boolean => /^(?:\/private|\/var)?\/tmp(?:\/|$)/.test(folder);

const fact =
  (name: string, isRisky: (value: string) => boolean = Boolean): RiskCheck =>
  ({ observations }) => {
    const last = observations.findLast(({ values }) => values[name] !== undefined);
    return last !== undefined && isRisky(last.values[name] ?? '') ? evidenceOf(last) : null;
  };

const noSnapshot: RiskCheck = (server) => {
  const data = documentsOf(server, 'data').find(({ predatesSnapshots }) => predatesSnapshots);
  return data === undefined || server.settings.has('snapshot.trust.empty') ? null : [data.evidence];
};

/** For a server whose configuration is not in the evidence. */
const logChecks: Readonly<Partial<Record<keyof typeof texts, RiskCheck>>> = {
  noSnapshot,
  noAutopurge: fact('purgeInterval', (value) => value === '0'),
  evenVoters: fact('evenVoters'),
  temporaryDataDir: fact('dataDir', isTemporary),
  skipsAcl: fact('skipsAcl'),
};

const checks: Readonly<Record<keyof typeof texts, RiskCheck>> = {
  noSnapshot,
  noAutopurge: ({ settings }) => {
    const interval = settings.get('autopurge.purgeInterval');
    // The output of `conf` has `serverId` and omits this setting.
    if (!settings.has('dataDir') || settings.has('serverId') || Number(interval?.value) > 0) return null;
    return interval === undefined ? [] : [interval];
  },
  evenVoters: voterLines((count) => count > 0 && count % 2 === 0),
  wildcardHost: (server) => {
    const lines = serverLines(server);
    const wildcards = lines.filter((line) => line.server?.hosts[0] === '0.0.0.0');
    return lines.length > 1 && wildcards.length > 0 && mayAnnounceWildcard(server) ? wildcards : null;
  },
  differentLists: (server, ensemble) =>
    server.listed?.all.length && deviatingServers(ensemble).includes(server)
      ? listEvidence(server, ensemble)
      : null,
  temporaryDataDir: setting('dataDir', isTemporary),
  noForceSync: (server, ensemble) => {
    if (!skipsFsync(server)) return null;
    // A flag of the JVM has no line to quote.
    return setting('forceSync', (value) => value === 'no')(server, ensemble) ?? [];
  },
  skipsAcl: setting('skipACL', (value) => value === 'yes'),
  unlimitedConnections: setting('maxClientCnxns', (value) => value === '0'),
};

/** On the scale of the measured risks. The other settings have 0. */
const urgencies: Readonly<Record<string, number>> = {
  differentLists: 0.4,
  wildcardHost: 0.35,
  temporaryDataDir: 0.3,
  noForceSync: 0.2,
};

/** The most urgent comes first. A risk that several servers have is listed once, without a member. */
export function findRisks(ensemble: Ensemble): OutageDiagnosis['risks'] {
  const measured = Object.entries(measuredRisks).flatMap(([risk, measure]) => {
    const found = ensemble.servers
      .flatMap((server) => measure(server).map((it) => ({ ...it, risk, member: server.id, evidence: [] })))
      .filter(({ urgency }) => urgency >= 0);
    return [...new Map(found.map((it) => [String(it.what), it]))].map(([text, it]) =>
      found.some(({ what, member }) => String(what) === text && member !== it.member)
        ? { ...it, member: null }
        : it,
    );
  });
  const settings = [...unknownSettings(ensemble), ...settingRisks(ensemble)];
  return [...settings.map((it) => ({ ...it, urgency: urgencies[it.risk] ?? 0 })), ...measured]
    .sort((a, b) => b.urgency - a.urgency)
    .map(({ urgency: _, ...risk }) => risk);
}

function settingRisks(ensemble: Ensemble): OutageDiagnosis['risks'] {
  return (Object.keys(checks) as (keyof typeof checks)[]).flatMap((risk) => {
    const affected = ensemble.servers.flatMap((server) => {
      const evidence = (server.settings.size > 0 ? checks : logChecks)[risk]?.(server, ensemble) ?? null;
      return evidence === null ? [] : [{ member: server.id, evidence: [...evidence] }];
    });
    const [first] = affected;
    const what: DisplayText = texts[risk];
    return first === undefined
      ? []
      : [{ risk, member: affected.length === 1 ? first.member : null, what, evidence: first.evidence }];
  });
}
