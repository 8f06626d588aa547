/**
 * Adds and removes a few znodes to look at. It does not check whether they exist, because reading opens a session,
 * which is a write to the ensemble.
 */

import { ChevronDown, FolderTree, Plus, Trash2 } from 'lucide-react';
import { useState } from 'react';
import { encodeUtf8 } from '#base/utf8.ts';
import { encodeBytes } from '#renderer/format/bytes.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { ConfirmDialog } from '#renderer/ui/confirmation.tsx';
import { Menu, MenuItem } from '#renderer/ui/menu.tsx';
import { CommandError } from '../shared/commands/command-error.tsx';
import type { CommandState } from '../shared/commands/use-command.ts';
import { useOperations } from '../shared/context/operations-context.tsx';

const root = '/muster-sample';

/** Parents come before their children. */
const samples = Object.entries({
  '': '',
  '/config': '',
  '/config/database': '{"host":"db.example.com","port":5432,"poolSize":20}',
  '/config/timeouts': 'connect=2s\nread=10s\n',
  '/flags': '',
  '/flags/new-checkout': 'off',
  '/services': '',
  '/services/orders': '',
  '/services/orders/instance-1': '192.0.2.11:8080',
  '/services/orders/instance-2': '192.0.2.12:8080',
}).map(([path, text]) => ({ path: root + path, data: encodeBytes(encodeUtf8(text)) }));

export function SampleData() {
  const t = useTranslate();
  const { sendCommand, navigate } = useOperations();
  const [state, setState] = useState<CommandState<'sample.added' | 'sample.removed'>>({ kind: 'idle' });

  const [isRemoving, setRemoving] = useState(false);

  async function add(): Promise<void> {
    setState({ kind: 'running' });
    for (const sample of samples) {
      const created = await sendCommand('znode.create', { ...sample, mode: 'persistent' });
      if (!created.ok && created.error.code !== 'nodeExists')
        return setState({ kind: 'failed', failure: created.error });
    }
    setState({ kind: 'done', value: 'sample.added' });
  }

  /** Deletes only the samples. A znode that the user has added below them stops the removal. */
  async function remove(): Promise<void> {
    setRemoving(false);
    setState({ kind: 'running' });
    for (const { path } of samples.toReversed()) {
      const deleted = await sendCommand('znode.delete', { path, version: -1 });
      if (!deleted.ok && deleted.error.code !== 'noNode')
        return setState({ kind: 'failed', failure: deleted.error });
    }
    setState({ kind: 'done', value: 'sample.removed' });
  }

  const isRunning = state.kind === 'running';
  return (
    <>
      <CommandError state={state} className="line-clamp-2 text-xs leading-4" />
      <span role="status" className="truncate text-xs text-ink-2">
        {state.kind === 'done' && t(state.value, { path: root })}
      </span>
      <Menu
        trigger={
          <Button tone="quiet">
            {t('sample.title')}
            <ChevronDown size="0.875rem" aria-hidden />
          </Button>
        }
      >
        <MenuItem
          changes
          disabled={isRunning}
          icon={<Plus size="0.875rem" />}
          label={t('sample.add', { path: root })}
          onSelect={() => void add()}
        />
        <MenuItem
          icon={<FolderTree size="0.875rem" />}
          label={t('sample.show')}
          onSelect={() => navigate({ screen: 'znodes', path: root })}
        />
        <MenuItem
          changes
          disabled={isRunning}
          icon={<Trash2 size="0.875rem" />}
          label={t('sample.remove')}
          onSelect={() => setRemoving(true)}
        />
      </Menu>
      {isRemoving && (
        <ConfirmDialog
          title={t('sample.title')}
          action={t('sample.remove')}
          onConfirm={() => void remove()}
          onCancel={() => setRemoving(false)}
        >
          {t('sample.removeQuestion', { path: root })}
        </ConfirmDialog>
      )}
    </>
  );
}
