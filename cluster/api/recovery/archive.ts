/** The data folder's `archive/`: directories that replacements, removals and recoveries moved aside. */
import { z } from 'zod';

const archiveEntry = z.object({ name: z.string(), sizeBytes: z.number(), archivedAtMs: z.number() });
export type ArchiveEntry = z.infer<typeof archiveEntry>;

/** Oldest first. */
const archiveListing = z.object({ entries: z.array(archiveEntry), sizeBytes: z.number() });
export type ArchiveListing = z.infer<typeof archiveListing>;

export function toArchiveListing(entries: readonly ArchiveEntry[]): ArchiveListing {
  return { entries: [...entries], sizeBytes: entries.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0) };
}

export const archiveCommands = {
  'archive.list': {
    description: 'Lists the archived data directories.',
    access: 'read',
    drill: { isScriptable: true },
    timeoutMinutes: 1,
    input: z.object({}),
    output: archiveListing,
  },
  'archive.prune': {
    description: 'Permanently deletes the named archive entries and returns them.',
    access: 'write',
    drill: { isScriptable: true },
    timeoutMinutes: 10,
    input: z.object({ names: z.array(z.string().max(255)).max(10_000) }),
    output: archiveListing,
  },
} as const;
