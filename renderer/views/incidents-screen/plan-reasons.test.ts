import { expect, it } from 'vitest';
import { inChinese } from '#i18n/chinese.ts';
import { planMessages } from '#i18n/messages/plan.en.ts';
import { divideReasons } from './plan-reasons.ts';

const warning = planMessages.doNotStart({ servers: 'zk-2' });
const damage = planMessages.isDamaged({ server: 'zk-2' });

it.each([String, inChinese])(
  'puts the warning first, and everything after three sentences in the details',
  (localize) => {
    const { first, details } = divideReasons([damage, 'Edit `zoo.cfg`. Two. Three.', warning], localize);
    expect(first.map(({ text }) => text)).toEqual([localize(warning), 'Edit `zoo.cfg`.', 'Two.']);
    expect(details).toEqual(['Three.', localize(damage)]);
  },
);
