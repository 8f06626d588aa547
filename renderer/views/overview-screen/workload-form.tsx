/** Form that starts a workload with a profile, client count and request rate. */

import { Download, Play } from 'lucide-react';
import type { ReactNode } from 'react';
import { type ApplicationName, applicationTitles, isApplication } from '#api/workload/applications.ts';
import {
  clientProfile,
  type WorkloadProfile,
  workloadProfile,
  workloadRequest,
} from '#api/workload/workload.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectQuery } from '#renderer/store/queries.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { Field, Select, TextInput } from '#renderer/ui/field.tsx';
import { ProgressBar } from '#renderer/ui/progress-bar.tsx';
import { useCommand } from '../shared/commands/use-command.ts';
import { useQuery } from '../shared/commands/use-query.ts';
import { useKeptState } from '../shared/context/use-kept-state.ts';
import { FailureText } from '../shared/text/failure-text.tsx';

const sizesMiB = { kafka: 46, hdfs: 64 };

export const profiles = {
  mixed: { label: 'workload.profile.mixed', help: 'workload.profile.mixed.help' },
  cloud: { label: 'workload.profile.cloud', help: 'workload.profile.cloud.help' },
  iot: { label: 'workload.profile.iot', help: 'workload.profile.iot.help' },
  finance: { label: 'workload.profile.finance', help: 'workload.profile.finance.help' },
  kafka: { label: 'workload.profile.kafka', help: 'workload.profile.kafka.help' },
  hdfs: { label: 'workload.profile.hdfs', help: 'workload.profile.hdfs.help' },
} as const satisfies Record<WorkloadProfile, unknown>;

const limits = { clients: 500, perSecond: 20_000 } as const;

/** On a remote cluster, `children` is the field for `remotePath`. */
export function WorkloadForm({
  remotePath,
  children,
}: {
  readonly remotePath?: string;
  readonly children?: ReactNode;
}) {
  const t = useTranslate();
  const starting = useCommand('workload.start');
  const [profile, setProfile] = useKeptState<WorkloadProfile>('workload profile', () => 'mixed');
  const [clients, setClients] = useKeptState('workload clients', () => '8');
  const [rate, setRate] = useKeptState('workload rate', () => '50');
  const request = workloadRequest.safeParse({
    profile,
    clients: Number(clients),
    operationsPerSecond: Number(rate),
  });
  const jars = useSelect(({ queries }) =>
    isApplication(profile) ? selectQuery(queries, 'jars.read', { profile }).last?.value.state : undefined,
  );
  const isRemote = remotePath !== undefined;
  const invalidFields = request.success ? [] : request.error.issues.map(({ path }) => path[0]);
  return (
    <form
      className="flex flex-col gap-2.5 @3xl:grid @3xl:grid-cols-[1fr_1fr_auto] @3xl:items-center @3xl:gap-x-4"
      onSubmit={(event) => {
        event.preventDefault();
        if (request.success)
          void starting.send(isRemote ? { ...request.data, path: remotePath } : request.data);
      }}
    >
      {children ?? <p className="col-span-full text-ink-2">{t('workload.about')}</p>}
      <ProfileField
        profile={profile}
        choices={(isRemote ? clientProfile : workloadProfile).options}
        onChange={setProfile}
      />
      <div className="grid grid-cols-2 gap-2">
        <NumberField
          label={t('workload.clients')}
          value={clients}
          max={limits.clients}
          isInvalid={invalidFields.includes('clients')}
          onChange={setClients}
        />
        <NumberField
          label={t('workload.rate')}
          value={rate}
          max={limits.perSecond}
          isInvalid={invalidFields.includes('operationsPerSecond')}
          onChange={setRate}
        />
      </div>
      <div className="flex items-center justify-end">
        <Button
          changes
          type="submit"
          tone="primary"
          disabled={
            !request.success ||
            remotePath === '' ||
            (jars ?? 'ready') !== 'ready' ||
            starting.state.kind === 'running'
          }
          icon={<Play size="0.75rem" aria-hidden />}
        >
          {t('workload.start')}
        </Button>
      </div>
      {isApplication(profile) && <JarDownload key={profile} profile={profile} />}
      {starting.state.kind === 'failed' && (
        <div role="alert" className="col-span-full text-bad">
          <FailureText failure={starting.state.failure} />
        </div>
      )}
    </form>
  );
}

function NumberField(props: {
  readonly label: string;
  readonly value: string;
  readonly max: number;
  readonly isInvalid: boolean;
  readonly onChange: (value: string) => void;
}) {
  const t = useTranslate();
  return (
    <Field
      label={props.label}
      error={props.isInvalid ? t('workload.range', { max: props.max }) : null}
      help={t('workload.range', { max: props.max })}
      control={(ids) => (
        <TextInput
          {...ids}
          type="number"
          min={1}
          max={props.max}
          value={props.value}
          aria-invalid={props.isInvalid}
          onChange={({ target }) => props.onChange(target.value)}
          className="w-full"
        />
      )}
    />
  );
}

function ProfileField({
  profile,
  choices,
  onChange,
}: {
  readonly profile: WorkloadProfile;
  readonly choices: readonly WorkloadProfile[];
  readonly onChange: (profile: WorkloadProfile) => void;
}) {
  const t = useTranslate();
  return (
    <Field
      label={t('workload.profile')}
      help={t(profiles[profile].help)}
      control={(ids) => (
        <Select
          {...ids}
          value={profile}
          onChange={({ target }) => onChange(workloadProfile.catch('mixed').parse(target.value))}
        >
          {choices.map((name) => (
            <option key={name} value={name}>
              {t(profiles[name].label)}
            </option>
          ))}
        </Select>
      )}
    />
  );
}

/** Offers to download an application's jars if they are missing, and shows the progress. */
export function JarDownload({ profile }: { readonly profile: ApplicationName }) {
  const t = useTranslate();
  const isReady = useSelect(
    ({ queries }) => selectQuery(queries, 'jars.read', { profile }).last?.value.state === 'ready',
  );
  const { query, refetch } = useQuery('jars.read', { profile }, { everyMs: isReady ? null : 1_000 });
  const download = useCommand('jars.download');
  const cancel = useCommand('jars.cancel');
  const jars = query.last?.value;
  if (jars === undefined || jars.state === 'ready') return null;
  const progress = t('workload.downloading', { files: jars.files });
  const outcome = cancel.state.kind === 'failed' ? cancel.state : download.state;
  return (
    <div className="col-span-full flex flex-wrap items-center gap-2 rounded-md bg-sunken px-3 py-1.5 text-xs">
      {jars.state === 'downloading' || download.state.kind === 'running' ? (
        <>
          <p>{progress}</p>
          <div className="min-w-24 grow">
            <ProgressBar label={progress} done={null} />
          </div>
          <Button changes onClick={() => void cancel.send({})}>
            {t('common.cancel')}
          </Button>
        </>
      ) : (
        <>
          <p>{t('workload.jarsMissing', { title: applicationTitles[profile], size: sizesMiB[profile] })}</p>
          <Button
            changes
            icon={<Download size="0.75rem" aria-hidden />}
            onClick={() => void download.send({ profile }).then(refetch)}
          >
            {t('workload.download')}
          </Button>
        </>
      )}
      {outcome.kind === 'failed' && (
        <div role="alert" className="wrap-anywhere text-bad">
          <FailureText failure={outcome.failure} />
        </div>
      )}
    </div>
  );
}
