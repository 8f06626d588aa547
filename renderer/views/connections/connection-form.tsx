/** Form for a saved connection: servers, environment, write protection, authentication and TLS. */
import { useState } from 'react';
import {
  type ConnectionSettings,
  environment as environments,
  protection as protections,
} from '../../../cluster/api/connections.ts';
import { useTranslate } from '../../i18n/language-context.tsx';
import { Button } from '../../ui/button.tsx';
import { DialogButtons } from '../../ui/dialog.tsx';
import { Field, Select, TextInput } from '../../ui/field.tsx';
import { Segmented } from '../../ui/segmented.tsx';
import { FailureText } from '../failure-text.tsx';
import { useCommand } from '../use-command.ts';
import { AttemptResult } from './attempt-result.tsx';
import type { ConnectionFieldProps } from './connection-fields.ts';
import { environmentLooks, protectionLevels } from './connection-words.ts';
import { LoginFields } from './login-fields.tsx';
import { usePassword } from './password-field.tsx';
import { TlsFields } from './tls-fields.tsx';
import { type SavedConnection, useConnections } from './use-connections.ts';

/** Defaults to read-only production, so that accepting the defaults cannot damage a real ensemble. */
const blank: ConnectionSettings = {
  ...{ name: '', servers: '', environment: 'production', protection: 'readOnly', tls: null, login: null },
};
const usualProtection = { development: 'off', staging: 'confirm', production: 'readOnly' } as const;

export function ConnectionForm(props: {
  /** Null when creating a connection. */
  readonly known: SavedConnection | null;
  readonly onClose: () => void;
}) {
  const t = useTranslate();
  const { again, enter } = useConnections();
  const { known } = props;
  const [wish, setWish] = useState<ConnectionSettings>(known === null ? blank : wishOf(known));
  const [id, setId] = useState(known?.id ?? null);
  const password = usePassword(known?.id ?? null);
  const attempt = useCommand('connection.try');
  const save = useCommand('connection.save');
  const open = useCommand('connection.open');
  const isReady = wish.name.trim() !== '' && wish.servers.trim() !== '' && wish.login?.user !== '';
  const isBusy = [attempt, save, open].some(({ state }) => state.kind === 'running');
  const typed = wish.login === null ? null : password.value;
  const change = (changed: Partial<ConnectionSettings>): void => {
    setWish({ ...wish, ...changed });
    attempt.clear();
  };
  const keep = async (next: 'open' | 'close'): Promise<void> => {
    const saved = await save.give({ id, connection: wish });
    if (!saved.ok) return;
    setId(saved.value.id);
    again();
    if (!(await password.commit(saved.value))) return;
    if (next === 'close') return props.onClose();
    const opened = await open.give({ id: saved.value.id, password: typed, anew: true });
    if (opened.ok) enter(opened.value.address);
  };
  return (
    <form
      className="flex flex-col gap-4"
      onSubmit={(event) => {
        event.preventDefault();
        if (isReady && !isBusy) void keep('open');
      }}
    >
      <Place wish={wish} onChange={change} />
      <Safety wish={wish} onChange={change} />
      <LoginFields wish={wish} onChange={change} password={password} />
      <TlsFields wish={wish} onChange={change} />
      {known !== null && known.address !== null && (
        <p className="text-xs text-ink-3">{t('connections.isOpen')}</p>
      )}
      <AttemptResult attempt={attempt.state} />
      {[save.state, open.state].map((state, at) =>
        state.kind === 'failed' ? (
          <div key={at === 0 ? 'save' : 'open'} role="alert" className="text-bad">
            <FailureText failure={state.failure} />
          </div>
        ) : null,
      )}
      <DialogButtons>
        <Button
          className="mr-auto"
          disabled={!isReady || isBusy}
          onClick={() => void attempt.give({ connection: wish, password: typed })}
        >
          {attempt.state.kind === 'running' ? t('connections.testing') : t('connections.test')}
        </Button>
        <Button disabled={!isReady || isBusy} onClick={() => void keep('close')}>
          {t('connections.save')}
        </Button>
        <Button type="submit" tone="primary" disabled={!isReady || isBusy}>
          {t('connections.saveAndOpen')}
        </Button>
      </DialogButtons>
    </form>
  );
}

function Place({ wish, onChange }: ConnectionFieldProps) {
  const t = useTranslate();
  return (
    <div className="grid grid-cols-[minmax(10rem,1fr)_minmax(0,2.5fr)] gap-3">
      <Field
        label={t('connections.name')}
        control={(ids) => (
          <TextInput
            {...ids}
            autoFocus
            maxLength={40}
            value={wish.name}
            onChange={({ target }) => onChange({ name: target.value })}
          />
        )}
      />
      <Field
        label={t('connect.string')}
        help={t('connections.serversHelp')}
        control={(ids) => (
          <TextInput
            {...ids}
            placeholder="zk1:2181,zk2:2181,zk3:2181/kafka"
            value={wish.servers}
            onChange={({ target }) => onChange({ servers: target.value })}
            className="font-mono text-xs"
          />
        )}
      />
    </div>
  );
}

function Safety({ wish, onChange }: ConnectionFieldProps) {
  const t = useTranslate();
  const { environment, protection } = wish;
  const isProduction = environment === 'production';
  return (
    <div className="flex flex-wrap items-start gap-x-6 gap-y-3">
      <div className="flex flex-col gap-1">
        <span className="text-xs font-medium text-ink-2">{t('connections.environment')}</span>
        <Segmented
          label={t('connections.environment')}
          value={environment}
          choices={environments.options.map((value) => ({ value, label: t(environmentLooks[value].label) }))}
          onChoose={(chosen) => onChange({ environment: chosen, protection: usualProtection[chosen] })}
        />
      </div>
      <div className="min-w-0 grow basis-64">
        <Field
          label={t('connections.protection')}
          help={t(isProduction ? 'connections.productionHelp' : protectionLevels[protection].help)}
          control={(ids) => (
            <Select
              {...ids}
              disabled={isProduction}
              value={isProduction ? 'readOnly' : protection}
              onChange={({ target }) => {
                const chosen = protections.safeParse(target.value).data;
                if (chosen !== undefined) onChange({ protection: chosen });
              }}
            >
              {protections.options.map((value) => (
                <option key={value} value={value}>
                  {t(protectionLevels[value].label)}
                </option>
              ))}
            </Select>
          )}
        />
      </div>
    </div>
  );
}

function wishOf({ name, servers, environment, protection, tls, login }: SavedConnection): ConnectionSettings {
  return { name, servers, environment, protection, tls, login };
}
