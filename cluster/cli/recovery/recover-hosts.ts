/** `recover SOURCES`: repairs real servers, and asks before each phase. */

import { rmSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Outcome } from '#api/errors.ts';
import { hostContext, incidentsFolder } from '#control/console-server/state-folder.ts';
import { catchFileErrors } from '#control/jobs/unusable-file.ts';
import { Incident } from '#features/production/outage/incident/incident-folder.ts';
import { recoverSources } from '#features/production/outage/incident/worker/run-on-hosts.ts';
import type { Session, SessionEnd } from '#features/production/outage/incident/worker/session.ts';
import type { DisplayText } from '#i18n/message.ts';
import { incidentMessages } from '#i18n/messages/incident.en.ts';
import { restartMessages } from '#i18n/messages/restart.en.ts';
import { exitCodes, formatOf, printResult, reportFailure, toCliFailure } from '../shared/outcome.ts';
import { runtime } from '../shared/runtime.ts';
import type { NextCommand } from '../shared/service-text.ts';
import { stopSignals } from '../shared/stop-signals.ts';
import { shown } from '../shared/wording.ts';
import { endingText } from './ending-text.ts';
import { type KeptOptions, nextStep } from './next-command.ts';
import { selectTarget } from './select-target.ts';
import { TerminalOperator } from './terminal-operator.ts';

export interface HostsOptions extends KeptOptions {
  readonly sample?: boolean;
  readonly new?: boolean;
}

export async function recoverHosts(named: readonly string[], options: HostsOptions): Promise<void> {
  const target = selectTarget(named, options);
  if (!target.ok) return reportFailure(target.error, formatOf(options));
  const { sources, connection, name, protection } = target.value;
  return runInTerminal(
    options,
    () => Incident.open(incidentsFolder(hostContext()), sources, options.new === true),
    (session) => {
      if (name !== undefined) session.incident.update({ connection: name });
      return recoverSources(
        { ...session, connection, protection, ignoresBackups: options.ignoreBackups === true },
        sources,
        options.sudo === true,
      );
    },
    (ending) =>
      nextStep(ending, named, options, { name: 'recover', hasTerminal: process.stdin.isTTY === true }),
  );
}

/** Runs an incident with the user as its operator, and prints the result. */
export async function runInTerminal(
  options: HostsOptions,
  open: () => ReturnType<typeof Incident.open>,
  run: (session: Session, operator: TerminalOperator) => Outcome<SessionEnd>,
  stepAfter: (ending: SessionEnd) => NextCommand | null = () => null,
): Promise<void> {
  const interruption = new AbortController();
  const signals = stopSignals();
  void signals.requested.then(() => interruption.abort());
  // During a question, Ctrl-C is a key and not a signal.
  interruption.signal.addEventListener('abort', signals.interrupt);
  const operator = new TerminalOperator(options, interruption);
  const { survivor, without, confirm, verify } = options;
  const attempt = async (): Outcome<SessionEnd> => {
    const incident = open();
    if (!incident.ok) return incident;
    signals.onForce(() => operator.report(describeForcedEnd(incident.value).map(shown).join('\n')));
    for (const warning of incident.value.warnings) operator.report(warning);
    const ended = await catchFileErrors(() =>
      run(
        {
          incident: incident.value,
          operator,
          signal: interruption.signal,
          connection: undefined,
          command: runtime.command,
          isDryRun: options.dryRun === true,
          choices: {
            survivor,
            without,
            confirm: confirm?.split(','),
            verify: verify?.map((path) => resolve(path)),
          },
          onProgress: (text) => operator.showProgress(text),
        },
        operator,
      ),
    ).finally(() => incident.value.release());
    if (!ended.ok && ended.error.facts['reason'] === 'hasIncident') {
      operator.report(ended.error.what);
      rmSync(incident.value.folder, { recursive: true });
      return attempt();
    }
    if (ended.ok)
      printEnding({ ...ended.value, step: stepAfter(ended.value) }, incident.value, operator, options);
    return ended;
  };
  const outcome = await catchFileErrors(attempt).finally(signals.release);
  if (!outcome.ok) reportFailure(toCliFailure(outcome.error), formatOf(options));
}

/** What a second signal leaves behind. */
function describeForcedEnd({ state, progress }: Incident): readonly DisplayText[] {
  const current = state.restart?.current;
  const stopped = progress.value.servers.flatMap(({ lastState, name, id }) =>
    lastState === 'stopped' ? (name ?? id ?? []) : [],
  );
  return [
    restartMessages.endedAtOnce,
    ...(current?.hasReturned === false ? [restartMessages.mayBeStopped({ server: current.name })] : []),
    ...(stopped.length > 0 ? [incidentMessages.remainStopped({ servers: stopped.join(', ') })] : []),
    ...(Object.keys(state.platform).length > 0 ? [restartMessages.platformRemains] : []),
  ];
}

function printEnding(
  ending: SessionEnd & { readonly step: NextCommand | null },
  incident: Incident,
  operator: TerminalOperator,
  options: HostsOptions,
): void {
  const { outcome, texts, paused, step, confirm: needed = null } = ending;
  const { summary = [], phases = [] } = operator.proposal ?? {};
  const isRestart = 'check' in ending;
  const journal =
    isRestart && outcome === 'failed' ? [restartMessages.journal({ folder: incident.folder })] : [];
  const text = endingText({ ...ending, texts: [...texts, ...journal] }, operator, step);
  printResult(formatOf(options), {
    human: operator.hasPrinted ? `\n${text}` : text,
    json: {
      outcome,
      messages: texts,
      incident: incident.folder,
      confirm: needed,
      choices: ending.choices ?? [],
      summary,
      phases: phases.map(({ name, text }) => ({ name, text })),
      paused,
      next: isRestart ? null : (step?.command ?? null),
      ...(ending.without && { without: ending.without }),
      ...(isRestart && { check: ending.check }),
    },
  });
  if ((outcome !== 'verified' && outcome !== 'planned') || paused.length > 0)
    process.exitCode = exitCodes.refused;
}
