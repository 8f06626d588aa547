/** The outages that a seed can select. Each begins with an ensemble in which every server serves. */
import { readFileSync, rmSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import type { SeededRandom } from '#base/seeded-random.ts';
import { faults } from '../repair/faults.ts';
import { purge } from '../repair/ordinary.ts';
import type { Application } from './application.ts';
import type { Servers } from './servers.ts';
import type { OutageName } from './settings.ts';

export interface Scene {
  readonly servers: Servers;
  readonly application: Application;
  readonly random: SeededRandom;
  readonly leader: number;
  readonly follower: number;
}

type Outage = (scene: Scene) => Promise<void>;

/** With `snapCount=200`, so many writes fill more than two logs. */
export const severalLogs = 450;

async function crash({ servers, application }: Scene, id: number): Promise<void> {
  await servers.kill(id);
  await application.create(20);
}

const powerCut: Outage = ({ servers }) => servers.kill(...servers.voters);

/** Someone, or a supervisor, has already tried to start the damaged server. */
const damageFollower =
  (fault: 'badChecksum' | 'badLength'): Outage =>
  async (scene) => {
    const { servers, follower, random } = scene;
    await crash(scene, follower);
    faults[fault](servers, follower, random.below(100) / 100);
    servers.damaged.add(follower);
    await servers.launch(follower);
    await sleep(3_000);
  };

const zxidOf = (path: string) => Number(`0x${path.split('.').at(-1)}`);

/** Deletes logs of the follower, of which the first has the value, and the snapshots that have it. */
function removeFrom(
  { servers, follower }: Scene,
  value: string,
  logsFrom: (first: string) => string[],
): void {
  const log = servers.files(follower, 'log').find((path) => readFileSync(path).includes(value));
  if (log === undefined) throw new Error('The follower has not logged the write');
  // A snapshot can have writes that follow the zxid in its name, so the one at the start of the log is deleted too.
  const snapshots = servers.files(follower, 'snapshot').filter((path) => zxidOf(path) >= zxidOf(log) - 1);
  for (const path of [...logsFrom(log), ...snapshots]) rmSync(path);
  servers.damaged.add(follower);
}

/** Deletes the follower's log with the middle one of many writes. */
async function makeGap(scene: Scene, write: 'create' | 'change'): Promise<void> {
  const { application, follower } = scene;
  const value = (await application[write](severalLogs))[severalLogs / 2] ?? '';
  await application.createUnusual();
  await crash(scene, follower);
  removeFrom(scene, value, (log) => [log]);
}

/** Deletes the follower's last logs of an epoch. The remaining zxids show no gap. */
async function loseEndOfEpoch(scene: Scene): Promise<void> {
  const { servers, application, follower } = scene;
  const value = (await application.change(severalLogs))[severalLogs / 2] ?? '';
  await powerCut(scene);
  const logs = servers.files(follower, 'log');
  await servers.form(...servers.voters);
  await application.createUnusual();
  await crash(scene, follower);
  removeFrom(scene, value, (first) => logs.filter((path) => zxidOf(path) >= zxidOf(first)));
}

const startOnGap =
  (write: 'create' | 'change'): Outage =>
  async (scene) => {
    await makeGap(scene, write);
    await scene.servers.form(scene.follower);
  };

const anyServer = ({ random, leader, follower }: Scene) => (random.chance(0.5) ? leader : follower);

export const outages: Readonly<Record<OutageName, Outage>> = {
  crashedFollower: (scene) => crash(scene, scene.follower),
  crashedLeader: (scene) => crash(scene, scene.leader),
  corruptRecord: damageFollower('badChecksum'),
  damagedLength: damageFollower('badLength'),
  async longDown({ servers, application, follower }) {
    await servers.kill(follower);
    await application.create(2 * severalLogs);
    for (const id of servers.voters) if (id !== follower) purge(servers, id);
  },
  gap: (scene) => (scene.random.chance(0.5) ? loseEndOfEpoch(scene) : makeGap(scene, 'create')),
  startedOnGap: startOnGap('create'),
  outdatedValues: startOnGap('change'),
  async powerCut(scene) {
    if (scene.random.chance(0.5)) await crash(scene, scene.follower);
    await powerCut(scene);
  },
  async tornTail(scene) {
    const id = anyServer(scene);
    await powerCut(scene);
    faults.tornTail(scene.servers, id);
    scene.servers.damaged.add(id);
  },
  async wipedDisks(scene) {
    const { servers, random } = scene;
    const survivor = anyServer(scene);
    await powerCut(scene);
    const others = servers.voters.filter((id) => id !== survivor);
    for (const id of others.slice(random.below(others.length))) faults.noData(servers, id);
  },
  async powerCutAndDeadHost(scene) {
    await powerCut(scene);
    scene.servers.at(anyServer(scene)).machine.switchOff();
  },
  async deadHost(scene) {
    const id = anyServer(scene);
    await crash(scene, id);
    scene.servers.at(id).machine.switchOff();
  },
  /** The second exit happens in step 4. */
  exitsAgain: (scene) => crash(scene, scene.follower),
  /** A server that has missed writes forms a quorum with an empty one. Only the former leader has those writes. */
  async staleQuorum(scene) {
    const { servers, leader, follower } = scene;
    await crash(scene, follower);
    await powerCut(scene);
    const quorum = servers.voters.filter((id) => id !== leader);
    for (const id of quorum) if (id !== follower) faults.noData(servers, id);
    await servers.form(...quorum);
  },
  /** The corrupt records are at different positions of the logs. */
  async corruptEverywhere(scene) {
    const { servers, application } = scene;
    await application.create(20);
    await powerCut(scene);
    for (const id of servers.voters) {
      faults.badChecksum(servers, id, id / servers.voters.length);
      servers.damaged.add(id);
    }
  },
};
