/** Probes of events, faults and autopilot activity since the injection. */
import { z } from 'zod';
import { autopilotPolicy } from '#api/ensemble/autopilot.ts';
import { fault } from '#api/faults/faults.ts';
import { ensembleEvent } from '#api/history/ensemble-event.ts';
import { defineProbe } from './probe.ts';
import { eventsSince, injectionWallMs } from './time-ranges.ts';

const faultKind = z.enum(fault.options.map((option) => option.shape.kind.value));
const member = z.number().int().optional().describe('Counts only matches for this member.');

export const eventProbes = {
  elapsed: defineProbe({
    description: 'time since the injection; null before it',
    value: 'number',
    unit: 's',
    arguments: z.strictObject({}),
    read: ({ nowMs, injectedAtMs }) => (injectedAtMs === null ? null : (nowMs - injectedAtMs) / 1_000),
  }),
  events: defineProbe({
    description: 'number of events of one kind since the injection, such as `snapshotInstalled`',
    value: 'number',
    arguments: z.strictObject({ kind: ensembleEvent.shape.kind.describe('The kind of event.'), member }),
    read: (observation, { kind, member: id }) =>
      eventsSince(observation, injectionWallMs(observation)).filter(
        (event) => event.kind === kind && (id === undefined || event.member === id),
      ).length,
  }),
  faults: defineProbe({
    description: 'number of unhealed faults, including decoys',
    value: 'number',
    arguments: z.strictObject({ kind: faultKind.optional().describe('Only faults of this kind.'), member }),
    read: ({ faults }, { kind, member: id }) =>
      faults.filter(
        ({ state, request, members }) =>
          state !== 'healed' &&
          (kind === undefined || request.fault.kind === kind) &&
          (id === undefined || members.includes(id)),
      ).length,
  }),
  autopilot: defineProbe({
    description: 'autopilot state: `acted` since the injection, or `escalated` to the operator',
    value: ['off', 'idle', 'acted', 'escalated'],
    arguments: z.strictObject({
      policy: autopilotPolicy.optional().describe('Considers only this policy.'),
    }),
    read: (observation, { policy: selected }) => {
      const { autopilot } = observation.ensemble;
      const policies = autopilot.policies.filter(
        ({ policy, on }) => on && (selected === undefined || policy === selected),
      );
      if (policies.length === 0) return 'off';
      if (selected === undefined && autopilot.needsPerson.length > 0) return 'escalated';
      const sinceMs = injectionWallMs(observation);
      return policies.some(({ last }) => last !== null && last.atMs >= sinceMs) ? 'acted' : 'idle';
    },
  }),
} as const;
