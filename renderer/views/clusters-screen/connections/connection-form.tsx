/** Form for a saved connection: servers, environment, write protection, authentication, TLS, SSH and hosts. */

import { CircleAlert, CircleCheck } from 'lucide-react';
import { useState } from 'react';
import { needsPassword } from '#api/remote/connection-rules.ts';
import type { RemoteEnsembleView } from '#api/remote/connections.ts';
import {
  type ConnectionSettings,
  environment as environments,
  type Passphrases,
  protection as protections,
} from '#api/remote/connections.ts';
import { chrootOf } from '#base/connect-string.ts';
import { readTerminalKey } from '#renderer/bridge/console-navigation.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { Checkbox } from '#renderer/ui/checkbox.tsx';
import { DialogButtons } from '#renderer/ui/dialog.tsx';
import { Field, Select, TextInput } from '#renderer/ui/field.tsx';
import { Segmented } from '#renderer/ui/segmented.tsx';
import { HostFields, reveal, useHostFields } from '../../incidents-screen/host-fields.tsx';
import { useMayReachHosts } from '../../incidents-screen/use-incident.ts';
import { useFormatServerState } from '../../overview-screen/remote/server-state.tsx';
import { CommandError } from '../../shared/commands/command-error.tsx';
import type { CommandState } from '../../shared/commands/use-command.ts';
import { useCommand } from '../../shared/commands/use-command.ts';
import { ServerText } from '../../shared/text/server-text.tsx';
import type { ConnectionFieldProps } from './connection-fields.ts';
import { environmentStyles, protectionLevels } from './connection-labels.ts';
import { LoginFields } from './login-fields.tsx';
import { usePassword } from './password-field.tsx';
import { TlsFields } from './tls-fields.tsx';
import { type SavedConnection, useConnections } from './use-connections.ts';

/** Defaults to read-only production, so that accepting the defaults cannot damage a real ensemble. */
const defaultSettings: ConnectionSettings = {
  name: '',
  servers: '',
  environment: 'production',
  protection: 'readOnly',
  tls: null,
  login: null,
};
const defaultProtection = { development: 'off', staging: 'confirm', production: 'readOnly' } as const;

interface FormProps {
  /** Null when creating a connection. */
  readonly existing: SavedConnection | null;
  readonly onClose: () => void;
}

function useConnectionForm(props: FormProps) {
  const { refresh: again, enter } = useConnections();
  const { existing } = props;
  const [settings, setSettings] = useState<ConnectionSettings>(
    existing === null ? defaultSettings : toSettings(existing),
  );
  const [id, setId] = useState(existing?.id ?? null);
  const password = usePassword(existing?.id ?? null);
  const [passphrases, setPassphrases] = useState<Passphrases>({});
  const hostFields = useHostFields({ sources: existing?.hosts ?? [], sudo: existing?.sudo ?? false });
  const mayReachHosts = useMayReachHosts() === true;
  const attempt = useCommand('connection.try');
  const save = useCommand('connection.save');
  const open = useCommand('connection.open');
  const isReady =
    settings.name.trim() !== '' &&
    settings.servers.trim() !== '' &&
    !(needsPassword(settings.login) && settings.login?.user === '');
  const isBusy = [attempt, save, open, hostFields].some(({ state }) => state.kind === 'running');
  const secrets = {
    password: needsPassword(settings.login) ? password.value : null,
    ...(settings.tls && { passphrases }),
  };
  const change = (changed: Partial<ConnectionSettings>): void => {
    setSettings({ ...settings, ...changed });
    attempt.clear();
  };
  const submit = async (next: 'open' | 'close'): Promise<void> => {
    const { draft, hosts, maySave } = hostFields;
    if (draft.isEdited && !(await maySave())) return;
    const connection = { ...settings, ...(draft.isEdited && { hosts: hosts.sources, sudo: hosts.sudo }) };
    const saved = await save.send({ id, connection, key: readTerminalKey() });
    if (!saved.ok) return;
    setId(saved.value.id);
    again();
    if (!(await password.commit(saved.value))) return;
    // This page still shows the connection with its old settings.
    if (next === 'close' && existing?.isAsked !== true) return props.onClose();
    const opened = await open.send({ id: saved.value.id, ...secrets, anew: true });
    if (opened.ok) enter(opened.value.address);
  };
  const test = async (): Promise<void> => {
    await Promise.all([
      attempt.send({ connection: settings, key: readTerminalKey(), ...secrets }),
      mayReachHosts && hostFields.test(),
    ]);
  };
  const fields = { settings, change, password, passphrases, setPassphrases, hostFields, mayReachHosts };
  return { fields, attempt, save, open, test, submit, isDisabled: !isReady || isBusy };
}

export function ConnectionForm(props: FormProps) {
  const t = useTranslate();
  const { existing } = props;
  const { fields, attempt, save, open, test, submit, isDisabled } = useConnectionForm(props);
  const { settings, change, password, passphrases, setPassphrases, hostFields, mayReachHosts } = fields;
  return (
    <form
      className="flex flex-col gap-4"
      onSubmit={(event) => {
        event.preventDefault();
        if (!isDisabled) void submit('open');
      }}
    >
      <AddressFields settings={settings} onChange={change} />
      <ProtectionFields settings={settings} onChange={change} />
      <LoginFields settings={settings} onChange={change} password={password} />
      <TlsFields
        settings={settings}
        onChange={change}
        passphrases={passphrases}
        onPassphrases={setPassphrases}
      />
      <NetworkFields settings={settings} onChange={change} />
      <Checkbox
        label={t('undo.setting')}
        checked={settings.savesUndo !== false}
        onChange={(savesUndo) => change({ savesUndo })}
      />
      {(!needsPassword(settings.login) || settings.opensAtStart) && (
        <Checkbox
          label={t('clusters.opensAtStart')}
          checked={settings.opensAtStart === true}
          onChange={(opensAtStart) => change({ opensAtStart })}
        />
      )}
      <fieldset disabled={!mayReachHosts} className="min-w-0">
        <legend className="font-semibold">{t('hosts.title')}</legend>
        <p className="mb-2 text-xs text-ink-2">{t(mayReachHosts ? 'hosts.help' : 'hosts.needsKey')}</p>
        {(mayReachHosts || hostFields.hosts.sources.length > 0) && <HostFields fields={hostFields} />}
      </fieldset>
      {existing !== null && existing.address !== null && (
        <p className="text-xs text-ink-3">{t('connections.isOpen')}</p>
      )}
      <div
        key={[attempt, save, open].map(({ state }) => state.kind).join()}
        ref={reveal}
        className="empty:hidden"
      >
        <ConnectionTestResult attempt={attempt.state} />
        <CommandError state={save.state} />
        <CommandError state={open.state} />
      </div>
      <DialogButtons>
        <Button className="mr-auto" disabled={isDisabled} onClick={() => void test()}>
          {attempt.state.kind === 'running' ? t('connections.testing') : t('connections.test')}
        </Button>
        <Button disabled={isDisabled} onClick={() => void submit('close')}>
          {t(hostFields.hasProblem ? 'hosts.saveAnyway' : 'connections.save')}
        </Button>
        <Button type="submit" tone="primary" disabled={isDisabled}>
          {t('connections.saveAndOpen')}
        </Button>
      </DialogButtons>
    </form>
  );
}

function AddressFields({ settings, onChange }: ConnectionFieldProps) {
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
            value={settings.name}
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
            value={settings.servers}
            onChange={({ target }) => onChange({ servers: target.value })}
            className="font-mono text-xs"
          />
        )}
      />
    </div>
  );
}

function NetworkFields({ settings, onChange }: ConnectionFieldProps) {
  const t = useTranslate();
  return (
    <div className="grid grid-cols-2 items-start gap-3">
      <Field
        label={t('connections.ssh')}
        help={t('connections.sshHelp')}
        control={(ids) => (
          <TextInput
            {...ids}
            maxLength={300}
            placeholder="user@bastion"
            value={settings.ssh ?? ''}
            onChange={({ target }) => onChange({ ssh: target.value })}
            className="font-mono text-xs"
          />
        )}
      />
      <Field
        label={t('connections.adminPorts')}
        help={t('connections.adminPortsHelp')}
        control={(ids) => (
          <TextInput
            {...ids}
            maxLength={200}
            value={settings.adminPorts ?? ''}
            onChange={({ target }) => onChange({ adminPorts: target.value })}
            className="font-mono text-xs"
          />
        )}
      />
    </div>
  );
}

function ProtectionFields({ settings, onChange }: ConnectionFieldProps) {
  const t = useTranslate();
  const { environment, protection } = settings;
  const isProduction = environment === 'production';
  return (
    <div className="flex flex-wrap items-start gap-x-6 gap-y-3">
      <div className="flex flex-col gap-1">
        <span className="text-xs font-medium text-ink-2">{t('connections.environment')}</span>
        <Segmented
          label={t('connections.environment')}
          value={environment}
          choices={environments.options.map((value) => ({ value, label: t(environmentStyles[value].label) }))}
          onChoose={(selected) =>
            onChange({ environment: selected, protection: defaultProtection[selected] })
          }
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
                const selected = protections.safeParse(target.value).data;
                if (selected !== undefined) onChange({ protection: selected });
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

const toSettings = ({
  id,
  address,
  isAsked,
  isElsewhere,
  startProblem,
  ...settings
}: SavedConnection): ConnectionSettings => settings;

/** Result of a connection test: whether a session opened, and the state of each server. */
function ConnectionTestResult({ attempt }: { readonly attempt: CommandState<RemoteEnsembleView> }) {
  return attempt.kind === 'done' ? <TestDetails view={attempt.value} /> : <CommandError state={attempt} />;
}

function TestDetails({ view }: { readonly view: RemoteEnsembleView }) {
  const t = useTranslate();
  const formatState = useFormatServerState();
  const { session, hasRoot, servers } = view;
  const isUsable = session.kind === 'connected' && hasRoot !== false;
  const Icon = isUsable ? CircleCheck : CircleAlert;
  const errorText = session.kind === 'connecting' ? session.words : null;
  const advice = view.findings.find(({ kind }) => kind === 'noSession')?.todo;
  return (
    <div role="status" className="rounded-md bg-sunken p-3">
      <p className="flex items-center gap-2 font-medium">
        <Icon size="1rem" className={isUsable ? 'text-ok' : 'text-bad'} aria-hidden />
        {session.kind === 'connected'
          ? hasRoot === false
            ? t('remote.noRoot', { path: chrootOf(view.connection.servers) })
            : t('connections.testPassed', { server: session.server })
          : t('remote.noSession')}
      </p>
      {errorText !== null && <ServerText text={errorText} />}
      {advice !== undefined && (
        <p>
          <ServerText text={advice} />
        </p>
      )}
      <ul className="mt-2 grid grid-cols-[auto_minmax(0,1fr)] gap-x-4 gap-y-1 text-sm">
        {servers.map((server) => (
          <li key={server.number} className="contents">
            <span className="font-mono text-xs leading-5">{server.address}</span>
            <span className="text-ink-2">{formatState(server)}</span>
          </li>
        ))}
      </ul>
    </div>
  );
}
