import { expect, it } from 'vitest';
import { affectedLinks } from '#api/faults/catalogue.ts';
import type { DirectedLink } from '#api/faults/fault-plans.ts';
import type { FaultRequest } from '#api/faults/faults.ts';
import { cutRequests } from './cut-requests.ts';

const all = [1, 2, 3];

function cutBy({ fault, target }: FaultRequest): readonly DirectedLink[] {
  const peers = 'peers' in fault && fault.peers !== null ? fault.peers.split(',').map(Number) : null;
  return affectedLinks(fault, { all, members: target.split(',').map(Number), peers });
}

it.each<{ readonly links: readonly DirectedLink[] }>([
  { links: [] },
  { links: [{ from: 2, to: 1 }] },
  {
    links: [
      { from: 2, to: 1 },
      { from: 3, to: 1 },
      { from: 1, to: 3 },
    ],
  },
])('cuts $links and nothing else', ({ links }) => {
  const requests = cutRequests(links, all);
  expect(requests.ok && requests.value.flatMap(cutBy)).toEqual(links);
});

it('rejects self-links and unknown members', () => {
  expect(cutRequests([{ from: 1, to: 1 }], all)).toMatchObject({ ok: false });
  expect(cutRequests([{ from: 1, to: 9 }], all)).toMatchObject({ ok: false });
});

it('makes one fault of the cuts that isolate a member', () => {
  const links = [1, 3].flatMap((other) => [
    { from: 2, to: other },
    { from: other, to: 2 },
  ]);
  expect(cutRequests(links, all)).toMatchObject({ value: [{ fault: { kind: 'partition' }, target: '2' }] });
});
