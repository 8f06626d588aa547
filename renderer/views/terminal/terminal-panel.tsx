/** The terminal below the current screen, with tabs for the ZooKeeper client, the members' shells and the commands. */

import { X } from 'lucide-react';
import { lazy, useState } from 'react';
import { useTranslate } from '../../i18n/language-context.tsx';
import { type TerminalTab, toolTabs } from '../../store/frame.ts';
import { selectMembers } from '../../store/selectors.ts';
import { useSelect } from '../../store/store-context.tsx';
import { IconButton } from '../../ui/button.tsx';
import { ResizeHandle } from '../../ui/resize-handle.tsx';
import { Tabs } from '../../ui/tabs.tsx';
import { ClientsPanel } from '../connect/clients-panel.tsx';
import { FourLetterWordsPanel } from '../connect/four-letter-words-panel.tsx';
import { ShellPanel } from '../connect/shell/shell-panel.tsx';
import { MemberTabLabel } from '../member-tab-label.tsx';
import { useOpenTerminal } from './use-open-terminal.ts';

const MemberTerminal = lazy(async () => ({
  default: (await import('./member-terminal.tsx')).MemberTerminal,
}));

const heightPx = { initial: 320, forCommands: 480, min: 140, leftForScreen: 140 };

export function TerminalPanel({ tab }: { readonly tab: TerminalTab }) {
  const t = useTranslate();
  const open = useOpenTerminal();
  const members = useSelect(selectMembers);
  const [chosenHeight, setHeight] = useState<number | null>(null);
  const height =
    chosenHeight ?? (tab === 'words' || tab === 'examples' ? heightPx.forCommands : heightPx.initial);
  const selected =
    typeof tab === 'string' ? tab : ((members.find(({ id }) => id === tab) ?? members[0])?.id ?? 'client');
  return (
    <section
      aria-label={t('terminal.title')}
      style={{ height }}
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
