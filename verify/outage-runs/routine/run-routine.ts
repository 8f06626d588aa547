/** Installs and breaks the ensemble of one seed, and judges the printed routine. Runs inside the sandbox. */
import { cpSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createSeededRandom } from '#base/seeded-random.ts';
import { transcript } from '../lives/operator.ts';
import type { Release } from '../releases.ts';
import { workFolder } from '../repair/hosts.ts';
import { purge } from '../repair/ordinary.ts';
import { Application } from './application.ts';
import { Oracle } from './oracle.ts';
import { outages, severalLogs } from './outages.ts';
import { Player } from './player.ts';
import { Servers } from './servers.ts';
import type { RoutineSettings } from './settings.ts';

async function play(servers: Servers, application: Application, oracle: Oracle): Promise<readonly string[]> {
  const { seed, outage, features } = servers.settings;
  const random = createSeededRandom(`outage ${seed}`);
  await servers.form(...servers.voters);
  await application.create(features.includes('purged') ? 2 * severalLogs : severalLogs);
  if (features.includes('purged')) for (const id of servers.voters) purge(servers, id);
  await application.createUnusual();
  const leader = await servers.leader();
  const follower = ((leader + random.below(servers.voters.length - 1)) % servers.voters.length) + 1;
  await outages[outage]({ servers, application, random, leader, follower });
  // No client writes to a stale quorum, because its repair discards those writes.
  if (features.includes('writer') && outage !== 'staleQuorum') application.keepWriting();
  const player = new Player(servers, oracle, outage === 'exitsAgain' ? follower : null);
  await player.follow();
  await application.stopWriting();
  const fault = await oracle.findFault(servers.reachable);
  if (fault !== null) oracle.report(fault.includes('lacks') ? 'lost' : 'stuck', `In the end, ${fault}.`);
  return player.path;
}

/** Saves the transcript, the fetched copies, the servers' logs and `result.json` as `output/NAME`. */
export async function runRoutine(settings: RoutineSettings, release: Release, output: string): Promise<void> {
  const { name, layout, outage, voters, shell, monitoring, features } = settings;
  const folder = join(output, name);
  const drawn = [layout, outage, `${voters} voters`, shell, monitoring, ...features].join(', ');
  const startMs = Date.now();
  rmSync(folder, { recursive: true, force: true });
  const servers = await Servers.install(release, settings);
  const application = new Application(servers);
  const oracle = new Oracle(servers, application);
  writeFileSync(transcript, `# ${release.name}, ${drawn}\n`);
  try {
    const path = await play(servers, application, oracle);
    const { findings, remarks } = oracle;
    const summary = `${drawn}: ${path.join(' > ')} (${Math.round((Date.now() - startMs) / 1000)} s)`;
    const detail = [summary, ...remarks, ...findings.map((it) => it.detail)].join(' | ');
    const result = { outcome: findings[0]?.outcome ?? 'service', detail, settings };
    writeFileSync(join(workFolder, 'result.json'), `${JSON.stringify(result)}\n`);
  } finally {
    for (const id of servers.reachable)
      servers
        .at(id)
        .machine.run(
          `find /opt /var/log -name '*.out' -o -name '*.journal' | xargs -r tail -v -n 500 > ${workFolder}/last-${id}.log`,
        );
    cpSync(workFolder, folder, { recursive: true });
  }
}
