import { expect, it } from 'vitest';
import { defaultSettings } from '#api/ensemble/settings.ts';
import { noMemberFaults } from '#api/faults/definition/member-faults.ts';
import { safeguards } from '#api/faults/safeguards.ts';
import { defaultTiming, type MemberConfiguration } from '#engine/member/protocol/member-messages.ts';
import { applyMisconfiguration, type MisconfigurationKind } from './misconfiguration.ts';

const peers = [1, 2, 3].map((member) => ({ member, peerPort: 100 + member, clientPort: 200 + member }));
const correct: MemberConfiguration = {
  engine: 'raft',
  clusterId: 1,
  secret: '',
  member: 2,
  clientPort: 202,
  adminPort: null,
  tls: null,
  peers,
  removed: [],
  timing: defaultTiming,
  settings: defaultSettings,
  dataFolder: '/members/2/data',
  logFile: '',
  directory: { kind: 'open', incarnation: 1, lastBootCount: 0 },
  faults: noMemberFaults,
  safeguards: safeguards.parse({}),
};

/** Returns the fields that differ from the correct configuration. */
function changedFields(setting: MisconfigurationKind): unknown {
  const configuration = applyMisconfiguration(correct, { setting, port: 999 });
  return Object.fromEntries(
    Object.entries(configuration).filter(
      ([name, value]) => value !== correct[name as keyof MemberConfiguration],
    ),
  );
}

it('changes only the fields of the selected misconfiguration', () => {
  const [first, second, third] = peers;
  expect(changedFields('peerAddresses')).toEqual({
    peers: [{ ...first, peerPort: 201 }, second, { ...third, peerPort: 203 }],
  });
  expect(changedFields('ownAddress')).toEqual({ peers: [first, { ...second, peerPort: 999 }, third] });
  expect(changedFields('memberId')).toEqual({
    member: 1,
    peers: [{ ...first, member: 2 }, { ...second, member: 1 }, third],
  });
  expect(changedFields('dataFolder')).toEqual({ dataFolder: '/members/2/dat' });
});
