/** Coloured badge for a connection's environment. */
import type { Environment } from '#api/remote/connections.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { environmentStyles } from './connection-labels.ts';

export function EnvironmentTag({ environment }: { readonly environment: Environment }) {
  const t = useTranslate();
  const { label, colors } = environmentStyles[environment];
  return (
    <span
      className={classNames(
        'inline-flex h-5 shrink-0 items-center rounded px-1.5 text-xs font-semibold whitespace-nowrap',
        colors,
      )}
    >
      {t(label)}
    </span>
  );
}
