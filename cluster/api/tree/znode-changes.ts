/** Schemas for the live feed of changes to a znode or subtree. */
import { z } from 'zod';
import { decimalId, encodedBytes } from '../bytes.ts';
import { znodePath } from './znode.ts';

/** The number of recent changes retained for clients that reconnect. */
export const observedChangesMax = 200;
/** For larger values, only the size is sent. */
export const observedValueBytesMax = 32 * 1024;
/** The number of znodes read in advance. For any other znode, the first change has no old value. */
export const watchedZnodesMax = 2_000;

export const changesScope = z.object({ path: znodePath, below: z.boolean() });
export type ChangesScope = z.infer<typeof changesScope>;

export const observedValue = z.object({
  version: z.number(),
  mzxid: decimalId,
  czxid: decimalId,
  sizeBytes: z.number(),
  /** Null if the value is too large to send. */
  data: encodedBytes.nullable(),
});
export type ObservedValue = z.infer<typeof observedValue>;

export const observedChange = z.object({
  /** Starts at 1 for each watch. */
  sequence: z.number(),
  path: z.string(),
  /** The wall-clock time of the observation. */
  atMs: z.number(),
  /** Null if the znode did not exist or had not been read; see `isNew`. */
  before: observedValue.nullable(),
  /** Null if the znode was deleted. */
  after: observedValue.nullable(),
  isNew: z.boolean(),
  /** The change occurred while the watch was disconnected, some time before `atMs`. */
  late: z.boolean(),
});
export type ObservedChange = z.infer<typeof observedChange>;

export const changesWatch = changesScope.extend({
  /** Identifies the watch. If it changes, changes may have been missed. */
  sinceMs: z.number(),
  /** The number of znodes whose values were read. */
  known: z.number(),
  /** Whether `known` covers the entire scope. */
  complete: z.boolean(),
  /** Changes that arrived too quickly to be read individually. */
  missed: z.number(),
  /** All retained changes in a snapshot; only new ones in a delta. */
  changes: z.array(observedChange),
});
export type ChangesWatch = z.infer<typeof changesWatch>;
