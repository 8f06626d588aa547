/** Builds serving servers in memory, for the checks that compare a server with its peers. */
import { parseServerSetting } from '#base/server-setting.ts';
import type { Obstacles } from '../next-start/obstacle.ts';
import type { Ensemble, Participant } from '../servers/ensemble.ts';
import type { ServerData } from '../servers/server-data.ts';
import { signs } from '../servers/signs.ts';

export interface ServerEvidence {
  readonly config?: readonly string[];
  /** Lines of the manifest. A later one replaces an earlier one. */
  readonly facts?: readonly string[];
  readonly log?: readonly string[];
  readonly list?: readonly string[];
  readonly version?: string;
  readonly data?: Partial<ServerData>;
}

export const serverLines = (...ids: number[]): string[] => ids.map((id) => `server.${id}=zk-${id}:2888:3888`);

const valuesOf = (lines: readonly string[]): Record<string, string> =>
  Object.fromEntries(lines.map((line) => line.split(/=(.*)/, 2)));

/** Builds a participant with only the fields that the checks of the next start read. */
export function participantOf(id: number, evidence: ServerEvidence): Participant {
  const { config = [], facts = [], log = [], list = serverLines(1, 2, 3), version = '3.8.4' } = evidence;
  const entry = { run: {} };
  const settings = Object.entries(valuesOf([...config, ...list])).map(
    ([name, value]) =>
      [
        name,
        { value, file: 'zoo.cfg', text: `${name}=${value}`, server: parseServerSetting(name, value) },
      ] as const,
  );
  return {
    id,
    name: `zk-${id}`,
    settings: new Map(settings),
    listed: {},
    streams: [],
    manifest: {
      values: valuesOf(['time=2026-01-01T00:00:00Z', 'startedAt=1', 'jvmFlags=-Xmx96m', ...facts]),
    },
    documents: [
      { kind: 'status', mode: id === 3 ? 'leader' : 'follower', version },
      {
        kind: 'configuration',
        assignments: config.map((line) => ({ name: line.split('=')[0], value: line.split(/=(.*)/)[1] })),
      },
      ...(evidence.data ? [{ kind: 'data', state: { kind: 'known' }, ...evidence.data }] : []),
    ],
    history: { state: 'serving', recoveries: [] },
    observations: log.flatMap((line) =>
      signs
        .filter(({ keyword }) => line.includes(keyword))
        .map((signature) => ({ signature, entry, values: signature.pattern?.exec(line)?.groups ?? {} })),
    ),
  } as unknown as Participant;
}

/** The verdict for server 1 and its reasons, such as `no: The key…`. Server 3 leads. */
export function judgeFirst(
  check: (server: Participant, ensemble: Ensemble) => Obstacles,
  [first = {}, ...peers]: readonly ServerEvidence[],
): string {
  const server = participantOf(1, first);
  const servers = [server, ...peers.map((it, index) => participantOf(index + 2, it))];
  const obstacles = check(server, { servers } as unknown as Ensemble);
  if (obstacles.length === 0) return 'yes';
  return `${obstacles.some(({ safe }) => safe === 'no') ? 'no' : 'unknown'}: ${obstacles.map(({ what }) => what).join(' ')}`;
}
