/**
 * Simulates servers whose files are changed, and the clients that move between them. It gives the rules of the check
 * only the facts that a collection would find, so a doubt that those rules lose is lost here too.
 */
import type { RestartSelection } from '#api/outage/incidents.ts';
import { ok } from '#base/result.ts';
import type { SeededRandom } from '#base/seeded-random.ts';
import { commandObstacles } from '../../../diagnosis/next-start/command.ts';
import { pendingChanges } from '../../../diagnosis/next-start/pending-changes.ts';
import { changeObstacles } from '../../../diagnosis/next-start/reported-changes.ts';
import { untriedSettingObstacles } from '../../../diagnosis/next-start/untried-settings.ts';
import type { Ensemble } from '../../../diagnosis/servers/ensemble.ts';
import { participantOf, serverLines } from '../../../diagnosis/testing/serving-ensemble.ts';
import type { PlanContext } from '../../../repair-plan/plan.ts';
import {
  sampleMember,
  sampleSituation,
  sketchMembers,
} from '../../../repair-plan/testing/sample-situation.ts';
import { DeferredInterruption } from '../../deferred-interruption.ts';
import { processesOf } from '../compare-processes.ts';
import type { RestartEnd } from '../restart-ending.ts';
import type { CheckedEnsemble, RestartEnvironment } from '../restart-environment.ts';
import { unfinishedRestart } from '../restart-incident.ts';
import { RollingRestart } from '../rolling-restart.ts';

const config = '/conf/zoo.cfg';
const tls = ['secureClientPort=2281', 'ssl.keyStore.location=/conf/key.pem'];
const trusting = (name: string) => [...tls, `ssl.trustStore.location=/conf/${name}.pem`];
const logins = ['authProvider.1=SASLAuthenticationProvider'];

interface Change {
  /** The port of the clients. */
  readonly kind: 'plain' | 'secure';
  readonly before: readonly string[];
  /** The edited configuration. */
  readonly after?: readonly string[];
  /** The facts of a server whose process is older than the change. */
  readonly facts?: readonly string[];
  /** If it locks the clients out, it also fails Muster's requests. */
  readonly failsProbes?: boolean;
}

export const changes = {
  otherTrustStore: { kind: 'secure', before: trusting('old'), after: trusting('new') },
  otherCiphers: {
    kind: 'secure',
    before: trusting('old'),
    after: [...trusting('old'), 'ssl.ciphersuites=A'],
  },
  removedSetting: {
    kind: 'secure',
    before: [...trusting('old'), 'ssl.clientAuth=none'],
    after: trusting('old'),
  },
  replacedTrustStore: { kind: 'secure', before: trusting('old'), facts: ['clientTrustChanged=yes'] },
  replacedLogins: { kind: 'plain', before: logins, facts: ['jaasChanged=yes'] },
  startScript: {
    kind: 'secure',
    before: trusting('old'),
    facts: ['editedFiles=/conf/java.env', 'untestedFiles=/conf/java.env'],
  },
  requiredLogin: {
    kind: 'plain',
    before: ['initLimit=10'],
    after: ['initLimit=10', 'enforce.auth.enabled=true'],
    failsProbes: true,
  },
  plainSetting: { kind: 'plain', before: ['initLimit=10'], after: ['initLimit=20'] },
} as const satisfies Record<string, Change>;

export interface Setup {
  readonly size: number;
  readonly leader: number;
  readonly change: keyof typeof changes;
  /** A server that starts with the change rejects every client. */
  readonly locksOut: boolean;
  readonly logsRejections: boolean;
  /** The server of each client. */
  readonly clients: readonly number[];
  /** A follower that stays down, and that every command leaves out. */
  readonly down?: number | undefined;
}

/** A Muster home: its incidents, and the settings in use and the first edit that its checks have seen, by process. */
export interface Home {
  readonly folder: string;
  readonly seen: Map<string, readonly string[]>;
  readonly firstEdits: Map<string, number>;
}

export interface Command {
  readonly selection: RestartSelection;
  /** Ctrl-C follows this many stops and starts. */
  readonly interruptedAfter?: number;
  readonly isNew?: boolean;
}

interface Server {
  readonly id: number;
  startedAt: number;
  changedAt: number;
  isEdited: boolean;
  hasChange: boolean;
  isRunning: boolean;
  rejectedAt: number | null;
  /** Further facts of its collection. */
  facts: readonly string[];
}

export class ChangingEnsemble {
  readonly servers: readonly Server[];
  confirmations = 0;
  readonly #setup: Setup;
  readonly #change: Change;
  readonly #random: SeededRandom;
  /** The server of each client, or null while all reject it. */
  #clients: readonly (number | null)[];
  #leader: number;
  #now = 100;

  constructor(setup: Setup, random: SeededRandom) {
    [this.#setup, this.#change, this.#random] = [setup, changes[setup.change], random];
    [this.#clients, this.#leader] = [setup.clients, setup.leader];
    this.servers = Array.from({ length: setup.size }, (_, index) => ({
      id: index + 1,
      startedAt: 10 + random.below(20),
      changedAt: 1,
      isEdited: false,
      hasChange: false,
      isRunning: index + 1 !== setup.down,
      rejectedAt: null,
      facts: [],
    }));
  }

  /** The running servers whose process lacks the change. */
  get unchanged(): readonly number[] {
    return this.servers.flatMap(({ id, hasChange, isRunning }) => (hasChange || !isRunning ? [] : id));
  }

  get hasClientOnChanged(): boolean {
    return this.servers.some(({ id, hasChange }) => hasChange && this.#clients.includes(id));
  }

  edit(ids: readonly number[]): void {
    for (const server of this.servers.filter(({ id, isEdited }) => ids.includes(id) && !isEdited))
      Object.assign(server, { isEdited: true, changedAt: this.#tick() });
  }

  /** Writes the changed file once more, with the same effect on the clients. */
  editAgain(): void {
    for (const server of this.servers.filter(({ isEdited }) => isEdited)) server.changedAt = this.#tick();
  }

  restartByHand(id: number): void {
    for (const isRunning of [false, true]) this.#set(id, isRunning);
  }

  #tick(): number {
    this.#now += 1;
    return this.#now;
  }

  #set(id: number | null | undefined, isRunning: boolean): void {
    for (const server of this.servers.filter((it) => it.id === id && it.isRunning !== isRunning)) {
      Object.assign(server, { isRunning, rejectedAt: null });
      if (isRunning) Object.assign(server, { startedAt: this.#tick(), hasChange: server.isEdited });
    }
    const running = this.servers.filter((it) => it.isRunning);
    const ids = running.map((it) => it.id);
    if (!ids.includes(this.#leader)) this.#leader = this.#random.pick(ids);
    this.#clients = this.#clients.map((own) =>
      own !== null && ids.includes(own) ? own : this.#connect(running),
    );
  }

  /** A client tries the servers in a random order. */
  #connect(servers: readonly Server[]): number | null {
    if (servers.length === 0) return null;
    const server = this.#random.pick(servers);
    if (!(server.hasChange && this.#setup.locksOut)) return server.id;
    if (this.#setup.logsRejections) server.rejectedAt = this.#tick();
    return this.#connect(servers.filter((it) => it !== server));
  }

  #participantOf({ id, startedAt, changedAt, isEdited, facts: own }: Server, { seen, firstEdits }: Home) {
    const { before, after = before, facts = [], kind } = this.#change;
    const [lines, isPending] = [isEdited ? after : before, changedAt > startedAt];
    const process = `${id} ${startedAt}`;
    if (isPending && !firstEdits.has(process)) firstEdits.set(process, changedAt);
    const hasEditedConfig = isPending && after !== before;
    if (!hasEditedConfig) seen.set(process, lines);
    const recorded = seen.get(process) ?? [];
    const untried = [...lines, ...recorded].filter((it) => /^(?:ssl|auth)/.test(it));
    return participantOf(id, {
      config: lines,
      list: serverLines(...this.servers.map((it) => it.id)),
      facts: [
        ...[`name=zk-${id}`, `startedAt=${startedAt}`, `newestInputAt=${changedAt}`, `config=${config}`],
        `untriedSettings=${untried.map((it) => it.split('=')[0]).join(' ')}`,
        ...(kind === 'secure' ? ['clientInUse=yes', 'clientTrustInUse=yes'] : []),
        ...(hasEditedConfig
          ? ['editedConfig=yes', `editedFiles=${config}`, `recordedSettings=${recorded.join('\t')}`]
          : []),
        ...(isPending ? [...facts, `firstInputAt=${firstEdits.get(process)}`] : []),
        ...own,
      ],
    });
  }

  check(home: Home): CheckedEnsemble {
    const secureClient =
      this.#change.kind === 'secure' ? { host: 'localhost', port: '2281', isOnly: false } : undefined;
    const members = sketchMembers(
      this.servers.map(({ id, isRunning }) => ({
        zxid: 5,
        site: { ...sampleMember(id).site, secureClient },
        ...(isRunning ? { state: 'serving', isLeader: id === this.#leader } : { isIntact: true }),
      })),
    );
    const participants = this.servers.map((it) => this.#participantOf(it, home));
    const ensemble = { servers: participants } as unknown as Ensemble;
    const servers = participants.map((it) => {
      const obstacles = [
        ...untriedSettingObstacles(it, ensemble),
        ...changeObstacles(it),
        ...commandObstacles(it),
      ];
      const safe = obstacles[0]?.safe ?? ('yes' as const);
      return { name: it.name, id: it.id, mode: null, safe, obstacles, pendingChanges: pendingChanges(it) };
    });
    const cause = this.#change.kind === 'secure' ? 'tlsHandshake' : 'authenticationFailed';
    return {
      check: { checkedAtMs: 0, isSafe: servers.every(({ safe }) => safe === 'yes'), servers, risks: [] },
      context: sampleSituation(members) as PlanContext,
      processes: new Map(participants.map((it) => [it.name, processesOf(it)])),
      rejections: this.servers.flatMap(({ id, rejectedAt: atMs }) =>
        atMs === null
          ? []
          : { server: `zk-${id}`, cause, atMs, message: 'Rejected.', isRecent: true, isOfProcess: true },
      ),
    };
  }

  /** The operator confirms every "unknown". Muster has no credentials, so its requests work only on the plain port. */
  restart(home: Home, { selection, interruptedAfter, isNew }: Command): Promise<RestartEnd> {
    const [ignore, interruption] = [() => undefined, new AbortController()];
    const incident = unfinishedRestart(home.folder, ['ssh://zk-1.test']);
    if (isNew) incident.update({ restart: { ...incident.state.restart, done: [], current: null } });
    const { down, locksOut } = this.#setup;
    const failsProbes = (id: number | null) =>
      locksOut && this.#change.failsProbes && this.servers.some((it) => it.id === id && it.hasChange);
    let steps = 0;
    const environment: RestartEnvironment = {
      ...{
        incident,
        selection: { ...selection, ...(down && { without: [down] }) },
        signal: interruption.signal,
        isDryRun: false,
      },
      show: ignore,
      report: ignore,
      warn: ignore,
      interruption: new DeferredInterruption(interruption.signal),
      check: async () => ok(this.check(home)),
      refresh: async () => this.check(home).context.members,
      isReachable: async () => true,
      probeAccess: async ({ id }) =>
        ok(failsProbes(id) ? [] : [{ port: '2181', isSaved: false, stage: 'request' }]),
      sampleSockets: async ({ id }) =>
        this.#clients.flatMap((own, port) =>
          own === id
            ? {
                kind: this.#change.kind,
                address: `10.0.1.${port}`,
                port,
                localAddress: '',
                life: 'lasting' as const,
              }
            : [],
        ),
      stopUnloaded: async () => [],
      checkStarts: async () => [],
      testCommit: async () => null,
      approve: async () => true,
      accept: async (id) => {
        if (incident.state.restart?.confirmed?.id !== id) this.confirmations += 1;
        return true;
      },
      run: async (actions, _, { signal, onDone }) => {
        for (const action of actions.filter(({ kind }) => kind !== 'wait')) {
          if (signal.aborted) break;
          this.#set(action.member?.id, action.kind === 'start');
          onDone?.(action);
          steps += 1;
          if (steps === interruptedAfter) interruption.abort();
        }
        return signal.aborted ? { outcome: 'interrupted', texts: [] } : { outcome: 'done' };
      },
    };
    return new RollingRestart(environment).run();
  }
}
