/** `restart SOURCES`: a rolling restart of real servers. */
import type { RestartCheck } from '../../api/outage/restart-check.ts';
import { ok } from '../../base/result.ts';
import { hostContext, incidentsFolder } from '../../control/console-server/state-folder.ts';
import { Incident } from '../../features/production/outage/incident/incident-folder.ts';
import { unfinishedRestart } from '../../features/production/outage/incident/restart/restart-incident.ts';
import { restartSources } from '../../features/production/outage/incident/worker/restart-sources.ts';
import { formatOf, reportFailure } from '../shared/outcome.ts';
import { restartCheckText } from '../shared/restart-check-text.ts';
import { type HostsOptions, runInTerminal } from './recover-hosts.ts';
import { selectTarget } from './select-target.ts';

export async function restartHosts(named: readonly string[], options: HostsOptions): Promise<void> {
  const target = selectTarget(named, options);
  if (!target.ok) return reportFailure(target.error, formatOf(options));
  const { sources, connection, protection } = target.value;
  return runInTerminal(
    options,
    () => Incident.lock(unfinishedRestart(incidentsFolder(hostContext()), sources).folder),
    async (session) => {
      const { incident, operator, choices, isDryRun } = session;
      if (options.new && !isDryRun)
        incident.update({
          restart: {
            ...incident.state.restart,
            done: [],
            current: incident.isRecovery ? (incident.state.restart?.current ?? null) : null,
          },
        });
      let shown: RestartCheck | null = null;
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
          accept: async (id) =>
            choices.confirm?.includes(id) || (!isDryRun && (await operator.acceptLoss(id)) === id),
          show(check) {
            shown = check;
            // The other risks are the same with and without this restart.
            const risks = check.risks.filter(({ risk }) => risk === 'upgrade');
            operator.report(`\n${restartCheckText({ ...check, risks })}\n`);
          },
        },
      );
      return ended.ok ? ok({ ...ended.value, check: shown }) : ended;
    },
  );
}
