/** What differs between Node and Electron. The desktop app replaces these defaults once, at startup. */

import { childProcessSpawn } from '#control/supervisor/child-process-spawn.ts';
import type { SpawnPort } from '#control/supervisor/spawn-port.ts';

export const runtime: {
  spawn: SpawnPort;
  /** The program and the arguments that run `muster`. */
  command: readonly string[];
} = {
  spawn: childProcessSpawn,
  command: [process.execPath, process.argv[1] ?? ''],
};
