/** The Commands screen, with tabs for four-letter words, a shell and client examples. */
import { useTranslate } from '../../i18n/language-context.tsx';
import { selectRoute } from '../../store/selectors.ts';
import { useSelect } from '../../store/store-context.tsx';
import { Tabs } from '../../ui/tabs.tsx';
import { useOperations } from '../operations-context.tsx';
import { ClientsPanel } from './clients-panel.tsx';
import { FourLetterWordsPanel } from './four-letter-words-panel.tsx';
import { ShellPanel } from './shell/shell-panel.tsx';

export function ConnectScreen() {
  const t = useTranslate();
  const { replace } = useOperations();
  const route = useSelect(selectRoute);
  const part = route.screen === 'connect' ? route.part : 'clients';
  return (
    <div className="flex h-full min-h-0 flex-col bg-surface">
      <Tabs
        label={t('nav.connect')}
        value={part}
        tabs={[
          { value: 'words', label: t('connect.fourLetterWords'), content: <FourLetterWordsPanel /> },
          { value: 'shell', label: t('connect.shell'), content: <ShellPanel /> },
          { value: 'clients', label: t('connect.clients'), content: <ClientsPanel /> },
        ]}
        onChoose={(next) => replace({ screen: 'connect', part: next })}
      />
    </div>
  );
}
