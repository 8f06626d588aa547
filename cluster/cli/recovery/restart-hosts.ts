/** `restart SOURCES`: a rolling restart of real servers. */

import type { RestartCheck } from '#api/outage/restart-check.ts';
import { ok } from '#base/result.ts';
import { hostContext, incidentsFolder } from '#control/console-server/state-folder.ts';
import { Incident } from '#features/production/outage/incident/incident-folder.ts';
import { unfinishedRestart } from '#features/production/outage/incident/restart/restart-incident.ts';
import { restartSources } from '#features/production/outage/incident/worker/restart-sources.ts';
import type { SessionEnd } from '#features/production/outage/incident/worker/session.ts';
import { joinText } from '#i18n/message.ts';
import { formatOf, reportFailure } from '../shared/outcome.ts';
import { findingsText, risksText, verdictText } from '../shared/restart-check-text.ts';
import { nextStep } from './next-command.ts';
import { type HostsOptions, runInTerminal } from './recover-hosts.ts';
import { selectTarget } from './select-target.ts';

export async function restartHosts(named: readonly string[], options: HostsOptions): Promise<void> {
  const target = selectTarget(named, options);
  if (!target.ok) return reportFailure(target.error, formatOf(options));
  const { sources, connection, protection } = target.value;
  return runInTerminal(
    options,
    () => Incident.lock(unfinishedRestart(incidentsFolder(hostContext()), sources).folder),
    async (session, operator) => {
      const { incident, choices, isDryRun } = session;
      if (options.new && !isDryRun)
        incident.update({
          restart: {
            ...incident.state.restart,
            done: [],
            current: incident.isRecovery ? (incident.state.restart?.current ?? null) : null,
          },
        });
      const checks: RestartCheck[] = [];
      const ended = await restartSources(
        { ...session, connection, protection },
        {
          sources,
          sudo: options.sudo === true,
          purpose: 'restart',
          selection: {
            only: options.only,
            onlyPending: options.pending,
            withoutTrial: options.trial === false,
            acceptsLosses: options.acceptLosses,
            without: options.without && [...options.without],
          },
          async accept(id, risks) {
            const [check, isConfirmed] = [checks.at(-1), choices.confirm?.includes(id) === true];
            // The id stands for the obstacles that an earlier run has printed.
            if (check && isConfirmed) operator.showCheck(checkText(check, { areAccepted: true }));
            return isConfirmed || (!isDryRun && (await operator.acceptLoss(id, [], risks)) === id);
          },
          show(check) {
            checks.push(check);
            operator.showCheck(checkText(check));
          },
        },
      );
      return ended.ok ? ok(withCheck(ended.value, checks.at(-1))) : ended;
    },
    (ending) =>
      nextStep(ending, named, options, { name: 'restart', hasTerminal: process.stdin.isTTY === true }),
  );
}

/** The other risks are the same with and without this restart. */
function checkText(check: RestartCheck, options?: Parameters<typeof findingsText>[1]): string {
  const risks = check.risks.filter(({ risk }) => risk === 'upgrade');
  return [findingsText(check, options), risksText({ ...check, risks })].filter(Boolean).join('\n');
}

/** If the run has ended at its check, each row has the verdict. */
function withCheck(ending: SessionEnd, shown: RestartCheck | undefined) {
  if (shown === undefined) return { ...ending, check: null };
  const { state: _, ...check } = shown;
  const { report, outcome, hasLosses } = ending;
  if (report === undefined || hasLosses || !['blocked', 'planned', 'declined'].includes(outcome))
    return { ...ending, check };
  const servers = report.servers.map((row) => {
    const server = check.servers.find(({ name }) => name === row.name);
    return {
      ...row,
      result: joinText([row.result, server && verdictText(server)].filter(Boolean), '; '),
    };
  });
  return { ...ending, report: { ...report, servers }, check };
}
