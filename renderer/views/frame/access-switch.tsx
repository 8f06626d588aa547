/** Top-bar toggle for read-only mode, which the server enforces. */
import { Lock, LockOpen } from 'lucide-react';
import { useTranslate } from '../../i18n/language-context.tsx';
import { selectPreferences } from '../../store/selectors.ts';
import { useSelect } from '../../store/store-context.tsx';
import { classNames } from '../../ui/class-names.ts';
import { Tooltip } from '../../ui/tooltip.tsx';
import { useOperations } from '../operations-context.tsx';
import { useShortcut } from '../use-shortcut.ts';

export function AccessSwitch() {
  const t = useTranslate();
  const { setPreferences } = useOperations();
  const { readOnly } = useSelect(selectPreferences);
  const toggle = () => setPreferences({ readOnly: !readOnly });
  useShortcut('everywhere.readOnly', toggle);
  const Icon = readOnly ? Lock : LockOpen;
  return (
    <Tooltip text={readOnly ? t('access.readOnlyHelp') : t('access.fullHelp')}>
      <button
        type="button"
        role="switch"
        aria-checked={readOnly}
        aria-label={t('access.readOnly')}
        onClick={toggle}
        className={classNames(
          'flex h-7 shrink-0 items-center gap-1.5 rounded-md px-1.5 text-xs font-semibold whitespace-nowrap',
          readOnly
            ? 'bg-ink px-2 text-canvas hover:brightness-125'
            : 'text-ink-2 hover:bg-hover hover:text-ink',
        )}
      >
        <Icon size="1rem" aria-hidden />
        {readOnly && <span>{t('access.readOnly')}</span>}
      </button>
    </Tooltip>
  );
}
