/** The IPC schema of a member's injected faults (api/faults/definition/member-faults.ts). */
import { z } from 'zod';
import type { MemberFaults } from '#api/faults/definition/member-faults.ts';
import { crashPoint } from '#api/faults/definition/settings.ts';
import { member } from '#api/member-id.ts';

const probability = z.number().min(0).max(1);
const milliseconds = z.number().nonnegative();

const link = z.object({
  peer: member,
  direction: z.enum(['to', 'from']),
  cut: z.boolean(),
  delayMs: milliseconds,
  jitterMs: milliseconds,
  loss: probability,
  duplicate: probability,
  reorder: probability,
  bytesPerSecond: z.number().positive().nullable(),
  resetEveryMs: z.number().positive().nullable(),
});

const disk = z.object({
  freeBytes: z.number().int().nonnegative().nullable(),
  writes: z.enum(['working', 'failing']),
  syncDelayMs: milliseconds,
  sync: z.enum(['honest', 'lying']),
});

const apply = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('normal') }),
  z.object({ kind: z.literal('stalled') }),
  z.object({ kind: z.literal('skipping'), writes: z.number().int().positive(), path: z.string() }),
]);

export const memberFaults = z.object({
  links: z.array(link).readonly(),
  clients: z.object({ share: probability, delayMs: milliseconds.nullable() }),
  sessions: z.array(z.object({ session: z.string(), losesReplyIn: z.string().nullable() })).readonly(),
  applications: z
    .object({
      holdsNewSessions: z.boolean(),
      lostReply: z
        .object({
          kind: z.string(),
          sessions: z.array(z.string()).readonly().nullable(),
          exempt: z.array(z.string()).readonly(),
          except: z.array(z.string()).readonly().optional(),
        })
        .nullable(),
    })
    .nullable(),
  disk,
  clock: z.object({ offsetMs: z.number(), rate: z.number().nonnegative(), sinceMs: z.number() }),
  apply,
  crashAt: crashPoint.nullable(),
  starvation: z.object({
    cpuShare: z.number().min(0).lt(1),
    memoryBytes: z.number().int().nonnegative(),
  }),
}) satisfies z.ZodType<MemberFaults>;
