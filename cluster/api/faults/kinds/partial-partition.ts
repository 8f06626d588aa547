/**
 * The fault `partialPartition`: cuts only the links between the targets and `peers`. Without peers, it creates a ring
 * of majorities.
 */

import { z } from 'zod';
import { defineKind, defineTexts } from '../definition/define-kind.ts';
import { connectsTargetAndPeer, type Link } from '../definition/links.ts';
import { peers } from '../definition/settings.ts';

const texts = defineTexts('partialPartition', {
  title: 'Partial partition',
  what: 'some members cannot reach each other, but a third reaches both',
  undo: 'restores the links',
  account: 'some links of {who} were cut',
  preview: 'Cuts some links of {members}. At least one member can still reach both sides.',
});

export const partialPartition = defineKind({
  schema: z.strictObject({
    kind: z.literal('partialPartition'),
    peers,
  }),
  texts,
  layer: 'links',
  lifetime: 'persistent',
  component: 'links',
  anchor: 'Cloudflare, 2020-11-02',
  onLinks: {
    affects: (_fault, link, targets) =>
      connectsTargetAndPeer(link, targets) && (targets.peers !== null || isCutInRing(link, targets.all)),
    effect: () => ({ cut: true }),
  },
  account: (_fault, { who }) => texts.account({ who }),
  preview: (_fault, { members }) => texts.preview({ members }),
});

/**
 * In a majorities ring, each member reaches just enough neighbours for a majority, and all majorities differ.
 * Three members cannot form such a ring, so the first and the last are disconnected instead.
 */
function isCutInRing({ from, to }: Link, all: readonly number[]): boolean {
  const distance = Math.abs(all.indexOf(from) - all.indexOf(to));
  if (all.length <= 3) return distance === 2;
  const reach = Math.ceil(Math.floor(all.length / 2) / 2);
  return Math.min(distance, all.length - distance) > reach;
}
