/** Passphrase inputs for a connection's encrypted TLS files. Passphrases are never saved. */
import type { ConnectionTls, Passphrases } from '#api/remote/connections.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Field, TextInput } from '#renderer/ui/field.tsx';
import { useQuery } from '../../shared/commands/use-query.ts';

export interface PassphraseProps {
  readonly passphrases: Passphrases;
  readonly onPassphrases: (passphrases: Passphrases) => void;
}

const labels = { key: 'connections.keyPassphrase', trustStore: 'connections.trustStorePassphrase' } as const;

/** Shows a field for each file that turns out to be encrypted. */
export function PassphraseFields(
  props: PassphraseProps & { readonly tls: ConnectionTls; readonly autoFocus?: boolean },
) {
  const t = useTranslate();
  const { tls, passphrases, onPassphrases, autoFocus = false } = props;
  const required = useQuery('connection.passphrases', { tls }).query.last?.value ?? [];
  return required.map((kind, index) => (
    <Field
      key={kind}
      label={t(labels[kind])}
      help={t('connections.passwordHelp')}
      control={(ids) => (
        <TextInput
          {...ids}
          autoFocus={autoFocus && index === 0}
          type="password"
          autoComplete="off"
          className="max-w-72"
          value={passphrases[kind] ?? ''}
          onChange={({ target }) => onPassphrases({ ...passphrases, [kind]: target.value })}
        />
      )}
    />
  ));
}
