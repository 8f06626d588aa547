/** Finds the servers whose process presents an expired certificate to its clients, whatever its key store holds by now. */
import { joinText } from '#i18n/message.ts';
import { diagnosisMessages as messages, diagnosisSteps as texts } from '#i18n/messages/diagnosis.en.ts';
import type { Ensemble, Participant } from '../servers/ensemble.ts';
import { serverText } from '../servers/names.ts';
import { hasResponded } from '../servers/queries.ts';
import { certificateInUse, certificatesOf, collected } from '../servers/running-state.ts';
import type { Deduction } from './cause-rule.ts';
import { argument, step } from './steps.ts';

export const presentsExpired = (server: Participant): boolean =>
  hasResponded(server) && (certificateInUse(server, 'client')?.remainingMs ?? 1) <= 0;

function isRenewed(server: Participant): boolean {
  const chain = certificatesOf(server, 'client');
  return chain.length > 0 && chain.every((it) => it !== null && it.remainingMs > 0);
}

/** The servers that would load a valid certificate at a restart. Empty unless all affected servers would. */
export function awaitingRenewedCertificate({ servers }: Ensemble): readonly string[] {
  const expired = servers.filter(presentsExpired);
  return expired.every(isRenewed) ? expired.map((it) => collected(it, 'name') ?? it.name) : [];
}

export function expiredCertificates(ensemble: Ensemble): readonly Deduction[] {
  const expired = ensemble.servers.filter(presentsExpired);
  const servers = joinText(
    expired.map((it) => serverText(it)),
    ', ',
  );
  return expired.map((server) => {
    const file = argument(collected(server, 'clientFile'), 'KEYSTORE');
    const time = certificateInUse(server, 'client')?.time;
    return {
      scope: 'request',
      server,
      evidence: [],
      title: messages.expiredInUseTitle,
      what: (names) => messages.expiredInUse({ ...names, servers, time }),
      steps: () => [
        step(isRenewed(server) ? texts.loadRenewedCertificate({ file }) : texts.renewCertificate({ file })),
        ...(isRenewed(server) ? [] : [step(texts.rollingRestart)]),
      ],
    };
  });
}
