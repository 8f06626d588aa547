/** The fields for the hosts of a cluster, and the test of those hosts. */

import { useState } from 'react';
import type { IncidentView } from '#api/outage/incidents.ts';
import { readTerminalKey } from '#renderer/bridge/console-navigation.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Checkbox } from '#renderer/ui/checkbox.tsx';
import { Field, TextArea } from '#renderer/ui/field.tsx';
import { Segmented } from '#renderer/ui/segmented.tsx';
import { CommandError } from '../shared/commands/command-error.tsx';
import { useCommand } from '../shared/commands/use-command.ts';
import { ServerText } from '../shared/text/server-text.tsx';

export type Hosts = Pick<IncidentView, 'sources' | 'sudo'>;

const platforms = [
  { value: 'ssh', label: 'SSH', help: 'incident.sshHelp', example: 'ops@zk-1\nops@zk-2\nops@zk-3' },
  { value: 'docker', label: 'Docker', help: 'incident.dockerHelp', example: 'zoo1\nzoo2\nzoo3' },
  {
    value: 'k8s',
    label: 'Kubernetes',
    help: 'incident.kubernetesHelp',
    example: 'kafka/zk-0\nkafka/zk-1\nkafka/zk-2',
  },
  { value: 'local', label: null, help: 'incident.localHelp', example: '/opt/zookeeper/conf/zoo.cfg' },
] as const;

export function useHostFields(initial: Hosts) {
  const first = platforms.find(({ value }) => initial.sources[0]?.startsWith(`${value}:`)) ?? platforms[0];
  const [draft, setDraft] = useState({
    platform: first,
    text: initial.sources.map((source) => source.replace(`${first.value}://`, '') || '/').join('\n'),
    sudo: initial.sudo,
    isEdited: false,
  });
  const { state, send, clear } = useCommand('connection.tryHosts');
  const typed = draft.text
    .split('\n')
    .flatMap((line) => line.trim() || [])
    .map((line) => (line.includes('://') ? line : `${draft.platform.value}://${line}`));
  const hosts = { sources: draft.isEdited ? typed : initial.sources, sudo: draft.sudo };
  const test = async () => {
    if (hosts.sources.length === 0) return true;
    const tested = await send({ ...hosts, key: readTerminalKey() });
    return tested.ok && tested.value.every(({ problem }) => problem === null);
  };
  return {
    draft,
    hosts,
    state,
    test,
    change(changes: Partial<typeof draft>) {
      setDraft({ ...draft, ...changes, isEdited: true });
      clear();
    },
    hasProblem: state.kind === 'done' && state.value.some(({ problem }) => problem !== null),
    /** A host can be down for a while, so the list may be saved once its problems have been shown. */
    maySave: async () => state.kind === 'done' || test(),
  };
}

export function HostFields({
  fields: { draft, change, state },
}: {
  readonly fields: ReturnType<typeof useHostFields>;
}) {
  const t = useTranslate();
  const { value, help, example } = draft.platform;
  return (
    <fieldset disabled={state.kind === 'running'} className="flex min-w-0 flex-col gap-3">
      <Segmented
        label={t('incident.platform')}
        value={value}
        choices={platforms.map((it) => ({ ...it, label: it.label ?? t('incident.thisComputer') }))}
        onChoose={(chosen) =>
          change({ platform: platforms.find((it) => it.value === chosen) ?? draft.platform })
        }
      />
      <Field
        label={t('incident.servers')}
        help={t(help)}
        control={(ids) => (
          <TextArea
            {...ids}
            rows={3}
            placeholder={example}
            value={draft.text}
            onChange={({ target }) => change({ text: target.value })}
          />
        )}
      />
      {(value === 'ssh' || value === 'local') && (
        <Checkbox label={t('incident.sudo')} checked={draft.sudo} onChange={(sudo) => change({ sudo })} />
      )}
      {state.kind !== 'idle' && (
        <div key={state.kind} ref={reveal} role="status" className="flex flex-col gap-1 break-words">
          {state.kind === 'running' && t('hosts.testing')}
          {state.kind === 'done' &&
            state.value.map(({ name, problem }) => (
              <p key={name} className={problem === null ? 'text-ok' : 'text-bad'}>
                {problem === null ? t('hosts.found', { name }) : <ServerText text={problem} />}
              </p>
            ))}
          <CommandError state={state} />
        </div>
      )}
    </fieldset>
  );
}

/** Scrolls a result into view, because the button that has produced it can be far away in a long form. */
export function reveal(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: 'nearest' });
}
