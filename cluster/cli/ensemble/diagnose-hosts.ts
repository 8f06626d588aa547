/** `diagnose SOURCES`: collects the evidence of servers, and diagnoses it. It changes nothing on them. */
import { setMaxListeners } from 'node:events';
import { existsSync, mkdirSync } from 'node:fs';
import type { OutageDiagnosis } from '#api/outage/outage-diagnosis.ts';
import { shellQuote } from '#base/command-text.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { tryFileOperation } from '#control/jobs/file-errors.ts';
import { collectHosts, type HostFailure } from '#features/production/outage/hosts/collect-hosts.ts';
import type { Host, HostOptions } from '#features/production/outage/hosts/host.ts';
import { openHosts } from '#features/production/outage/hosts/open-hosts.ts';
import { otherServers } from '#features/production/outage/hosts/other-servers.ts';
import { ProgramRunner } from '#features/production/outage/hosts/program-runner.ts';
import type { Reach } from '#features/production/outage/incident/connection-observations.ts';
import { confirm, isInteractive } from '../shared/confirm.ts';
import { type CliFailure, exitCodes, printError, showStatus, toCliFailure } from '../shared/outcome.ts';
import { stopSignals } from '../shared/stop-signals.ts';
import { muster, shown } from '../shared/wording.ts';

export interface SourceOptions {
  readonly sudo?: true;
  readonly yes?: true;
  readonly without?: readonly number[] | undefined;
  readonly connection?: string | undefined;
  readonly verify?: readonly string[] | undefined;
  /** By default, only a terminal shows progress. */
  readonly onProgress?: HostOptions['onProgress'];
}

export interface HostsDiagnosis {
  readonly diagnosis: OutageDiagnosis;
  readonly collection?: ReturnType<typeof describeCollection>;
}

/** Called before the first collection. Returns the function that diagnoses a collection. */
type Prepare = (reach: Reach) => Promise<(folder: string) => Promise<Result<OutageDiagnosis, CliFailure>>>;

const interrupted: CliFailure = {
  exit: exitCodes.refused,
  code: 'interrupted',
  what: 'The collection was interrupted.',
  meaning: 'No server was changed.',
  todo: 'Run the command again.',
  facts: {},
};

function hostOptions({ sudo, yes, onProgress }: SourceOptions, signal: AbortSignal): HostOptions {
  return {
    sudo: sudo === true,
    signal,
    async allowHelper(question) {
      showStatus(null);
      return yes === true || (isInteractive() && confirm(shown(question)));
    },
    memory: new Map<string, string | undefined>(),
    onCommand: () => undefined,
    onProgress: onProgress ?? ((text) => showStatus(shown(text))),
    onNotice: (text) => printError(shown(text)),
  };
}

export const reachOf = (hosts: readonly Host[], options: SourceOptions, signal: AbortSignal): Reach => ({
  hosts,
  runner: new ProgramRunner(hostOptions(options, signal)),
});

/** Releases the hosts afterwards, also after a signal. */
export async function withHosts<Value>(
  sources: readonly string[],
  options: SourceOptions,
  use: (hosts: readonly Host[], signal: AbortSignal) => Promise<Result<Value, CliFailure>>,
): Promise<Result<Value, CliFailure>> {
  const cancellation = new AbortController();
  const { signal } = cancellation;
  setMaxListeners(0, signal);
  const opened = await openHosts(sources, hostOptions(options, signal));
  if (!opened.ok) return fail(toCliFailure(opened.error));
  const hosts = opened.value;
  for (const context of new Set(hosts.flatMap((host) => host.context ?? [])))
    printError(`Context: ${context}`);
  const signals = stopSignals();
  void signals.requested.then(() => cancellation.abort());
  try {
    const result = await use(hosts, signal);
    return signal.aborted ? fail(interrupted) : result;
  } finally {
    for (const text of (await Promise.all(hosts.map((host) => host.release()))).flat())
      printError(shown(text));
    signals.release();
  }
}

export const diagnoseHosts = (sources: readonly string[], options: SourceOptions, prepare: Prepare) =>
  withHosts(sources, options, (hosts, signal) => collectAndDiagnose({ hosts, signal }, options, prepare));

async function collectAndDiagnose(
  { hosts, signal }: { readonly hosts: readonly Host[]; readonly signal: AbortSignal },
  options: SourceOptions,
  prepare: Prepare,
): Promise<Result<HostsDiagnosis, CliFailure>> {
  const created = await tryFileOperation(createFolder);
  if (!created.ok) return fail(toCliFailure(created.error));
  const folder = created.value;
  const diagnose = await prepare(reachOf(hosts, options, signal));
  async function observe(withData: boolean): Promise<Result<HostsDiagnosis, CliFailure>> {
    const failures = await collectHosts(hosts, { folder, withData, earlier: [], without: options.without });
    if (signal.aborted) return fail(interrupted);
    const [first] = failures;
    if (
      first !== undefined &&
      !withData &&
      failures.length === hosts.length &&
      hosts.every(({ container }) => container === null)
    )
      return fail(toCliFailure(first.error));
    const diagnosis = await diagnose(folder);
    if (!diagnosis.ok) return diagnosis;
    if (!withData && diagnosis.value.plan?.kind === 'evidence') return observe(true);
    return ok({
      diagnosis: diagnosis.value,
      collection: describeCollection({ hosts, folder, failures }, diagnosis.value, options),
    });
  }
  return observe(options.verify !== undefined);
}

/** The evidence stays, because the commands of the plan read it. */
function createFolder(): string {
  let number = 1;
  while (existsSync(`evidence-${number}`)) number += 1;
  mkdirSync(`evidence-${number}`, { mode: 0o700 });
  return `evidence-${number}`;
}

function describeCollection(
  { hosts, folder, failures }: { hosts: readonly Host[]; folder: string; failures: readonly HostFailure[] },
  { plan }: OutageDiagnosis,
  { sudo, connection }: SourceOptions,
) {
  const others = otherServers(hosts, folder);
  const refusals = hosts.flatMap(({ name, refusal }) =>
    refusal === null ? [] : `\`${muster()} recover\` cannot repair ${name}. ${shown(refusal)}`,
  );
  const words = [
    ...hosts.map(({ id }) => id),
    ...others.map(({ source }) => source),
    ...(sudo ? ['--sudo'] : []),
    ...(connection === undefined ? [] : ['--connection', connection]),
  ];
  const recover = `To let Muster carry out the repair, run:\n  ${muster()} recover ${words.map(shellQuote).join(' ')}`;
  return {
    isComplete: failures.length === 0,
    lines: [
      `The evidence is in ${folder}.`,
      ...new Set(failures.map(({ error }) => `${shown(error.what)}\n  ${shown(error.todo)}`)),
      ...others.map(
        ({ id, source }) =>
          `Server ${id} was not named, so it was not contacted. Its source is probably ${shellQuote(source)}`,
      ),
      ...(plan === null || plan.kind === 'advice' ? [] : refusals.length > 0 ? refusals : [recover]),
    ],
    json: {
      folder,
      sources: hosts.map(({ id, name, context, refusal }) => ({
        source: id,
        name,
        context,
        refusal,
        error: failures.find(({ host }) => host.id === id)?.error ?? null,
      })),
      otherServers: others,
    },
  };
}
