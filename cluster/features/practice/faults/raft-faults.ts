/** File damage, misconfiguration and heal probes for Raft members. */

import type { HealProbe } from '#api/faults/faults.ts';
import { assert } from '#base/assert.ts';
import type { Member } from '#control/supervisor/member.ts';
import { faultsMessages } from '#i18n/messages/faults.en.ts';
import type { EngineFaults } from './fault-context.ts';
import { fileDamage, logFiles, planTimeoutMs } from './file-edits.ts';
import { faultJobs } from './jobs.ts';
import { misconfigure } from './misconfigure.ts';

/** A healthy disk can exceed this on a busy machine, so probes are retried. */
const writeMaxMs = 250;
/** Far below the skew that drills inject. */
const clockOffsetMaxMs = 100;

/** `planFault` has already refused the options that only ZooKeeper has. */
export const raftFaults: EngineFaults = {
  planDamage({ offline, view }, { folder, fault, seed }) {
    const committed = Math.max(0, ...view().members.map(({ report }) => report?.commit ?? 0));
    const damage = fileDamage.parse({ ...fault, committed });
    return offline.run(faultJobs.planDamage, { folder, damage, seed }, { timeoutMs: planTimeoutMs });
  },
  listWrites: logFiles,
  misconfigure(context, handle, { member, fault: { setting } }) {
    assert(
      setting === 'peerAddresses' ||
        setting === 'ownAddress' ||
        setting === 'memberId' ||
        setting === 'dataFolder',
      'unsupported misconfiguration',
      { setting },
    );
    return misconfigure(context, handle, { member, setting });
  },
  probeMember: diskAndClockProbes,
  verifyTimeoutMs: 8_000,
};

async function diskAndClockProbes(member: Member): Promise<readonly HealProbe[]> {
  const disk = faultsMessages.diskProbe({ id: member.id });
  const clock = faultsMessages.clockProbe({ id: member.id });
  const sentAtMs = Date.now();
  const response = await member.request((request) => ({ kind: 'probe', request }));
  if (!response.ok || response.value.kind !== 'probed') {
    const found = response.ok ? faultsMessages.unexpectedResponse : response.error.what;
    return [disk, clock].map((what) => ({ what, ok: false, found }));
  }
  const { wallMs, writeMs, problem } = response.value;
  // Any clock reading between the request and the response counts as correct.
  const offsetMs = wallMs < sentAtMs ? sentAtMs - wallMs : Math.max(0, wallMs - Date.now());
  return [
    {
      what: disk,
      ok: problem === null && writeMs <= writeMaxMs,
      found: problem ?? faultsMessages.writeLatency({ ms: Math.ceil(writeMs) }),
    },
    {
      what: clock,
      ok: offsetMs <= clockOffsetMaxMs,
      found:
        offsetMs <= clockOffsetMaxMs
          ? faultsMessages.clockInSync
          : faultsMessages.clockOffset({ ms: offsetMs }),
    },
  ];
}
