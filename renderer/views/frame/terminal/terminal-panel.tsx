/** The terminal below the current screen, with tabs for the ZooKeeper client, the members' shells and the commands. */

import { X } from 'lucide-react';
import { lazy, type PointerEvent, useState } from 'react';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { type TerminalTab, toolTabs } from '#renderer/store/frame.ts';
import { selectEngine, selectMembers } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { IconButton } from '#renderer/ui/button.tsx';
import { ResizeHandle } from '#renderer/ui/resize-handle.tsx';
import { Tabs } from '#renderer/ui/tabs.tsx';
import { MemberTabLabel } from '../../shared/member-display/member-tab-label.tsx';
import { ClientsPanel } from './client-tools/clients-panel.tsx';
import { FourLetterWordsPanel } from './client-tools/four-letter-words-panel.tsx';
import { useOpenTerminal } from './use-open-terminal.ts';
import { ShellPanel } from './zkcli/shell-panel.tsx';

const MemberTerminal = lazy(async () => ({
  default: (await import('./member-terminal.tsx')).MemberTerminal,
}));

const heightPx = { initial: 320, forCommands: 480, min: 140, leftForScreen: 140 };
/** A drill on Apache ZooKeeper is repaired in the terminal. */
const drillShareOfWindow = 0.46;

export function TerminalPanel({ tab }: { readonly tab: TerminalTab }) {
  const t = useTranslate();
  const open = useOpenTerminal();
  const members = useSelect(selectMembers);
  const [chosenHeight, setHeight] = useState<number | null>(null);
  const isServerDrill = useSelect(
    (state) => state.run.facts?.purpose === 'drill' && selectEngine(state) === 'zookeeper',
  );
  const initialHeight = isServerDrill ? Math.round(innerHeight * drillShareOfWindow) : heightPx.initial;
  const height =
    chosenHeight ?? (tab === 'words' || tab === 'examples' ? heightPx.forCommands : initialHeight);
  // The shell of another member must never take the place of one that is gone.
  const selected = typeof tab === 'string' || members.some(({ id }) => id === tab) ? tab : 'client';
  return (
    <section
      aria-label={t('terminal.title')}
      style={{ height }}
      onPointerUp={focusShell}
      className="flex max-h-[85%] shrink-0 flex-col bg-surface"
    >
      <ResizeHandle
        label={t('terminal.resize')}
        orientation="horizontal"
        direction={-1}
        value={height}
        min={heightPx.min}
        max={innerHeight - heightPx.leftForScreen}
        onChange={setHeight}
      />
      <Tabs
        label={t('terminal.title')}
        value={String(selected)}
        tabs={[
          { value: 'client', label: 'zkCli', content: <ShellPanel /> },
          ...members.map((view) => ({
            value: String(view.id),
            label: <MemberTabLabel member={view} />,
            content: <MemberTerminal member={view.id} />,
          })),
          { value: 'words', label: t('connect.fourLetterWords'), content: <FourLetterWordsPanel /> },
          { value: 'examples', label: t('connect.clients'), content: <ClientsPanel /> },
        ]}
        onChoose={(id) => open(toolTabs.find((name) => name === id) ?? Number(id))}
        aside={
          <IconButton label={t('terminal.hide')} onClick={() => open(null)}>
            <X size="1rem" aria-hidden />
          </IconButton>
        }
      />
    </section>
  );
}

/** A click on a member's tab would leave the focus on the tab, where typing triggers the console's shortcuts. */
function focusShell({ target, currentTarget }: PointerEvent): void {
  const isOnTab = target instanceof Element && target.closest('[role=tab]') !== null;
  if (isOnTab) currentTarget.querySelector<HTMLElement>('.xterm textarea')?.focus();
}
