/** The check before a restart and the rolling restart, on the Overview of a connection with hosts. */

import { useState } from 'react';
import { forConsole } from '#api/console-wording.ts';
import type { IncidentQuestion, RestartSelection } from '#api/outage/incidents.ts';
import type { CheckedServer, RestartCheck } from '#api/outage/restart-check.ts';
import type { RemoteEnsembleView } from '#api/remote/connections.ts';
import type { DisplayText } from '#i18n/message.ts';
import { readTerminalKey } from '#renderer/bridge/console-navigation.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { BlockedProvider } from '#renderer/ui/blocked.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { Checkbox } from '#renderer/ui/checkbox.tsx';
import { Field, TextInput } from '#renderer/ui/field.tsx';
import { Panel } from '#renderer/ui/panel.tsx';
import { Tag } from '#renderer/ui/tag.tsx';
import { useSavedConnection } from '../../incidents-screen/diagnose-outage.tsx';
import { RunResult, Texts } from '../../incidents-screen/parts.tsx';
import { RunActivity, RunQuestion } from '../../incidents-screen/run-controls.tsx';
import { type IncidentProps, useBlockedReason } from '../../incidents-screen/use-incident.ts';
import { CommandError } from '../../shared/commands/command-error.tsx';
import { useCommand } from '../../shared/commands/use-command.ts';
import { useQuery } from '../../shared/commands/use-query.ts';
import { FailureText } from '../../shared/text/failure-text.tsx';
import { ServerText } from '../../shared/text/server-text.tsx';
import { useAge } from '../../shared/text/use-age.ts';
import { useFormats } from '../../shared/text/use-formats.ts';
import { isOutdated } from './outdated-check.ts';
import { useFormatMode } from './server-state.tsx';

const verdicts = {
  yes: ['ok', 'restart.yes'],
  no: ['bad', 'restart.no'],
  unknown: ['warn', 'restart.unknown'],
} as const;

export function RestartPanel({ remote }: { readonly remote: RemoteEnsembleView }) {
  const t = useTranslate();
  const [ageOf, { dateTime }] = [useAge(), useFormats()];
  const { name: connection, hosts: sources = [], sudo = false } = useSavedConnection(remote);
  const { state, send } = useCommand('incident.restart');
  const { query, refetch } = useQuery(
    'incident.readRestart',
    { sources },
    { everyMs: 2_000, isEnabled: sources.length > 0 },
  );
  const [excluded, setExcluded] = useExcluded(query.last?.value.incident?.progress.ending?.undoOn);
  const [onlyPending, setOnlyPending] = useState(false);
  const [withTrial, setWithTrial] = useState(true);
  if (sources.length === 0) return null;
  const { check, incident } = query.last?.value ?? {};
  const isBusy = state.kind === 'running' || (incident?.run ?? 'none') !== 'none';
  // A server without a role cannot be restarted, and a host that was not reached is not known to be a server.
  const names = check?.servers.flatMap(({ name, mode }) => (mode === null ? [] : name)) ?? [];
  const chosen = names.filter((name) => !excluded.includes(name));
  const isNoneChosen = names.length > 0 && chosen.length === 0;
  const request = { sources, sudo, connection };
  const start = (onlyChecks: boolean, selection?: RestartSelection) =>
    void send({
      ...request,
      key: readTerminalKey(),
      onlyChecks,
      selection: { ...selection, withoutTrial: !withTrial },
    }).then(refetch);
  const restart = (more?: RestartSelection) =>
    start(false, { only: chosen.length < names.length ? chosen : undefined, onlyPending, ...more });
  const isVoid = check != null && isOutdated(check, remote.health);
  const { without, hasLosses } = incident?.progress.ending ?? {};
  return (
    <Panel
      title={t('restart.title')}
      aside={
        <div className="flex gap-2">
          <Button disabled={isBusy} onClick={() => start(true)}>
            {t('restart.check')}
          </Button>
          <Button disabled={isBusy || isNoneChosen} onClick={() => restart()}>
            {t('restart.begin')}
          </Button>
        </div>
      }
    >
      <div className="flex flex-col gap-2 px-3 pb-3 break-words">
        {query.last && (
          <p className="font-medium">
            {check
              ? t('restart.last', { age: ageOf(check.checkedAtMs), time: dateTime(check.checkedAtMs) })
              : t('restart.never')}
          </p>
        )}
        <p className="text-xs text-ink-2">{t('restart.help')}</p>
        {isVoid && !isBusy && (
          <p role="status" className="font-medium text-warn">
            {t('restart.outdated')}
          </p>
        )}
        {incident && <Run incident={incident} />}
        {check?.state && !isVoid && !isBusy && !incident?.progress.ending?.report && (
          <Texts texts={[check.state]} className="font-medium" />
        )}
        {check && (
          <Verdicts servers={check.servers} isVoid={isVoid} choice={{ excluded, setExcluded, isBusy }} />
        )}
        <Checkbox
          label={t('restart.onlyPending')}
          checked={onlyPending}
          disabled={isBusy}
          onChange={setOnlyPending}
        />
        <Checkbox
          label={t('restart.withTrial')}
          checked={withTrial}
          disabled={isBusy}
          onChange={setWithTrial}
        />
        {(without || hasLosses) && !isBusy && (
          <div>
            <Button disabled={isNoneChosen} onClick={() => restart({ without, acceptsLosses: hasLosses })}>
              {without ? t('restart.without', { ids: without.join(', ') }) : t('restart.acceptLosses')}
            </Button>
          </div>
        )}
        {query.kind === 'failed' && <FailureText failure={query.failure} />}
        <CommandError state={state} />
        {check && check.risks.length > 0 && <Risks risks={check.risks} servers={check.servers} />}
      </div>
    </Panel>
  );
}

/** Tracks the servers that the operator excludes. A failed restart reselects those that need an undo. */
function useExcluded(undoOn: readonly string[] = []) {
  const [choice, setChoice] = useState<{ names: readonly string[]; undoOn: string }>({
    names: [],
    undoOn: '',
  });
  if (choice.undoOn !== String(undoOn))
    setChoice({ names: choice.names.filter((name) => !undoOn.includes(name)), undoOn: String(undoOn) });
  return [choice.names, (names: readonly string[]) => setChoice({ ...choice, names })] as const;
}

function Run({ incident }: IncidentProps) {
  const question = incident.run === 'here' ? incident.progress.question : null;
  return (
    <BlockedProvider reason={useBlockedReason()}>
      <RunResult progress={incident.progress} />
      <RunQuestion incident={incident} />
      {question?.kind === 'stop' || question?.kind === 'rejoin' ? (
        <Approval key={question.id} incident={incident} question={question} />
      ) : (
        <RunActivity incident={incident} />
      )}
    </BlockedProvider>
  );
}

interface VerdictsProps extends Pick<RestartCheck, 'servers'> {
  readonly isVoid: boolean;
  readonly choice: {
    /** The names of the servers that a restart leaves alone. */
    readonly excluded: readonly string[];
    readonly setExcluded: (names: readonly string[]) => void;
    readonly isBusy: boolean;
  };
}

/** The sentences that every one of several servers has. */
function commonTexts(
  servers: readonly CheckedServer[],
  textsOf: (server: CheckedServer) => readonly DisplayText[],
) {
  const [first, ...others] = servers.map(textsOf);
  return others.length === 0
    ? []
    : (first ?? []).filter((text) => others.every((it) => it.map(String).includes(String(text))));
}

function Verdicts({ servers, isVoid, choice: { excluded, setExcluded, isBusy } }: VerdictsProps) {
  const formatMode = useFormatMode();
  const t = useTranslate();
  const reasonsOf = ({ obstacles }: CheckedServer) => obstacles.map(({ what }) => what);
  const detailsOf = ({ pendingChanges, basis }: CheckedServer) =>
    basis === undefined || isVoid ? pendingChanges : [...pendingChanges, basis];
  const [reasons, details] = [commonTexts(servers, reasonsOf), commonTexts(servers, detailsOf)];
  const common = [...reasons, ...details].map(String);
  const isOwn = (text: DisplayText) => !common.includes(String(text));
  return (
    <>
      <ul aria-label={t('restart.title')} className="border-b border-line">
        {servers
          .map((server) => ({ ...server, server }))
          .map(({ name, id, mode, safe, server }) => (
            <li key={`${name} ${id}`} className="flex flex-col gap-1 border-t border-line py-2">
              <p className="flex flex-wrap items-center gap-x-2">
                {isVoid ? (
                  <Tag tone="idle">{t('restart.void')}</Tag>
                ) : (
                  <Tag tone={verdicts[safe][0]}>{t(verdicts[safe][1])}</Tag>
                )}
                <span className="font-medium break-all">{name}</span>
                {mode !== null && !isVoid && <span className="text-ink-2">{formatMode(mode)}</span>}
                <span className="ml-auto text-ink-2">
                  <Checkbox
                    label={
                      <>
                        {t('restart.include')}
                        <span className="sr-only">: {name}</span>
                      </>
                    }
                    checked={mode !== null && !excluded.includes(name)}
                    disabled={isBusy || mode === null}
                    onChange={(isChosen) =>
                      setExcluded(isChosen ? excluded.filter((it) => it !== name) : [...excluded, name])
                    }
                  />
                </span>
              </p>
              <Texts texts={reasonsOf(server).filter(isOwn)} />
              <Texts texts={detailsOf(server).filter(isOwn)} className="text-xs text-ink-2" />
            </li>
          ))}
      </ul>
      {common.length > 0 && <p className="font-medium">{t('restart.allServers')}</p>}
      <Texts texts={reasons} />
      <Texts texts={details} className="text-xs text-ink-2" />
    </>
  );
}

function Risks({ risks, servers }: Pick<RestartCheck, 'risks' | 'servers'>) {
  const t = useTranslate();
  return (
    <>
      <p className="font-medium">{t('restart.risks')}</p>
      <ul className="flex list-disc flex-col gap-1 pl-4">
        {risks.map(({ member, what }) => (
          <li key={`${member} ${what}`}>
            {member !== null && (
              <Tag tone="idle">
                {servers.find(({ id }) => id === member)?.name ?? t('restart.server', { id: member })}
              </Tag>
            )}{' '}
            <ServerText text={forConsole(what)} />
          </li>
        ))}
      </ul>
    </>
  );
}

function Approval({
  incident: { id, protectedName },
  question,
}: IncidentProps & { readonly question: IncidentQuestion }) {
  const t = useTranslate();
  const { state, send } = useCommand('incident.answer');
  const pause = useCommand('incident.pause');
  const [name, setName] = useState('');
  const isAnswered = state.kind === 'running' || state.kind === 'done';
  const approve = () =>
    void send({ id, key: readTerminalKey(), name: name.trim(), question: question.id, answer: 'yes' });
  return (
    <div className="flex flex-col gap-2 rounded-lg bg-accent-soft px-3 py-2">
      <Texts texts={question.texts} className="font-medium" />
      <div className="flex flex-wrap items-end gap-2">
        {protectedName !== null && (
          <Field
            label={t('incident.typeName', { name: protectedName })}
            control={(ids) => (
              <TextInput {...ids} value={name} onChange={({ target }) => setName(target.value)} />
            )}
          />
        )}
        <Button
          tone="danger"
          changes
          disabled={isAnswered || name.trim() !== (protectedName ?? '')}
          onClick={approve}
        >
          {t(question.kind === 'stop' ? 'restart.accept' : 'restart.run')}
        </Button>
        <Button disabled={isAnswered} onClick={() => void pause.send({ id })}>
          {t('common.cancel')}
        </Button>
      </div>
      <CommandError state={pause.state.kind === 'failed' ? pause.state : state} />
    </div>
  );
}
