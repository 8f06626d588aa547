/** Authentication section of the connection form. */

import { needsPassword } from '#api/remote/connection-rules.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Field, Select, TextInput } from '#renderer/ui/field.tsx';
import { PathField } from '../../shared/commands/path-field.tsx';
import type { ConnectionFieldProps } from './connection-fields.ts';
import { PasswordField, type PasswordState } from './password-field.tsx';

const schemeHelp = {
  digest: 'connections.digestHelp',
  sasl: 'connections.saslHelp',
  kerberos: 'connections.kerberosHelp',
} as const;

export function LoginFields(props: ConnectionFieldProps & { readonly password: PasswordState }) {
  const t = useTranslate();
  const { settings, onChange } = props;
  const { login } = settings;
  return (
    <div className="grid grid-cols-3 items-start gap-3">
      <Field
        label={t('connections.login')}
        help={login === null ? t('connections.noAuthHelp') : t(schemeHelp[login.scheme])}
        control={(ids) => (
          <Select
            {...ids}
            value={login?.scheme ?? ''}
            onChange={({ target: { value } }) =>
              onChange({
                login:
                  value === 'digest' || value === 'sasl' || value === 'kerberos'
                    ? { scheme: value, user: login?.user ?? '' }
                    : null,
              })
            }
          >
            <option value="">{t('connections.noAuth')}</option>
            <option value="digest">digest</option>
            <option value="sasl">SASL DIGEST-MD5</option>
            <option value="kerberos">Kerberos</option>
          </Select>
        )}
      />
      {login !== null && (
        <Field
          label={t(login.scheme === 'kerberos' ? 'connections.principal' : 'acl.user')}
          help={login.scheme === 'kerberos' ? t('connections.principalHelp') : ''}
          control={(ids) => (
            <TextInput
              {...ids}
              value={login.user}
              onChange={({ target }) => onChange({ login: { ...login, user: target.value } })}
              className="font-mono text-xs"
            />
          )}
        />
      )}
      {needsPassword(login) && <PasswordField label={t('acl.password')} password={props.password} />}
      {login?.scheme === 'kerberos' && (
        <>
          <Field
            label={t('connections.service')}
            help={t('connections.serviceHelp')}
            control={(ids) => (
              <TextInput
                {...ids}
                placeholder="zookeeper"
                value={login.service ?? ''}
                onChange={({ target }) => onChange({ login: { ...login, service: target.value.trim() } })}
                className="font-mono text-xs"
              />
            )}
          />
          <div className="col-span-2 col-start-2">
            <PathField
              kind="file"
              label={t('connections.keytab')}
              help={t('connections.keytabHelp')}
              value={login.keytab ?? ''}
              onChange={(keytab) => onChange({ login: { ...login, keytab } })}
            />
          </div>
        </>
      )}
    </div>
  );
}
