/** Marks the ensemble as local, drill or remote, so that operators do not act on the wrong one. */
import { Flag, House } from 'lucide-react';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { useSelect } from '#renderer/store/store-context.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { Hint } from '#renderer/ui/hint.tsx';
import { EnvironmentTag } from '../clusters-screen/connections/environment-tag.tsx';

export function EnsembleBadge() {
  const t = useTranslate();
  const facts = useSelect((state) => state.run.facts);
  const remote = useSelect((state) => state.remote);
  if (facts === null || facts.purpose === 'copies') return null;
  if (facts.purpose === 'foreign')
    return remote === null ? null : <EnvironmentTag environment={remote.connection.environment} />;
  const isDrill = facts.purpose === 'drill';
  const Icon = isDrill ? Flag : House;
  return (
    <Hint
      text={
        isDrill
          ? t('purpose.drillHelp')
          : `${t('connection.dataFolder')}${t('common.colon')}${facts.dataFolder}`
      }
      className={classNames(
        'flex h-5 shrink-0 items-center gap-1 rounded px-1.5 text-xs font-semibold whitespace-nowrap',
        isDrill ? 'bg-accent text-on-accent' : 'bg-sunken text-ink-2',
      )}
    >
      <Icon size="0.75rem" aria-hidden />
      <span className={isDrill ? '' : '@max-5xl:sr-only'}>
        {isDrill ? t('purpose.drill') : t('purpose.ensemble')}
      </span>
    </Hint>
  );
}

/** Decorative stripe across the window for production, drill and read-only consoles. */
export function EnsembleStripe() {
  const isDrill = useSelect((state) => state.run.facts?.purpose === 'drill');
  const readOnly = useSelect((state) => state.preferences.chosen.readOnly);
  const isProduction = useSelect((state) => state.remote?.connection.environment === 'production');
  if (!isDrill && !readOnly && !isProduction) return null;
  const color = isProduction ? 'bg-bad' : isDrill ? 'bg-accent' : 'bg-ink';
  return <div className={classNames('h-1 shrink-0', color, readOnly && 'bg-hatched')} aria-hidden />;
}
