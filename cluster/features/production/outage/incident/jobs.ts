/** The jobs of an incident. They read whole data directories, so they never run in the process of a console. */
import { z } from 'zod';
import { copiesComparison } from '#api/outage/data-copies.ts';
import { collectionName, incidentAnswer, restartSelection, runEnding } from '#api/outage/incidents.ts';
import { connectionSettings } from '#api/remote/connections.ts';
import { defineJobs } from '#control/jobs/jobs.ts';

const rehearsalEnsemble = z.object({ url: z.string(), token: z.string(), dataFolder: z.string() });
export type RehearsalEnsemble = z.infer<typeof rehearsalEnsemble>;

const task = z.discriminatedUnion('kind', [
  /** This task only diagnoses. `sample` first generates the evidence. */
  z.object({
    kind: z.literal('files'),
    collection: collectionName,
    backups: z.array(z.string()),
    /** The ending that the incident keeps if the files contain no evidence. */
    ending: runEnding.nullable(),
  }),
  z.object({ kind: z.literal('sample') }),
  z.object({
    kind: z.literal('hosts'),
    sources: z.array(z.string()),
    sudo: z.boolean(),
    /** If this field is omitted, the job repairs the servers. */
    purpose: z.enum(['check', 'restart']).optional(),
    selection: restartSelection.optional(),
    /** The saved connections, whose protection may apply. */
    connections: z.array(connectionSettings).readonly(),
    /** A saved connection whose credentials the servers require, and its secrets as environment variables. */
    connection: z.string().optional(),
    variables: z.record(z.string(), z.string()),
  }),
  z.object({ kind: z.literal('rehearsal'), ensemble: rehearsalEnsemble, isStepwise: z.boolean() }),
]);
export type IncidentTask = z.infer<typeof task>;

export const incidentReply = z.union([incidentAnswer, z.literal('interrupt')]);
export type IncidentReply = z.infer<typeof incidentReply>;

export const incidentJobs = defineJobs({
  /** Reports progress once, when it accepts replies. Everything else is saved in the incident. */
  runIncident: {
    input: z.object({ folder: z.string(), command: z.array(z.string()).readonly(), task }),
    output: z.null(),
  },
  compareIncident: {
    input: z.object({
      paths: z.array(z.string()),
      survivor: z.string().nullable(),
      relativeTo: z.string(),
      temporaryFolder: z.string(),
    }),
    output: copiesComparison,
  },
});
