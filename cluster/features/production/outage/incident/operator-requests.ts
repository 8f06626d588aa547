/** Asks the operator of a recovery for consent and for manual steps, and records the answers in the incident. */

import { isListId } from '#api/outage/repair-plan.ts';
import { type DisplayText, joinText } from '#i18n/message.ts';
import { incidentMessages as messages } from '#i18n/messages/incident.en.ts';
import { membershipPlanMessages } from '#i18n/messages/membership-plan.en.ts';
import { planMessages } from '#i18n/messages/plan.en.ts';
import type { ChosenRepair } from '../repair-plan/choose-repair.ts';
import { end, leaveOut, type RecoveryEnd, type RecoveryEnvironment } from './recovery-environment.ts';

/** Returns null if the operator has given consent. */
export async function askForConsent(
  repair: ChosenRepair,
  id: string,
  { incident, operator, isDryRun }: RecoveryEnvironment,
): Promise<RecoveryEnd | null> {
  const { loss, choices = [] } = repair;
  const isAboutList = isListId(id);
  // A loss that this command has confirmed is not asked about again when the next one confirms the list.
  if (isAboutList && !isDryRun) incident.update({ confirmed: [...repair.confirmed] });
  const typed = isDryRun ? null : await operator.acceptLoss(id, choices);
  const choice = choices.find((it) => it.id === typed);
  if (typed !== id && choice === undefined) {
    if (repair.decision === 'foreignInput')
      return { ...end('blocked', planMessages.confirmDisk({ id })), next: leaveOut(repair) };
    const howToAccept = (
      isAboutList
        ? membershipPlanMessages.confirm
        : loss?.remedy
          ? messages.acceptInstead
          : messages.lossNotAccepted
    )({ id });
    // The recommended choice is printed last, next to the prompt of the shell.
    const offers = choices
      .map((it, index) => (index === 0 ? { ...it, text: planMessages.recommended(it) } : it))
      .toReversed();
    const texts = choices.length > 0 ? offers.map(planMessages.choice) : [howToAccept];
    if (loss?.remedy && choices.length === 0)
      return { ...end('blocked', loss.remedy, howToAccept), confirm: id, next: { avoidsLoss: true } };
    return { ...end('blocked', ...texts), confirm: id, choices };
  }
  incident.update({ confirmed: [...incident.state.confirmed, choice?.id ?? id] });
  const summary = choice?.text ?? joinText(loss?.texts ?? [], ' ');
  incident.progress.update(
    {},
    (isAboutList ? membershipPlanMessages.confirmed : messages.lossAccepted)({ summary }),
  );
  return null;
}

export function wereRequested(requests: readonly DisplayText[], { incident }: RecoveryEnvironment): boolean {
  return requests.every((text) => incident.state.requested.includes(String(text)));
}

/** Requests all manual steps together. Returns null once the operator has confirmed that they are done. */
export async function requestManualSteps(
  edits: readonly DisplayText[],
  requests: readonly DisplayText[],
  environment: RecoveryEnvironment,
): Promise<RecoveryEnd | null> {
  const { incident, operator } = environment;
  const texts = [...edits, ...(wereRequested(requests, environment) ? [] : requests)];
  incident.update({ requested: requests.map(String) });
  return (await operator.request(texts)) ? null : end('waiting', ...texts, messages.repeatCommand);
}
