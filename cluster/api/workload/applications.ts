/** Schemas for applications: Kafka or HDFS clusters that a workload runs on the ensemble. */
import { z } from 'zod';
import { displayText } from '../display-text.ts';

export const applicationName = z.enum(['kafka', 'hdfs']);
export type ApplicationName = z.infer<typeof applicationName>;

export function isApplication(profile: string): profile is ApplicationName {
  return applicationName.safeParse(profile).success;
}

/** Returns the root znode of the application that a workload profile runs. */
export const applicationRoot = (profile: string): string => `/muster-${profile}`;

export const applicationTitles = { kafka: 'Kafka 3.9.1', hdfs: 'HDFS 3.4.1' } as const;

export const applicationProcessName = z.enum([
  'broker-1',
  'broker-2',
  'namenode-1',
  'namenode-2',
  'zkfc-1',
  'zkfc-2',
  'client',
]);
export type ApplicationProcessName = z.infer<typeof applicationProcessName>;

const readyStates = ['inSync', 'active', 'standby', 'listening', 'writing'] as const;

/** `unknown`: running, but its state cannot be read. `exited`: crashed or killed. */
export const applicationProcessState = z.enum([
  ...readyStates,
  'starting',
  'outOfSync',
  'stalled',
  'unknown',
  'stopping',
  'stopped',
  'exited',
]);
export type ApplicationProcessState = z.infer<typeof applicationProcessState>;

export function isReadyState(state: ApplicationProcessState): boolean {
  return readyStates.some((ready) => ready === state);
}

export const applicationAction = z.object({
  process: applicationProcessName,
  action: z.enum(['start', 'stop', 'kill']),
});
export type ApplicationAction = z.infer<typeof applicationAction>;

export const applicationView = z.object({
  name: applicationName,
  /** Holds the configuration, data and logs. */
  folder: z.string(),
  /** The Kafka controller or the active NameNode; null if none is known. */
  active: applicationProcessName.nullable(),
  processes: z.array(
    z.object({
      name: applicationProcessName,
      state: applicationProcessState,
      pid: z.number().nullable(),
      port: z.number().nullable(),
    }),
  ),
  /** Records or files. */
  acknowledged: z.number(),
  /** Records that the Kafka consumer has received. */
  consumed: z.number(),
});
export type ApplicationView = z.infer<typeof applicationView>;

export const applicationVerdict = z.object({
  name: applicationName,
  acknowledged: z.number(),
  /** Acknowledged records or files that are missing; null if the data could not be read. */
  lostCount: z.number().nullable(),
  /** The first few of them. */
  lost: z.array(z.string()),
  summary: displayText,
});
export type ApplicationVerdict = z.infer<typeof applicationVerdict>;

export const applicationJars = z.object({
  state: z.enum(['missing', 'downloading', 'ready']),
  /** Files that the running download has received. */
  files: z.number(),
});
export type ApplicationJars = z.infer<typeof applicationJars>;
