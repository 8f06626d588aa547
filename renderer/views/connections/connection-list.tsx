/** List of saved connections with open, edit and delete actions. */
import { Pencil, Plus, Trash2 } from 'lucide-react';
import { useState } from 'react';
import { desktopBridge } from '../../bridge/desktop.ts';
import { useTranslate } from '../../i18n/language-context.tsx';
import type { ConnectionsDialog } from '../../store/frame.ts';
import { Button, IconButton } from '../../ui/button.tsx';
import { DialogButtons } from '../../ui/dialog.tsx';
import { Message } from '../../ui/message.tsx';
import { CommandError } from '../command-error.tsx';
import { FailureText } from '../failure-text.tsx';
import { useCommand } from '../use-command.ts';
import { EnvironmentTag } from './environment-tag.tsx';
import { type SavedConnection, useConnections } from './use-connections.ts';

export function ConnectionList({ onShow }: { readonly onShow: (dialog: ConnectionsDialog | null) => void }) {
  const t = useTranslate();
  const { saved, query } = useConnections();
  return (
    <>
      {query.kind === 'failed' ? (
        <div role="alert" className="text-bad">
          <FailureText failure={query.failure} />
        </div>
      ) : (
        query.last?.value.length === 0 && <Message kind="empty" title={t('connections.none')} />
      )}
      <ul className="flex flex-col">
        {saved.map((connection) => (
          <Row key={connection.id} connection={connection} onShow={onShow} />
        ))}
      </ul>
      <DialogButtons>
        <Button
          tone="primary"
          icon={<Plus size="0.875rem" aria-hidden />}
          onClick={() => onShow({ kind: 'edit', id: null })}
        >
          {t('connections.new')}
        </Button>
      </DialogButtons>
    </>
  );
}

function Row(props: {
  readonly connection: SavedConnection;
  readonly onShow: (dialog: ConnectionsDialog | null) => void;
}) {
  const t = useTranslate();
  const { refresh: again, goTo } = useConnections();
  const deletion = useCommand('connection.forget');
  const [isConfirming, setConfirming] = useState(false);
  const { id, name, servers, environment, isAsked: isCurrent } = props.connection;
  const [problem, setProblem] = useState<string | null>(null);
  async function remove(): Promise<void> {
    const deleted = await desktopBridge()?.savePassword({ connection: id, password: null });
    if (deleted?.ok === false) return setProblem(deleted.error);
    await deletion.send({ id });
    again();
  }
  return (
    <li className="flex flex-wrap items-center gap-2 border-t border-line py-1.5 first:border-t-0">
      <span className="w-24 shrink-0">
        <EnvironmentTag environment={environment} />
      </span>
      <span className="min-w-0 grow basis-40">
        <span className="font-medium">{name}</span>
        <span className="block truncate font-mono text-xs text-ink-3" title={servers}>
          {servers}
        </span>
      </span>
      {isConfirming ? (
        <>
          <Button onClick={() => setConfirming(false)}>{t('common.cancel')}</Button>
          <Button
            autoFocus
            tone="danger"
            disabled={deletion.state.kind === 'running'}
            onClick={() => void remove()}
          >
            {t('connections.delete', { name })}
          </Button>
        </>
      ) : (
        <>
          <Button disabled={isCurrent} onClick={() => goTo(props.connection)}>
            {isCurrent ? t('ensembles.shown') : t('connections.goTo')}
          </Button>
          <IconButton
            label={t('connections.edit', { name })}
            onClick={() => props.onShow({ kind: 'edit', id })}
          >
            <Pencil size="0.875rem" aria-hidden />
          </IconButton>
          <IconButton label={t('connections.delete', { name })} onClick={() => setConfirming(true)}>
            <Trash2 size="0.875rem" aria-hidden />
          </IconButton>
        </>
      )}
      {problem !== null && (
        <p role="alert" className="w-full text-bad">
          {problem}
        </p>
      )}
      <CommandError state={deletion.state} className="w-full" />
    </li>
  );
}
