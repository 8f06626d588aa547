/** Marks a running drill as assisted when a command diagnoses its servers, as "Diagnose this outage" does. */
import { resolve, sep } from 'node:path';
import { ok, type Result } from '#base/result.ts';
import { readInstances } from '#control/console-server/instance-file.ts';
import { hostContext, instancesFolder, namedDataFolder } from '#control/console-server/state-folder.ts';
import { type InstanceClient, runOnInstance } from './instance-client.ts';
import { type CliFailure, printError } from './outcome.ts';
import { shown } from './wording.ts';

/** `inputs` are the command's paths and sources, and `shellFolders` its working directory and its default for --data. */
export function concernsFolder(
  dataFolder: string,
  inputs: readonly string[],
  shellFolders: readonly string[],
): boolean {
  const contains = (outer: string, inner: string) =>
    `${inner}${sep}`.startsWith(outer.replace(/[\\/]?$/, sep));
  // Without a path, `local://` finds any server of this computer.
  const paths = inputs
    .map((input) => input.replace(/^local:\/\/([^?]*).*$/, (_, path: string) => path || sep))
    .filter((input) => input !== '-' && !input.includes('://'))
    .map((input) => resolve(input));
  return (
    shellFolders.some((folder) => contains(dataFolder, folder)) ||
    paths.some((path) => contains(dataFolder, path) || contains(path, dataFolder))
  );
}

export async function reportAssistance(inputs: readonly string[]): Promise<void> {
  const context = hostContext();
  const drills = readInstances(instancesFolder(context)).filter(({ drill }) => drill !== null);
  for (const instance of drills) {
    const shellFolders = [process.cwd(), namedDataFolder(context) ?? []].flat();
    if (!concernsFolder(instance.dataFolder, inputs, shellFolders)) continue;
    const marked = await runOnInstance(instance, markAssisted);
    // A drill that has stopped responding must not keep anyone from diagnosing a real outage.
    if (!marked.ok) printError(`The drill was not marked as assisted: ${shown(marked.error.what)}`);
  }
}

export async function markAssisted({ instance, send }: InstanceClient): Promise<Result<null, CliFailure>> {
  // The console that started a drill also reports it, but has an ensemble of its own.
  if (instance.drill === null) return ok(null);
  const run = await send('drill.read', {});
  if (!run.ok) return run;
  // Before the drill's clock starts there is no fault to diagnose, and a finished run already has its report.
  const isUnderWay = run.value?.phase === 'running' || run.value?.phase === 'holding';
  if (!isUnderWay || run.value?.assisted === true) return ok(null);
  const marked = await send('drill.assist', {});
  if (marked.ok) printError('This drill now counts as assisted, so it will not raise your level.');
  return marked;
}
