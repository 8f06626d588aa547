/** `explain --check`: waits until the ensemble and the applications on it have recovered. */

import { setTimeout as sleep } from 'node:timers/promises';
import type { CommandOutput } from '#api/commands.ts';
import { outstandingLines } from '#api/history/outstanding-lines.ts';
import { withoutTrailingSlash } from '#base/path.ts';
import { ok } from '#base/result.ts';
import { countText } from '../shared/count-text.ts';
import { type InstanceOptions, withInstance } from '../shared/instance-client.ts';
import { exitCodes, formatOf, printResult } from '../shared/outcome.ts';
import { shown } from '../shared/wording.ts';

const pollMs = 200;

export type CheckOptions = InstanceOptions & { readonly timeout?: number; readonly path?: string };

export function checkRecovery({
  timeout = 30_000,
  path: given = '/',
  ...options
}: CheckOptions): Promise<void> {
  const path = withoutTrailingSlash(given);
  return withInstance(options, async ({ send }) => {
    for (const untilMs = performance.now() + timeout; ; await sleep(pollMs)) {
      const checked = await send('account.check', { path });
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

export function missingLines(items: Parameters<typeof outstandingLines>[0]): readonly string[] {
  return outstandingLines(items).map(({ text, isAdvice }) => `${isAdvice ? '  ' : ''}${shown(text)}`);
}

function checkText(
  { isRecovered, obstacles, present, notes, scope, ...items }: CommandOutput<'account.check'>,
  path: string,
): string {
  const subtree = path === '/' ? '' : ` in ${path}`;
  const passed = `the ensemble is healthy, no fault is active, and nothing is outstanding${subtree}`;
  const holdings = `${countText(present.ephemerals, 'ephemeral znode')} and ${countText(present.watches, 'watch', 'watches')}`;
  const headline =
    notes.length === 0 ? `Recovered: ${passed}.` : `Muster cannot confirm a recovery, although ${passed}:`;
  return [
    isRecovered ? headline : `Not recovered${subtree}:`,
    ...[...obstacles, ...missingLines(items), ...notes].map((line) => `  ${shown(line)}`),
    [...scope, ...(present.sessions === 0 ? [] : [`The connected applications have ${holdings}${subtree}.`])]
      .map(shown)
      .join(' '),
  ].join('\n');
}
