/** Why the ensemble's engine lacks a feature. Pass the result to a control's `unavailable` property. */
import type { CommandName } from '#api/commands.ts';
import {
  type Capability,
  commandUnavailableReason,
  unavailableReason,
} from '#api/engine/engine-capabilities.ts';
import type { DisplayText } from '#i18n/message.ts';
import { useLocalize } from '#renderer/i18n/language-context.tsx';
import { selectEngine } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';

/** Null if the engine has the capability. */
export function useUnavailableReason(capability: Capability): string | null {
  const engine = useSelect(selectEngine);
  return usePlainReason(unavailableReason(engine, capability));
}

/** Null if the engine supports the command. */
export function useCommandUnavailableReason(command: CommandName): string | null {
  return usePlainReason(commandUnavailableReason(useSelect(selectEngine), command));
}

/** Translates a reason and removes its code markup, which tooltips cannot show. */
export function usePlainReason(reason: DisplayText | null): string | null {
  const localize = useLocalize();
  return reason === null ? null : localize(reason).replaceAll('`', '');
}
