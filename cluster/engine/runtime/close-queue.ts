/**
 * Closes the descriptors of deleted files one at a time, with a pause after each. Synced writes to other files
 * stall while a file's blocks are freed, and the pause lets them complete before the next file.
 */
import { close } from 'node:fs';

/** Divided by the number of queued files, so that space is freed as fast as files are deleted. */
const pauseMs = 500;

type Close = (fd: number, done: () => void) => void;

/** Returns a function that queues a read-only descriptor. Nothing was written, so errors are harmless. */
export function createCloseQueue(closeFile: Close = close): (fd: number) => void {
  /** The first descriptor stays here until the pause after it has ended. */
  const queue: number[] = [];
  const closeFirst = (): void => {
    const [fd] = queue;
    // The operating system closes the remaining descriptors if the process exits during a pause.
    if (fd !== undefined) closeFile(fd, () => setTimeout(advance, pauseMs / queue.length).unref());
  };
  const advance = (): void => {
    queue.shift();
    closeFirst();
  };
  return (fd) => {
    // Start after the caller has deleted its other files, because each deletion blocks on an fsync.
    if (queue.push(fd) === 1) setImmediate(closeFirst);
  };
}
