/** The sidebar: the screens of the open ensemble, the destinations that every console has, the terminal and the help. */

import { ChevronDown, ChevronUp, CircleHelp, type LucideIcon, SquareTerminal } from 'lucide-react';
import type { ComponentProps } from 'react';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { routeHash } from '#renderer/store/route.ts';
import { parentOf, type SidebarGroup } from '#renderer/store/screens.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { Tooltip } from '#renderer/ui/tooltip.tsx';
import { useCan } from '../shared/capabilities/use-can.ts';
import { useOperations } from '../shared/context/operations-context.tsx';
import { TermsTooltip } from '../shared/text/term.tsx';
import { screenViews } from './screen-views.ts';
import { useLastTerminalTab, useOpenTerminal } from './terminal/use-open-terminal.ts';
import { type SidebarEntry, useSidebarEntries } from './use-navigation.ts';

/** The label is below the icon in a narrow sidebar, and beside it in a wide one. */
const itemClass = classNames(
  'flex w-full flex-col items-center rounded-md py-1.5 text-center text-2xs leading-3.5 font-medium',
  'hover:bg-hover hover:text-ink',
  '@min-[6rem]:flex-row @min-[6rem]:gap-2 @min-[6rem]:px-2 @min-[6rem]:py-2 @min-[6rem]:text-left @min-[6rem]:text-xs',
);

export function Rail() {
  const t = useTranslate();
  const { dispatch } = useOperations();
  const entries = useSidebarEntries();
  const purpose = useSelect((state) => state.run.facts?.purpose);
  // The panel needs the width.
  const hasPanel = purpose === 'drill' || purpose === 'rehearsal';
  const itemsOf = (wanted: SidebarGroup) =>
    entries
      .filter(({ group }) => group === wanted)
      .map((entry) => (
        <li key={entry.parent}>
          <Entry entry={entry} />
        </li>
      ));
  return (
    <nav
      aria-label={t('nav.label')}
      data-tour="rail"
      className={classNames(
        '@container flex w-[4.5rem] shrink-0 flex-col overflow-y-auto border-r border-line bg-surface p-1',
        !hasPanel && 'min-[80rem]:w-[8.75rem]',
      )}
    >
      <ul aria-label={t('overview.diagram')} className="border-b border-line pb-1">
        {itemsOf('ensemble')}
      </ul>
      <ul aria-label={t('app.name')} className="py-1">
        {itemsOf('shared')}
      </ul>
      <div className="mt-auto border-t border-line pt-1">
        <TerminalButton />
        <RailButton
          icon={CircleHelp}
          onClick={() => dispatch({ kind: 'frame.changed', change: { help: '' } })}
        >
          {t('palette.group.help')}
        </RailButton>
        <ul>{itemsOf('bottom')}</ul>
      </div>
    </nav>
  );
}

function Entry({ entry: { parent, label, route, isHere, open } }: { readonly entry: SidebarEntry }) {
  const t = useTranslate();
  const isCurrent = useSelect((state) => parentOf(state.route.screen) === parent);
  const { icon: Icon } = screenViews[parent];
  if (!isHere)
    return (
      <Tooltip text={open === null ? t('nav.noLocalEnsemble') : null}>
        <RailButton icon={Icon} aria-disabled={open === null} onClick={() => open?.()}>
          {t(label)}
        </RailButton>
      </Tooltip>
    );
  return (
    <TermsTooltip label={t(label)}>
      <a
        href={routeHash(route)}
        aria-current={isCurrent ? 'page' : undefined}
        className={classNames(itemClass, isCurrent ? 'bg-accent-soft text-accent' : 'text-ink-2')}
      >
        <Icon size="1rem" className="shrink-0" aria-hidden />
        {t(label)}
      </a>
    </TermsTooltip>
  );
}

function TerminalButton() {
  const t = useTranslate();
  const open = useOpenTerminal();
  const tab = useLastTerminalTab();
  const isOpen = useSelect(({ frame }) => frame.terminal !== null);
  if (!useCan('client')) return null;
  const Chevron = isOpen ? ChevronDown : ChevronUp;
  return (
    <RailButton icon={SquareTerminal} aria-pressed={isOpen} onClick={() => open(isOpen ? null : tab)}>
      {t('terminal.title')}
      {/* It opens a drawer, and is no screen. */}
      <Chevron size="0.75rem" className="ml-auto hidden @min-[6rem]:block" aria-hidden />
    </RailButton>
  );
}

function RailButton({
  icon: Icon,
  children,
  ...rest
}: ComponentProps<'button'> & { readonly icon: LucideIcon }) {
  return (
    <button type="button" {...rest} className={classNames(itemClass, 'text-ink-2 aria-disabled:opacity-45')}>
      <Icon size="1rem" className="shrink-0" aria-hidden />
      {children}
    </button>
  );
}
