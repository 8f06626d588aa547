import { expect, it } from 'vitest';
import { inChinese } from '#i18n/chinese.ts';
import { LocalizedMessage } from '#i18n/message.ts';
import { withPresentNames } from './stored-names.ts';

it.each([
  [
    { fault: { kind: 'deleteFiles', what: 'database', leave: 'down' } },
    { fault: { kind: 'deleteFiles', files: 'database', stateAfter: 'down' } },
  ],
  [
    { fault: { kind: 'misuseMembership', how: 'twice' } },
    { fault: { kind: 'addInvalidMember', mode: 'duplicate' } },
  ],
  [
    { command: 'site.repair', input: { what: 'strays' } },
    { command: 'component.repair', input: { component: 'removedMembers' } },
  ],
  [
    { timeline: [{ kind: 'troubleFound' }, { kind: 'alertRaised' }] },
    { timeline: [{ kind: 'alertRaised' }, { kind: 'drillAlertRaised' }] },
  ],
  [{ members: [{ standing: 'making' }] }, { members: [{ membership: 'creating' }] }],
  [{ change: { step: 'removeSeat', place: null } }, { change: { step: 'removeMember', endpoints: null } }],
  [
    { causes: [{ cause: 'damagedLog', page: 'zookeeper-damaged-log' }] },
    { causes: [{ cause: 'corruptLog', page: 'zookeeper-corrupt-log' }] },
  ],
])('renames %j', (stored, present) => {
  expect(withPresentNames(stored)).toEqual(present);
});

it('leaves the same words alone in any other place', () => {
  const stored = {
    name: 'zombie',
    seed: 'damagedLog',
    drill: { id: 'making', title: 'passive' },
    faults: [{ state: 'active', done: [{ what: 'twice' }] }],
    plan: { steps: [{ place: 'zk-1', step: 'constructor' }] },
    actions: [{ command: 'znode.create', input: { path: '/strays', what: 'strays' } }],
  };
  expect(withPresentNames(stored)).toEqual(stored);
});

it('keeps a stored message translatable, with its parameters', () => {
  const fault = new LocalizedMessage('terms.zombie', {}, 'removed member running');
  const stored = new LocalizedMessage(
    'sequence',
    { 0: new LocalizedMessage('timeline.alertRaised', {}, 'alert raised'), 1: fault },
    'English',
  );
  expect(inChinese(withPresentNames(stored) as LocalizedMessage)).toBe('触发告警运行已移除的成员');
});
