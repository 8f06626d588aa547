/** Reports a dropped SSH tunnel. */
import type { RemoteEnsembleView } from '../../../cluster/api/connections.ts';
import { useTranslate } from '../../i18n/language-context.tsx';
import { Banner } from '../../ui/banner.tsx';
import { Button } from '../../ui/button.tsx';
import { useOperations } from '../operations-context.tsx';
import { ServerText } from '../server-text.tsx';

export function TunnelBanner({ remote: { tunnel, connection } }: { readonly remote: RemoteEnsembleView }) {
  const t = useTranslate();
  const { dispatch } = useOperations();
  if (tunnel === undefined || tunnel.kind === 'open') return null;
  const hasFailed = tunnel.kind === 'failed';
  const reopen = () =>
    dispatch({ kind: 'frame.changed', change: { connections: { kind: 'open', id: connection.id } } });
  return (
    <Banner tone="bad" action={hasFailed && <Button onClick={reopen}>{t('remote.reconnect')}</Button>}>
      {t(hasFailed ? 'connections.tunnelFailed' : 'connections.tunnelDown', {
        destination: connection.ssh ?? '',
      })}{' '}
      <ServerText text={tunnel.problem ?? ''} />
    </Banner>
  );
}
