/** The steps that the advice for several causes shares. Values from the evidence are quoted in commands. */
import type { AdviceStep } from '../../../api/outage-diagnosis.ts';
import { shellQuote } from '../../../base/command-text.ts';
import type { DisplayText } from '../../../i18n/message.ts';
import { diagnosisSteps as texts } from '../../../i18n/messages/diagnosis.en.ts';
import type { Participant } from '../servers/ensemble.ts';
import { documentsOf, factOf, hasResponded, hostOf, servingVoters } from '../servers/queries.ts';
import type { Situation } from './rule.ts';

export const step = (text: DisplayText, command: string | null = null): AdviceStep => ({ text, command });

/** A value that could be read as an option, or that would change a terminal, is replaced by the placeholder. */
export function argument(value: string | undefined, placeholder: string): string {
  return value === undefined || /^-|^$|[\p{Cc}\p{Cf}]/u.test(value) ? placeholder : shellQuote(value);
}

function configuredFolder(server: Participant | undefined, name: string): string | undefined {
  return server === undefined ? undefined : (server.settings.get(name)?.value ?? factOf(server, name));
}

/** A path in `dataDir`, or in `dataLogDir`, which is usually the same. */
export function dataPath({ server, values }: Situation, path = '', name = 'dataDir'): string {
  const folder = configuredFolder(server, name) ?? configuredFolder(server, 'dataDir') ?? values['dataDir'];
  // The commands below must never name the root folder.
  const known = folder?.replace(/\/+$/, '') || undefined;
  return `${argument(known, `/path/to/${name}`)}${path === '' ? '' : `/${path}`}`;
}

export function dataPaths(situation: Situation, path = ''): readonly string[] {
  return [...new Set(['dataDir', 'dataLogDir'].map((name) => dataPath(situation, path, name)))];
}

/** Sends a four-letter word to the affected server, from its own host. */
export function word(name: string, { server }: Pick<Situation, 'server'>): string {
  const address = server?.settings.get('clientPortAddress')?.value;
  const host = argument(address === '0.0.0.0' ? undefined : address, 'localhost');
  return `echo ${name} | nc ${host} ${argument(server?.settings.get('clientPort')?.value, '2181')}`;
}

/** Asks every voter for its role and last zxid. */
export function surveyCommand({ ensemble }: Pick<Situation, 'ensemble'>): string {
  const { voters, voterCount, servers } = ensemble;
  const addresses = Array.from({ length: Math.min(voterCount, 9) }, (_, index) => {
    const id = voters[index];
    const listed = servers.map(({ settings }) =>
      settings.get(`server.${id}`)?.server?.client?.port.toString(),
    );
    const own = servers.toSorted((a, b) => Number(b.id === id) - Number(a.id === id));
    const port = [...listed, ...own.map(({ settings }) => settings.get('clientPort')?.value)].find(Boolean);
    const host = id === undefined ? undefined : hostOf(ensemble, id);
    return `echo srvr | nc ${argument(host, `HOST${index + 1}`)} ${argument(port, '2181')}`;
  });
  return `{ ${addresses.join('; ')}; } | grep -E 'Mode|Zxid|not currently'`;
}

export const stop = step(texts.stop, 'zkServer.sh stop');
export const start = step(texts.start, 'zkServer.sh start');
export const restart = step(texts.restart, 'zkServer.sh restart');
export const verify = step(texts.verify, 'zkServer.sh status');

export const copyData = (situation: Situation): AdviceStep =>
  step(
    texts.copyData,
    `tar -czf ~/zookeeper-data-$(date +%Y%m%d-%H%M%S).tar.gz ${dataPaths(situation).join(' ')}`,
  );

export const copyConfiguration = step(texts.copyConfiguration, 'cp -p conf/zoo.cfg conf/zoo.cfg.bak');

/**
 * Whether a majority of the other voters, with a leader, was serving when this server failed or later. Only then does
 * the ensemble have the data without this server.
 */
export function hasQuorumElsewhere({ ensemble, server, since }: Situation): boolean {
  if (server === undefined || server.history.role === 'standalone' || server.listed?.all.length === 0)
    return false;
  const others = servingVoters(ensemble, server).filter(({ id }) => id === null || id !== server.id);
  const roleOf = (other: Participant) => documentsOf(other, 'status').at(-1)?.mode ?? other.history.role;
  const leaders = others.filter((other) => roleOf(other) === 'leader');
  const isCurrent = (other: Participant) =>
    hasResponded(other) || (since !== null && (other.lastAt ?? 0) >= since);
  const [leader] = leaders;
  if (leader === undefined || leaders.length > 1 || !others.every(isCurrent)) return false;
  // A quorum that was formed by emptied servers is older than this server's files.
  const zxid = documentsOf(leader, 'status').at(-1)?.zxid ?? Number.POSITIVE_INFINITY;
  const isBehind = documentsOf(server, 'listedFile').some(
    ({ name }) => Number(`0x${name.split('.')[1]}`) > zxid,
  );
  return others.length >= ensemble.majority && !isBehind;
}

/** Replaces the server's data with the leader's if that is shown to be safe, and otherwise applies `repair`. */
export const resynchronizeOr =
  (repair: (situation: Situation) => readonly AdviceStep[]) =>
  (situation: Situation): readonly AdviceStep[] => {
    const preparation = [stop, copyData(situation)];
    if (!hasQuorumElsewhere(situation)) {
      const isStandalone =
        situation.server?.history.role === 'standalone' || situation.server?.listed?.all.length === 0;
      const confirm = isStandalone
        ? step(texts.onlyCopy)
        : step(texts.confirmQuorumFirst, surveyCommand(situation));
      return [...preparation, confirm, ...repair(situation), start, verify];
    }
    const moves = dataPaths(situation, 'version-2').map(
      (folder) => `mv ${folder} ${folder}.$(date +%Y%m%d-%H%M%S)`,
    );
    return [
      ...preparation,
      step(texts.confirmQuorumStill, surveyCommand(situation)),
      step(texts.moveDataAside, moves.join(' && ')),
      start,
      verify,
    ];
  };
