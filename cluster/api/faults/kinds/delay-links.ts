/** The fault `delayLinks`: delays the frames between the targets and their peers. */

import { z } from 'zod';
import { durationText } from '#base/duration-text.ts';
import { defineKind, defineTexts } from '../definition/define-kind.ts';
import { connectsTargetAndPeer } from '../definition/links.ts';
import { milliseconds, peers } from '../definition/settings.ts';

const texts = defineTexts('delayLinks', {
  title: 'Slow links',
  what: 'messages between the targets and their peers are delayed',
  undo: 'removes the delay',
  delayMs: 'Delay',
  jitterMs: 'Jitter',
  account: 'the messages on the links of {who} were delayed by {delay}',
  preview: 'Delays messages to and from {members} by {time} ± {jitter}.',
});

export const delayLinks = defineKind({
  schema: z.strictObject({
    kind: z.literal('delayLinks'),
    delayMs: milliseconds.default(100).describe('Added latency.'),
    jitterMs: milliseconds.default(0).describe('Maximum additional random delay.'),
    peers,
  }),
  texts,
  layer: 'links',
  lifetime: 'persistent',
  component: 'links',
  anchor: 'toxiproxy, latency',
  onLinks: {
    affects: (_fault, link, targets) => connectsTargetAndPeer(link, targets),
    effect: ({ delayMs, jitterMs }) => ({ delayMs, jitterMs }),
  },
  account: ({ delayMs }, { who }) => texts.account({ who, delay: durationText(delayMs) }),
  preview: ({ delayMs, jitterMs }, { members, duration }) =>
    texts.preview({ members, time: duration(delayMs), jitter: duration(jitterMs) }),
});
