/** The buttons in the row of a saved connection: monitor or disconnect, edit and delete. */

import { Pencil, Trash2 } from 'lucide-react';
import { useState } from 'react';
import { needsPassword } from '#api/remote/connection-rules.ts';
import { desktopBridge } from '#renderer/bridge/desktop.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { entryRoutes } from '#renderer/store/route.ts';
import { Button, IconButton } from '#renderer/ui/button.tsx';
import { ConfirmDialog } from '#renderer/ui/confirmation.tsx';
import { useLocalInstances } from '../frame/use-local-instances.ts';
import { CommandError } from '../shared/commands/command-error.tsx';
import { useCommand } from '../shared/commands/use-command.ts';
import { useOperations } from '../shared/context/operations-context.tsx';
import type { SavedConnection } from './connections/use-connections.ts';
import { useConnections } from './connections/use-connections.ts';

export function ConnectionActions({ connection }: { readonly connection: SavedConnection }) {
  const t = useTranslate();
  const { dispatch, visitConsole, read } = useOperations();
  const { refresh, goTo } = useConnections();
  const local = useLocalInstances().others.find(({ drill }) => drill === null);
  const [open, close, deletion] = [
    useCommand('connection.open'),
    useCommand('connection.close'),
    useCommand('connection.forget'),
  ];
  const [isConfirming, setConfirming] = useState(false);
  const [problem, setProblem] = useState<string | null>(null);
  const { id, name, address, isAsked, login, tls } = connection;
  const isBusy = [open, close, deletion].some(({ state }) => state.kind === 'running');
  const finish = ({ ok }: { readonly ok: boolean }) => {
    // Closing the current connection also stops this console.
    if (ok && isAsked && local !== undefined) return visitConsole(local.address, entryRoutes.clusters);
    refresh();
    void read('connection.health', { scope: 'computer' });
  };
  const toggle = async () => {
    if (address !== null) finish(await close.send({ id }));
    else if (!needsPassword(login) && tls === null)
      finish(await open.send({ id, password: null, anew: false }));
    else goTo(connection);
  };
  const remove = async () => {
    setConfirming(false);
    const deleted = await desktopBridge()?.savePassword({ connection: id, password: null });
    if (deleted?.ok === false) setProblem(deleted.error);
    else finish(await deletion.send({ id }));
  };
  return (
    <>
      <div className="flex items-center justify-end gap-1 @max-4xl:flex-wrap">
        <Button disabled={isBusy} onClick={() => void toggle()}>
          {t(address === null ? 'clusters.monitor' : 'remote.disconnect')}
        </Button>
        <IconButton
          label={t('connections.edit', { name })}
          onClick={() => dispatch({ kind: 'frame.changed', change: { connections: { kind: 'edit', id } } })}
        >
          <Pencil size="0.875rem" aria-hidden />
        </IconButton>
        <IconButton label={t('connections.delete', { name })} onClick={() => setConfirming(true)}>
          <Trash2 size="0.875rem" aria-hidden />
        </IconButton>
        {isConfirming && (
          <ConfirmDialog
            title={t('connections.delete', { name })}
            action={t('connections.delete', { name })}
            changes={false}
            disabled={isBusy}
            onConfirm={() => void remove()}
            onCancel={() => setConfirming(false)}
          >
            {t('connections.deleteQuestion')}
          </ConfirmDialog>
        )}
      </div>
      {problem !== null && (
        <p role="alert" className="text-bad">
          {problem}
        </p>
      )}
      <CommandError state={open.state} />
      <CommandError state={close.state} />
      <CommandError state={deletion.state} />
    </>
  );
}
