/** Leads from a running drill's Overview to the other sources of evidence. */
import { BookOpen, ChevronDown, FolderOpen, ScrollText, SquareTerminal } from 'lucide-react';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { entryRoutes } from '#renderer/store/route.ts';
import { Button } from '#renderer/ui/button.tsx';
import { Menu, MenuItem } from '#renderer/ui/menu.tsx';
import { useOpenTerminal } from '../frame/terminal/use-open-terminal.ts';
import { useUnavailableReason } from '../shared/capabilities/use-capability.ts';
import { useOperations } from '../shared/context/operations-context.tsx';

export function EvidenceMenu() {
  const t = useTranslate();
  const { dispatch, navigate } = useOperations();
  const openTerminal = useOpenTerminal();
  const hasServerFiles = useUnavailableReason('serverFiles') === null;
  const size = '0.875rem';
  return (
    <Menu
      trigger={
        <Button>
          {t('evidence.title')}
          <ChevronDown size={size} aria-hidden />
        </Button>
      }
    >
      <MenuItem
        icon={<ScrollText size={size} aria-hidden />}
        label={t('nav.logs')}
        onSelect={() => navigate(entryRoutes.logs)}
      />
      {hasServerFiles && (
        <MenuItem
          icon={<FolderOpen size={size} aria-hidden />}
          label={t('evidence.files')}
          onSelect={() => navigate(entryRoutes.recovery)}
        />
      )}
      <MenuItem
        icon={<SquareTerminal size={size} aria-hidden />}
        label={t('drillPanel.words')}
        onSelect={() => openTerminal('words')}
      />
      <MenuItem
        icon={<BookOpen size={size} aria-hidden />}
        label={t('runbook.title')}
        onSelect={() => dispatch({ kind: 'frame.changed', change: { runbook: 'index' } })}
      />
    </Menu>
  );
}
