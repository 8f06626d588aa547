/** `recover --sample`: repairs a generated outage on temporary local servers. */
import { hostContext, incidentsFolder } from '#control/console-server/state-folder.ts';
import { Incident } from '#features/production/outage/incident/incident-folder.ts';
import { rehearsalProgress, startRehearsal } from '#features/production/outage/incident/start-rehearsal.ts';
import { rehearsePlan } from '#features/production/outage/incident/worker/rehearse-plan.ts';
import { fillSample } from '#features/production/outage/incident/worker/sample-incident.ts';
import { incidentMessages as messages } from '#i18n/messages/incident.en.ts';
import { instanceContext, outageRehearsals, sweepDrills } from '../shared/instance-context.ts';
import { type HostsOptions, runInTerminal } from './recover-hosts.ts';

export async function recoverSample(options: HostsOptions): Promise<void> {
  await sweepDrills();
  const context = instanceContext();
  const outages = outageRehearsals(() => context);
  await runInTerminal(
    options,
    () => Incident.lock(Incident.sample(incidentsFolder(hostContext())).folder),
    async (session, operator) => {
      const { incident, signal, onProgress } = session;
      operator.report(messages.sampleIntroduction);
      const filled = await fillSample(incident);
      if (!filled.ok) return filled;
      onProgress?.(messages.startingCopies);
      const started = await startRehearsal(incident, outages, signal);
      return started.ok
        ? rehearsePlan(session, started.value.ensemble, rehearsalProgress(incident.folder))
        : started;
    },
  ).finally(() => outages.close().then(() => context.connections.close()));
}
