/** `rehearse --from`, `--check` and `--reset`. */

import { resolve } from 'node:path';
import type { RehearsalCheck, RehearsalView } from '#api/outage/rehearsal.ts';
import { ok } from '#base/result.ts';
import { quoteArgument } from '#control/console-server/invocation.ts';
import { containFailures } from '../ensemble/contain-failures.ts';
import type { EngineOptions } from '../ensemble/engine-options.ts';
import type { TerminalOption } from '../ensemble/terminal-option.ts';
import { announce, untilReady } from '../ensemble/up.ts';
import { entryLines } from '../recovery/copies-text.ts';
import { type InstanceOptions, withInstance } from '../shared/instance-client.ts';
import { instanceContext, outageRehearsals, sweepDrills } from '../shared/instance-context.ts';
import {
  exitCodes,
  formatOf,
  printError,
  printResult,
  reportFailure,
  showStatus,
  toCliFailure,
  usageFailure,
} from '../shared/outcome.ts';
import { stopSignals } from '../shared/stop-signals.ts';
import { table } from '../shared/table.ts';
import { muster, shown } from '../shared/wording.ts';

export interface OutageOptions extends InstanceOptions, EngineOptions, TerminalOption {
  readonly from?: readonly string[];
  readonly stopped?: true;
  readonly check?: true;
  readonly reset?: true;
  readonly open: boolean;
}

const listedMax = 10;

export async function rehearseOutage(options: OutageOptions): Promise<void> {
  const { from, engine = 'zookeeper' } = options;
  if (options.check) return check(options);
  if (options.reset) return reset(options);
  if (from !== undefined && engine === 'zookeeper') return run(from, options);
  const failure =
    from === undefined
      ? usageFailure('The source is missing.', 'Give --from PATH or --connection NAME.')
      : usageFailure('--from runs only on Apache ZooKeeper.', 'Omit --engine.');
  reportFailure(failure, formatOf(options));
}

async function run(from: readonly string[], options: OutageOptions): Promise<void> {
  await sweepDrills();
  const context = instanceContext(options);
  const signals = stopSignals();
  const abort = new AbortController();
  void signals.requested.then(() => abort.abort());
  // The console may start a further rehearsal from a diagnosis, which must not end this one.
  const outages = outageRehearsals(() => context);
  try {
    showStatus('Copying the files and starting the servers');
    const started = await outages.start({
      paths: from.map((path) => resolve(path)),
      start: !options.stopped,
      signal: abort.signal,
    });
    showStatus(null);
    if (!started.ok) return reportFailure(toCliFailure(started.error), formatOf(options));
    const { instance, ended } = started.value;
    const { supervisor } = instance;
    containFailures((failure) => supervisor.backgroundTasks.report(failure));
    signals.onForce(() => instance.kill());
    if (!options.stopped) await Promise.race([untilReady(instance), signals.requested]);
    await announce(instance, { ...options, consolePort: 0 });
    if (supervisor.rehearsal !== null)
      printError(introduction(supervisor.rehearsal.view(), supervisor.dataFolder));
    await Promise.race([signals.requested, ended]);
  } finally {
    await outages.close();
    await context.connections.close();
    signals.release();
  }
}

function introduction({ servers, differences }: RehearsalView, dataFolder: string): string {
  const rows = servers.map(({ member, copy, originalId }) => [
    String(member),
    copy ?? '-',
    String(originalId ?? '-'),
  ]);
  const commands = ['server shell 1', 'rehearse --check', 'rehearse --reset'].map(
    (command) => `  ${muster()} ${command} --data ${quoteArgument(dataFolder)}`,
  );
  return [
    '',
    table([['member', 'copy', 'original myid'], ...rows]),
    '',
    'Differences from your cluster:',
    ...differences.map((text) => `* ${shown(text)}`),
    '',
    'Try a repair, check what it kept, and reset to try again:',
    ...commands,
  ].join('\n');
}

function check(options: OutageOptions): Promise<void> {
  return withInstance(options, async ({ send }) => {
    const checked = await send('rehearsal.check', {});
    if (!checked.ok) return checked;
    const { best, results, isComplete } = checked.value;
    const human = [best.map(shown).join('\n'), ...results.map(resultText)].join('\n\n');
    printResult(formatOf(options), { human, json: checked.value });
    if (!isComplete) process.exitCode = exitCodes.refused;
    return ok(null);
  });
}

function resultText({ members, summary, histories }: RehearsalCheck['results'][number]): string {
  const lines = summary.flatMap((text, index) => {
    const { entries = [], lost = 0, paths = [], znodes = 0 } = histories[index] ?? {};
    const listed =
      lost > 0
        ? entryLines(entries.slice(0, listedMax), lost)
        : paths.slice(0, listedMax).map((path) => `    ${path}`);
    const more = (lost || znodes) - listed.length;
    return [`  ${shown(text)}`, ...listed, ...(more > 0 ? [`    … ${more} more`] : [])];
  });
  return [`${members.length === 1 ? 'Member' : 'Members'} ${members.join(', ')}`, ...lines].join('\n');
}

function reset(options: OutageOptions): Promise<void> {
  return withInstance(options, async ({ send }) => {
    const done = await send('rehearsal.reset', { start: !options.stopped });
    if (done.ok)
      printResult(formatOf(options), {
        human: `Restored the original files. \`${muster()} status\` shows the state of the servers.`,
        json: {},
      });
    return done;
  });
}
