/** Opens hosts with options that allow every helper. */

import type { ControlledHost } from '../control.ts';
import type { HostOptions } from '../host.ts';
import { openHosts } from '../open-hosts.ts';

export const testOptions = (changes: Partial<HostOptions> = {}): HostOptions => ({
  sudo: false,
  signal: new AbortController().signal,
  allowHelper: async () => true,
  memory: new Map<string, string | undefined>(),
  onCommand: () => undefined,
  onProgress: () => undefined,
  ...changes,
});

export async function testHosts(
  sources: readonly string[],
  changes?: Partial<HostOptions>,
): Promise<readonly [ControlledHost, ...ControlledHost[]]> {
  const hosts = await openHosts(sources, testOptions(changes));
  if (!hosts.ok) throw new Error(`${hosts.error.what} ${hosts.error.todo}`);
  return hosts.value as [ControlledHost, ...ControlledHost[]];
}
