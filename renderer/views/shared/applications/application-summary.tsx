/** Summarizes the Kafka and HDFS clusters that keep their state at a path, or for the root anywhere below it. */

import type { KafkaState } from '#api/tree/application-state.ts';
import type { ActiveNameNode } from '#base/active-namenode.ts';
import { escapeControls } from '#base/command-text.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { LabelKey } from '#renderer/i18n/translate.ts';
import { selectQuery } from '#renderer/store/queries.ts';
import { routeHash } from '#renderer/store/route.ts';
import { selectShowsFiles } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Banner } from '#renderer/ui/banner.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { type Fact, FactList } from '#renderer/ui/fact-list.tsx';
import { Tag, type Tone } from '#renderer/ui/tag.tsx';
import { useQuery } from '../commands/use-query.ts';
import { FailureText } from '../text/failure-text.tsx';
import { useAge } from '../text/use-age.ts';
import { useFormats } from '../text/use-formats.ts';

const refreshMs = { found: 5_000, notFound: 60_000 };

export function ApplicationSummary({
  path,
  className,
}: {
  readonly path: string;
  readonly className: string;
}) {
  const t = useTranslate();
  const ageOf = useAge();
  const showsFiles = useSelect(selectShowsFiles);
  const isFound = useSelect(
    ({ queries }) =>
      (selectQuery(queries, 'tree.applications', { path }).last?.value.applications.length ?? 0) > 0,
  );
  const { query } = useQuery(
    'tree.applications',
    { path },
    { everyMs: refreshMs[isFound ? 'found' : 'notFound'] },
  );
  // Until an application is found, the screen's own requests report an ensemble that cannot be read.
  if (query.last === null || !isFound) return null;
  const { applications, atMs } = query.last.value;
  return (
    <div className={classNames('shrink-0 overflow-hidden', className)}>
      {query.kind === 'failed' && (
        <Banner tone="warn">
          {t('znode.stale')} <FailureText failure={query.failure} />
        </Banner>
      )}
      <div className="grid grid-cols-[repeat(auto-fit,minmax(min(100%,22rem),1fr))] gap-x-6 gap-y-2 px-3 py-2">
        {applications.map((state) => (
          <div key={state.kind + state.path}>
            <p className="mb-1 flex items-baseline gap-2">
              <strong className="font-semibold">{state.kind === 'kafka' ? 'Kafka' : 'HDFS'}</strong>
              <PathLink path={state.path} />
              {!showsFiles && <span className="text-xs text-ink-3">{ageOf(atMs)}</span>}
            </p>
            {state.kind === 'kafka' ? (
              <KafkaFacts state={state} />
            ) : (
              <>
                {!state.isActive && <p className="font-medium text-bad">{t('hdfs.noActive')}</p>}
                <NameNodeFacts namenode={state} isActive={state.isActive} />
              </>
            )}
          </div>
        ))}
      </div>
    </div>
  );
}

function PathLink({ path }: { readonly path: string }) {
  return (
    <a
      href={routeHash({ screen: 'znodes', path })}
      className="font-mono text-xs break-all underline underline-offset-2"
    >
      {escapeControls(path)}
    </a>
  );
}

const controllerLabels = {
  none: 'kafka.noController',
  unknown: 'children.unreadable',
  kraft: 'kafka.kraft',
} as const;

function KafkaFacts({ state }: { readonly state: KafkaState }) {
  const t = useTranslate();
  const { count } = useFormats();
  const { controller, brokers, missingBrokers, topics, partitions, offline, underReplicated, unchecked } =
    state;
  const problem = (label: LabelKey, tone: Tone, names: KafkaState['offline']): Fact[] =>
    names.count === 0
      ? []
      : [
          {
            name: t(label),
            value: (
              <span className="line-clamp-2" title={names.listed.join(', ')}>
                <Tag tone={tone}>{count(names.count)}</Tag> {names.listed.join(', ')}
                {names.count > names.listed.length && ', …'}
              </span>
            ),
          },
        ];
  const isInSync = partitions > 0 && offline.count + underReplicated.count + unchecked.count === 0;
  const facts: Fact[] = [
    {
      name: t('kafka.controller'),
      value:
        typeof controller === 'number' ? (
          t('kafka.broker', { id: String(controller) })
        ) : (
          <span className={controller === 'none' ? 'font-medium text-bad' : ''}>
            {t(controllerLabels[controller])}
          </span>
        ),
    },
    {
      name: t('kafka.brokers'),
      value: (
        <span className="flex flex-wrap gap-1">
          {brokers.map(({ id, endpoints }) => (
            <span key={id} title={endpoints.join(', ')}>
              <Tag tone="ok">{id}</Tag>
            </span>
          ))}
          {missingBrokers.map((id) => (
            <Tag key={id} tone="bad">
              {t('kafka.missing', { id: String(id) })}
            </Tag>
          ))}
        </span>
      ),
    },
    { name: t('kafka.topics'), value: count(topics) },
    { name: t('kafka.partitions'), value: t(isInSync ? 'kafka.inSync' : 'kafka.checked', { partitions }) },
    ...problem('kafka.offline', 'bad', offline),
    ...problem('kafka.underReplicated', 'warn', underReplicated),
    ...problem('kafka.unchecked', 'idle', unchecked),
  ];
  return <FactList facts={facts} />;
}

export function NameNodeFacts(props: { readonly namenode: ActiveNameNode; readonly isActive: boolean }) {
  const t = useTranslate();
  const { nameservice, namenode, host, port, zkfcPort } = props.namenode;
  const facts = [
    { name: t(props.isActive ? 'hdfs.active' : 'hdfs.lastActive'), value: `${namenode} (${host}:${port})` },
    { name: t('hdfs.nameservice'), value: nameservice },
    { name: t('hdfs.zkfcPort'), value: zkfcPort },
  ];
  return <FactList facts={facts} />;
}
