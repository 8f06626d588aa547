import type { IncidentView } from '#api/outage/incidents.ts';
import type { ConnectionView } from '#api/remote/connections.ts';
import { isLoopback } from '#base/loopback.ts';
import { terminalErrors } from '#i18n/messages/terminal.en.ts';
import { readTerminalKey } from '#renderer/bridge/console-navigation.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { toFailure } from '#renderer/store/failure.ts';
import { entryRoutes } from '#renderer/store/route.ts';
import { Button } from '#renderer/ui/button.tsx';
import { Dialog, DialogButtons } from '#renderer/ui/dialog.tsx';
import { CommandError } from '../shared/commands/command-error.tsx';
import { useCommand } from '../shared/commands/use-command.ts';
import { useOperations } from '../shared/context/operations-context.tsx';
import { FailureText } from '../shared/text/failure-text.tsx';
import type { Hosts } from './host-fields.tsx';
import { HostFields, useHostFields } from './host-fields.tsx';
import { incidentRoute, useMayReachHosts } from './use-incident.ts';

interface HostsProps {
  /** Without it, a collection finds or creates the incident. */
  readonly incident?: IncidentView;
  readonly connection?: ConnectionView | undefined;
  /** With it, the hosts are tested and saved, but not collected. */
  readonly onSaved?: (hosts: Hosts) => void;
  readonly onClose: () => void;
}

export function HostsDialog(props: HostsProps) {
  const t = useTranslate();
  const { navigate } = useOperations();
  const showFiles = () => {
    props.onClose();
    if (!props.incident && !props.onSaved) navigate(entryRoutes.diagnose);
  };
  return (
    <Dialog title={t('incident.hostsTitle')} closeLabel={t('common.close')} open onClose={props.onClose}>
      {useMayReachHosts() === false ? (
        <>
          <FailureText failure={toFailure(terminalErrors.hostsDisabled())} />
          <DialogButtons>
            <Button tone="primary" onClick={showFiles}>
              {t(props.onSaved ? 'common.cancel' : 'incident.useFiles')}
            </Button>
          </DialogButtons>
        </>
      ) : (
        <HostsForm {...props} onFiles={showFiles} />
      )}
    </Dialog>
  );
}

/** A connection without hosts suggests those of its connection string. */
function initialHosts({ incident, connection }: HostsProps): Hosts {
  const { servers = '', hosts = [], sudo = false } = connection ?? {};
  if (hosts.length > 0) return { sources: hosts, sudo };
  if (incident?.sources.length) return incident;
  const names = servers
    .replace(/\/.*/, '')
    .split(',')
    .map((server) => server.trim().replace(/:\d+$/, ''));
  return {
    sudo,
    sources: [...new Set(names)].flatMap((host) => (host === '' || isLoopback(host) ? [] : `ssh://${host}`)),
  };
}

function HostsForm(props: HostsProps & { readonly onFiles: () => void }) {
  const t = useTranslate();
  const { navigate, read } = useOperations();
  const { incident, connection, onSaved, onClose, onFiles } = props;
  const fields = useHostFields(initialHosts(props));
  const [collection, saving] = [useCommand('incident.collect'), useCommand('connection.save')];
  const { sources, sudo } = fields.hosts;
  const store = async () => {
    if (connection === undefined) return true;
    const saved = await saving.send({
      id: connection.id,
      connection: { ...connection, hosts: sources, sudo },
    });
    await read('connection.list', {});
    return saved.ok;
  };
  const save = async () => {
    if (!(await fields.maySave()) || !(await store())) return;
    onClose();
    onSaved?.(fields.hosts);
  };
  // The collection itself tests the hosts, and an outage must not wait for a second test.
  const collect = async () => {
    const target = { id: incident?.id ?? null, connection: connection?.name ?? null };
    const started = await collection.send({ ...target, key: readTerminalKey(), sources, sudo });
    if (!started.ok || !(await store())) return;
    onClose();
    if (incident === undefined) navigate(incidentRoute(started.value.id));
  };
  return (
    <div className="flex flex-col gap-3">
      <p className="text-ink-2">
        {t(onSaved ? 'hosts.help' : 'incident.hostsHelp')}{' '}
        {connection && t('hosts.savedIn', { name: connection.name })}
      </p>
      <HostFields fields={fields} />
      <CommandError state={collection.state} />
      <CommandError state={saving.state} />
      <DialogButtons>
        <Button onClick={onFiles}>{t(incident || onSaved ? 'common.cancel' : 'incident.useFiles')}</Button>
        <Button
          tone="primary"
          disabled={
            sources.length === 0 || [fields, collection, saving].some(({ state }) => state.kind === 'running')
          }
          onClick={() => void (onSaved ? save() : collect())}
        >
          {t(fields.hasProblem ? 'hosts.saveAnyway' : onSaved ? 'hosts.save' : 'incident.collect')}
        </Button>
      </DialogButtons>
    </div>
  );
}
