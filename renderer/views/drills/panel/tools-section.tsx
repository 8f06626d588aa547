/** Links to the sources of evidence. An unassisted drill has no findings that would link to them. */
import { useTranslate } from '../../../i18n/language-context.tsx';
import type { LabelKey } from '../../../i18n/translate.ts';
import { entryRoutes, type Route, routeHash } from '../../../store/route.ts';
import { useOperations } from '../../operations-context.tsx';
import { useOpenTerminal } from '../../terminal/use-open-terminal.ts';
import { Section } from './section.tsx';

const tools: readonly { readonly label: LabelKey; readonly route: Route }[] = [
  { label: 'nav.logs', route: entryRoutes.logs },
  { label: 'nav.metrics', route: entryRoutes.metrics },
  { label: 'drillPanel.words', route: { screen: 'connect', part: 'words' } },
  { label: 'nav.recovery', route: entryRoutes.recovery },
];

const linkStyle = 'rounded py-0.5 text-accent underline underline-offset-2';

export function ToolsSection() {
  const t = useTranslate();
  const openTerminal = useOpenTerminal();
  const { dispatch } = useOperations();
  return (
    <Section title={t('drillPanel.tools')}>
      <div className="flex flex-wrap gap-x-3">
        <button type="button" className={linkStyle} onClick={() => openTerminal(1)}>
          {t('terminal.title')}
        </button>
        {tools.map(({ label, route }) => (
          <a key={label} href={routeHash(route)} className={linkStyle}>
            {t(label)}
          </a>
        ))}
        <button
          type="button"
          className={linkStyle}
          onClick={() => dispatch({ kind: 'frame.changed', change: { runbook: 'index' } })}
        >
          {t('runbook.title')}
        </button>
      </div>
    </Section>
  );
}
