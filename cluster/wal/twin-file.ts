/** Small files stored in two copies, so that either can be repaired from the other. */
import type { Disk } from '../ports/disk.ts';
import { checksummedText, readChecksummedText } from './checksummed-text.ts';

export interface TwinText {
  readonly text: string;
  /** Paths of corrupt or missing copies. */
  readonly damaged: readonly string[];
}

export function copyOf(file: string): string {
  return `${file}.copy`;
}

/** Writes the primary first, so it is never older than the copy. Throws `DiskFailure`. */
export function writeTwin(disk: Disk, file: string, bytes: Uint8Array): void {
  disk.replace(file, bytes);
  disk.replace(copyOf(file), bytes);
}

/** Prefers the primary. Returns null if neither copy is intact. Throws `DiskFailure`. */
export function readTwin(disk: Disk, file: string, seed: number): TwinText | null {
  const texts = [file, copyOf(file)].map((path) => ({ path, text: readChecksummedText(disk, path, seed) }));
  const text = texts.find((copy) => copy.text !== null)?.text ?? null;
  if (text === null) return null;
  return { text, damaged: texts.filter((copy) => copy.text === null).map(({ path }) => path) };
}

/** Throws `DiskFailure`. */
export function healTwin(disk: Disk, twin: TwinText, seed: number): void {
  for (const path of twin.damaged) disk.replace(path, checksummedText(twin.text, seed));
}
