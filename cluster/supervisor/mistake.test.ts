import { expect, it } from 'vitest';
import { safeguards } from '../api/faults.ts';
import { defaultSettings } from '../api/settings.ts';
import { noMemberFaults } from '../fault/member-faults.ts';
import { defaultTiming, type MemberConfiguration } from '../member/protocol/member-messages.ts';
import { type MistakeKind, withMistake } from './mistake.ts';

const peers = [1, 2, 3].map((member) => ({ member, peerPort: 100 + member, clientPort: 200 + member }));
const right: MemberConfiguration = {
  ...{ clusterId: 1, secret: '', member: 2, clientPort: 202, adminPort: null, tls: null, peers, removed: [] },
  ...{ timing: defaultTiming, settings: defaultSettings, dataFolder: '/members/2/data', logFile: '' },
  directory: { kind: 'open', incarnation: 1, livesSeen: 0 },
  faults: noMemberFaults,
  safeguards: safeguards.parse({}),
};

/** Returns the fields that differ from the correct configuration. */
function wrong(what: MistakeKind): unknown {
  const told = withMistake(right, { what, port: 999 });
  return Object.fromEntries(
    Object.entries(told).filter(([name, value]) => value !== right[name as keyof MemberConfiguration]),
  );
}

it('changes only the fields of the selected misconfiguration', () => {
  const [first, own, third] = peers;
  expect(wrong('peerAddresses')).toEqual({
    peers: [{ ...first, peerPort: 201 }, own, { ...third, peerPort: 203 }],
  });
  expect(wrong('ownAddress')).toEqual({ peers: [first, { ...own, peerPort: 999 }, third] });
  expect(wrong('memberId')).toEqual({
    member: 1,
    peers: [{ ...first, member: 2 }, { ...own, member: 1 }, third],
  });
  expect(wrong('dataFolder')).toEqual({ dataFolder: '/members/2/dat' });
});
