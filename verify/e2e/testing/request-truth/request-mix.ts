/**
 * Draws the lines that the scripted clients execute, each of the form `COMMAND PATH ARGUMENT`. A client ignores every
 * error of the protocol, and opens a new session after an expiry.
 */
import type { SeededRandom } from '#base/seeded-random.ts';

export const mixRoot = '/mix';
/** More than a connection may list at once. */
const burstRequests = 1_200;

/** The clients share these znodes, so that they notify each other and their writes collide. */
export function drawLine(random: SeededRandom): string {
  const path = () => `${mixRoot}/n${random.below(6)}`;
  const watch = random.below(2);
  const lines = [
    `get ${path()} ${watch}`,
    `get ${mixRoot}/missing 0`,
    `exists ${path()} ${watch}`,
    `children ${mixRoot} ${watch}`,
    `sync ${path()} 0`,
    // The argument is the flags: 1 is ephemeral, and 2 sequential.
    `create ${path()} ${random.below(2)}`,
    `create ${path()}/child- 3`,
    // The argument is the expected version.
    `set ${path()} -1`,
    `set ${path()} 1`,
    `delete ${path()} -1`,
    // It sets the first znode and creates the second.
    `multi ${path()} ${path()}`,
  ];
  return random.pick(lines);
}

/** Asynchronous reads that succeed, and others that fail. */
export const burstLines = [`burst ${mixRoot} ${burstRequests}`, `burst ${mixRoot}/missing ${burstRequests}`];
