import { expect, it } from 'vitest';
import type { WorkloadVerdict } from '#api/workload/workload.ts';
import { ok } from '#base/result.ts';
import { cleanVerdict, ensembleWith, observationWith, sampleDrill } from '#drills/testing/sample.ts';
import type { StopOptions } from '#features/shared/workload/messages.ts';
import { type DebriefOptions, debrief } from './debrief.ts';

/** Runs the debrief of a recovered drill with the given workload verdict. */
function debriefWith(verdict: WorkloadVerdict, calls: string[] = [], signal = new AbortController().signal) {
  const unharmed = (name: string) => async () => {
    calls.push(name);
    return {};
  };
  return debrief({
    drill: sampleDrill,
    ending: { kind: 'recovered' },
    observation: observationWith(),
    supervisor: {
      view: ensembleWith,
      workload: {
        stop: async (_: unknown, { readOtherWrites }: StopOptions) => {
          calls.push('workload.stop');
          calls.push(...((await readOtherWrites?.('/shop')) ?? []).map(({ path }) => path));
          return ok(verdict);
        },
      },
    },
    clients: { readOtherWrites: async (root: string) => [{ path: `${root}/shared`, session: '9' }] },
    send: async (command: string) => {
      calls.push(command);
      return ok([]);
    },
    endStateCheck: {
      checkTree: unharmed('tree'),
      checkService: unharmed('service'),
      checkServers: unharmed('restart'),
    },
    recoverableZxid: null,
    sleeps: [],
    signal,
    onChecked: (name: string) => calls.push(name),
  } as unknown as DebriefOptions);
}

it.each([
  [
    'accepts znodes that the operator created beside those of the clients',
    { phantom: 2, foreignZnodes: 2 },
    0,
  ],
  ['still counts an unknown value in a znode of the clients', { phantom: 3, foreignZnodes: 2 }, 1],
])('%s', async (_title, counts, phantom) => {
  const { verdict } = await debriefWith({ ...cleanVerdict, ...counts });
  expect(verdict?.phantom).toBe(phantom);
});

it('keeps the clients and their znodes until the restart test has ended', async () => {
  const calls: string[] = [];
  await debriefWith(cleanVerdict, calls);
  expect(calls.filter((name) => name !== 'fault.list')).toEqual([
    'tree',
    'service',
    'serviceIsBack',
    'restart',
    'survivesRestart',
    'workload.stop',
    '/shop/shared',
    'fault.heal',
  ]);
});

it('aborts a recovered run whose verification was interrupted', async () => {
  expect((await debriefWith(cleanVerdict)).ending).toBeUndefined();
  expect((await debriefWith(cleanVerdict, [], AbortSignal.abort())).ending).toMatchObject({
    kind: 'aborted',
  });
});
