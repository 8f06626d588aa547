/** Renders drill text and links each CLI command in it to the equivalent screen. */

import { Fragment } from 'react';
import type { LocalText } from '#api/drills/drills.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { LabelKey } from '#renderer/i18n/translate.ts';
import { entryRoutes, routeHash, type Screen } from '#renderer/store/route.ts';
import { AuthoredText } from '../shared/text/code-text.tsx';
import { useLocalText } from '../shared/text/use-local-text.ts';

/** The first match wins. */
const commandScreens: readonly {
  readonly command: RegExp;
  readonly screen: Screen;
  readonly label: LabelKey;
}[] = [
  {
    command: /^muster (doctor|recover|rebuild|wal|directory|fault repair)\b/,
    screen: 'recovery',
    label: 'nav.recovery',
  },
  { command: /^muster (backup|restore)\b/, screen: 'backups', label: 'nav.backups' },
  { command: /^muster logs\b/, screen: 'logs', label: 'nav.logs' },
  { command: /^muster log\b/, screen: 'log', label: 'nav.log' },
  { command: /^muster (get|ls|tree|history)\b/, screen: 'znodes', label: 'nav.znodes' },
  { command: /^muster (settings|autopilot)\b/, screen: 'settings', label: 'nav.settings' },
  { command: /^muster workload\b/, screen: 'overview', label: 'nav.overview' },
  { command: /^muster \w+/, screen: 'overview', label: 'nav.overview' },
];

export function DrillText({ text }: { readonly text: LocalText }) {
  const t = useTranslate();
  const localText = useLocalText();
  const commands = [...localText(text).matchAll(/`([^`]+)`/g)].map(([, command]) => command ?? '');
  const links = commands.flatMap(
    (command) => commandScreens.find((link) => link.command.test(command)) ?? [],
  );
  return (
    <>
      <AuthoredText text={localText(text)} />
      {links.length > 0 && (
        <span className="block text-xs text-ink-3">
          {t('drillPanel.inConsole')}{' '}
          {[...new Set(links.map(({ label }) => label))].map((label, index) => (
            <Fragment key={label}>
              {index > 0 && ', '}
              <a
                href={routeHash(
                  entryRoutes[links.find((link) => link.label === label)?.screen ?? 'overview'],
                )}
                className="text-accent underline"
              >
                {t(label)}
              </a>
            </Fragment>
          ))}
        </span>
      )}
    </>
  );
}
