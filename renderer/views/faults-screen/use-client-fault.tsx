/** The dialog that tests one client, or injects a fault into it and then shows the account on the Overview. */

import { lazy, useRef, useState } from 'react';
import { faultCatalogue } from '#api/faults/catalogue.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { entryRoutes } from '#renderer/store/route.ts';
import { selectIsPractice } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { Dialog, DialogBoundary } from '#renderer/ui/dialog.tsx';
import { useOperations } from '../shared/context/operations-context.tsx';

const ClientFaultForm = lazy(async () => ({
  default: (await import('./client-fault-form.tsx')).ClientFaultForm,
}));

interface Client {
  /** A session id or a path. */
  readonly target: string;
  readonly name?: string | undefined;
}

export function useClientFault() {
  const t = useTranslate();
  const localize = useLocalize();
  const { navigate } = useOperations();
  const isPractice = useSelect(selectIsPractice);
  const opener = useRef<HTMLElement | null>(null);
  const [client, setClient] = useState<Client | null>(null);
  const close = () => setClient(null);
  const open = (chosen: Client, button: HTMLElement) => {
    opener.current = button;
    setClient(chosen);
  };
  const dialog = client !== null && (
    <DialogBoundary onClose={close}>
      <Dialog
        title={localize(faultCatalogue.client.texts.title)}
        closeLabel={t('common.close')}
        open
        returnTo={opener}
        onClose={close}
      >
        {client.name !== undefined && <p className="mb-2 font-medium wrap-anywhere">{client.name}</p>}
        <ClientFaultForm
          target={client.target}
          onInjected={() => {
            close();
            navigate(entryRoutes.overview);
          }}
        />
      </Dialog>
    </DialogBoundary>
  );
  /** Only the local ensemble has this button. */
  const button = (target: string, label: string, name?: string) =>
    isPractice && (
      <Button changes onClick={({ currentTarget }) => open({ target, name }, currentTarget)}>
        {label}
      </Button>
    );
  return { button, dialog };
}
