/** TLS section of the connection form. */
import type { ConnectionTls } from '#api/remote/connections.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { LabelKey } from '#renderer/i18n/translate.ts';
import { Checkbox } from '#renderer/ui/checkbox.tsx';
import { PathField } from '../../shared/commands/path-field.tsx';
import type { ConnectionFieldProps } from './connection-fields.ts';
import { PassphraseFields, type PassphraseProps } from './passphrase-fields.tsx';

const defaultTls: ConnectionTls = { caFile: null, certificateFile: null, keyFile: null, verifiesHost: true };

const files: readonly (readonly [keyof Omit<ConnectionTls, 'verifiesHost'>, LabelKey, LabelKey])[] = [
  ['caFile', 'connections.caFile', 'connections.caHelp'],
  ['certificateFile', 'connections.certificateFile', 'connections.certificateHelp'],
  ['keyFile', 'connections.keyFile', 'connections.keyHelp'],
];

export function TlsFields({ settings, onChange, ...passphrases }: ConnectionFieldProps & PassphraseProps) {
  const t = useTranslate();
  const { tls } = settings;
  return (
    <div className="flex flex-col gap-2">
      <Checkbox
        label={t('connections.tls')}
        checked={tls !== null}
        onChange={(checked) => onChange({ tls: checked ? defaultTls : null })}
      />
      {tls !== null && (
        <>
          <div className="grid grid-cols-3 items-start gap-3">
            {files.map(([name, label, help]) => (
              <PathField
                key={name}
                kind="file"
                label={t(label)}
                help={t(help)}
                placeholder="~/certificates/…"
                value={tls[name] ?? ''}
                onChange={(path) => onChange({ tls: { ...tls, [name]: path || null } })}
              />
            ))}
            <PassphraseFields tls={tls} {...passphrases} />
          </div>
          <Checkbox
            label={t('connections.verifiesHost')}
            checked={tls.verifiesHost}
            onChange={(verifiesHost) => onChange({ tls: { ...tls, verifiesHost } })}
          />
        </>
      )}
    </div>
  );
}
