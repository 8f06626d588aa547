/** `explain --check`: waits until the ensemble and the applications on it have recovered. */

import { setTimeout as sleep } from 'node:timers/promises';
import type { CommandOutput } from '../../api/commands.ts';
import type { OutstandingItem } from '../../api/history/observed-sessions.ts';
import { ok } from '../../base/result.ts';
import { type InstanceOptions, withInstance } from '../shared/instance-client.ts';
import { exitCodes, formatOf, printResult } from '../shared/outcome.ts';

const pollMs = 200;

export type CheckOptions = InstanceOptions & { readonly timeout?: number; readonly path?: string };

export function checkRecovery({ timeout = 30_000, path = '/', ...options }: CheckOptions): Promise<void> {
  return withInstance(options, async ({ send }) => {
    for (const untilMs = performance.now() + timeout; ; await sleep(pollMs)) {
      const checked = await send('explanation.check', { path });
      if (!checked.ok) return checked;
      if (!checked.value.isRecovered && performance.now() < untilMs) continue;
      printResult(formatOf(options), {
        human: checkText(checked.value, path),
        json: { path, ...checked.value },
      });
      if (!checked.value.isRecovered) process.exitCode = exitCodes.refused;
      return ok(null);
    }
  });
}

/** Items with the same advice are listed together, and followed by it. */
export function outstandingLines(items: readonly OutstandingItem[]): readonly string[] {
  return [...new Set(items.map(({ advice }) => String(advice)))].flatMap((advice) => [
    ...items.filter((item) => String(item.advice) === advice).map(({ text }) => String(text)),
    `  ${advice}`,
  ]);
}

function checkText(
  { isRecovered, obstacles, outstanding, scope }: CommandOutput<'explanation.check'>,
  path: string,
): string {
  const subtree = path === '/' ? '' : ` in ${path}`;
  return [
    isRecovered
      ? `Recovered: the ensemble is healthy, no fault is active, and nothing is outstanding${subtree}.`
      : `Not recovered${subtree}:`,
    ...[...obstacles, ...outstandingLines(outstanding)].map((line) => `  ${line}`),
    scope.join(' '),
  ].join('\n');
}
