/** What Kafka and HDFS have recorded about themselves in the tree. */

import { z } from 'zod';

/** `listed` may be truncated. */
const names = z.object({ count: z.number(), listed: z.array(z.string()) });

const kafkaState = z.object({
  kind: z.literal('kafka'),
  path: z.string(),
  /** `kraft`: after a migration, the tree no longer lists all brokers, so partitions are not checked. */
  controller: z.union([z.number(), z.enum(['none', 'unknown', 'kraft'])]),
  brokers: z.array(z.object({ id: z.number(), endpoints: z.array(z.string()) })),
  /** Brokers that are assigned replicas but are not registered. */
  missingBrokers: z.array(z.number()),
  topics: z.number(),
  /** The number of partitions whose state was read. */
  partitions: z.number(),
  offline: names,
  underReplicated: names,
  /** Paths that could not be read or decoded, or were beyond the limit on reads. */
  unchecked: names,
});
export type KafkaState = z.infer<typeof kafkaState>;

const hdfsState = z.object({
  kind: z.literal('hdfs'),
  path: z.string(),
  /** If false, no NameNode holds the lock, and the other fields describe the last active one. */
  isActive: z.boolean(),
  nameservice: z.string(),
  namenode: z.string(),
  host: z.string(),
  port: z.number(),
  zkfcPort: z.number(),
});
export type HdfsState = z.infer<typeof hdfsState>;

export const applicationStates = z.object({
  atMs: z.number(),
  applications: z.array(z.discriminatedUnion('kind', [kafkaState, hdfsState])),
});
export type ApplicationStates = z.infer<typeof applicationStates>;
