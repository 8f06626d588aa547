/** The fault `starve`: consumes CPU time and memory in the member's process. */

import { z } from 'zod';
import { sizeText } from '#base/size-text.ts';
import { zookeeperFaultsMessages } from '#i18n/messages/zookeeper-faults.en.ts';
import { defineKind, defineTexts } from '../definition/define-kind.ts';

const texts = defineTexts('starve', {
  title: 'Resource starvation',
  what: 'the process is starved of CPU and memory',
  undo: 'releases the CPU and memory',
  cpuShare: 'CPU to consume',
  memoryBytes: 'Memory to consume',
  account: 'other work took {percent} % of the CPU time of {who}',
  preview: 'Consumes {share}% of the CPU time and {memory} of memory on {members}.',
});

export const starve = defineKind({
  schema: z.strictObject({
    kind: z.literal('starve'),
    cpuShare: z.number().min(0).lt(1).default(0.8).describe('Fraction of CPU time to consume, 0 to 1.'),
    memoryBytes: z.number().int().nonnegative().default(0).describe('Memory to consume.'),
  }),
  texts,
  layer: 'process',
  lifetime: 'per-process',
  component: null,
  anchor: 'Chaos Mesh, StressChaos',
  unavailable: { zookeeper: zookeeperFaultsMessages.needsInstrumentation },
  onMember: ({ cpuShare, memoryBytes }) => ({ starvation: { cpuShare, memoryBytes } }),
  account: ({ cpuShare }, { who }) => texts.account({ who, percent: Math.round(100 * cpuShare) }),
  preview: ({ cpuShare, memoryBytes }, { members, percent }) =>
    texts.preview({ members, share: percent(cpuShare), memory: sizeText(memoryBytes) }),
});
