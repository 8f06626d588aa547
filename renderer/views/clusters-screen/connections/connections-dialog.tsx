/** Dialog for editing and opening connections to remote ensembles. */
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { ConnectionsDialog as Shown } from '#renderer/store/frame.ts';
import { BlockedProvider } from '#renderer/ui/blocked.tsx';
import { Dialog } from '#renderer/ui/dialog.tsx';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { ConnectionForm } from './connection-form.tsx';
import { OpenConnection } from './open-connection.tsx';
import { useConnections } from './use-connections.ts';

export function ConnectionsDialog({ shown }: { readonly shown: Shown }) {
  const t = useTranslate();
  const { dispatch } = useOperations();
  const { saved } = useConnections();
  const show = (connections: Shown | null) => dispatch({ kind: 'frame.changed', change: { connections } });
  const connection = saved.find(({ id }) => id === shown.id);
  const titles = {
    edit: connection === undefined ? t('connections.new') : t('connections.edit', { name: connection.name }),
    open: t('connections.open', { name: connection?.name ?? '' }),
  };
  return (
    <Dialog
      title={titles[shown.kind]}
      size="wide"
      closeLabel={t('common.close')}
      open
      onClose={() => show(null)}
    >
      {/* Editing a connection changes no ensemble, so it is never blocked. */}
      <BlockedProvider reason={null}>
        {shown.kind === 'edit' && (
          <ConnectionForm
            key={connection?.id ?? 'new'}
            existing={connection ?? null}
            onClose={() => show(null)}
          />
        )}
        {shown.kind === 'open' && connection !== undefined && (
          <OpenConnection
            connection={connection}
            onEdit={() => show({ kind: 'edit', id: connection.id })}
            onClose={() => show(null)}
          />
        )}
      </BlockedProvider>
    </Dialog>
  );
}
