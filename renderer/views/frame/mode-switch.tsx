/** The switch between manual recovery and the autopilot. */
import { useGlossary, useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectIsAutopilotOn } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Segmented } from '#renderer/ui/segmented.tsx';
import type { CommandHandle } from '../shared/commands/use-command.ts';

/** The caller shows the error of `setting`. */
export function ModeSwitch({ setting }: { readonly setting: CommandHandle<'autopilot.set'> }) {
  const t = useTranslate();
  const { autopilot } = useGlossary();
  return (
    <Segmented
      label={t('mode.label')}
      value={useSelect(selectIsAutopilotOn) ? 'autopilot' : 'manual'}
      changes
      choices={[
        { value: 'manual', label: t('mode.manual') },
        { value: 'autopilot', label: t('mode.autopilot'), hint: autopilot.meaning },
      ]}
      onChoose={(chosen) => void setting.send({ policy: null, on: chosen === 'autopilot' })}
    />
  );
}
