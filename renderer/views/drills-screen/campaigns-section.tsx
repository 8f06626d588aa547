/** The catalogue's section on campaigns: series of drills with a combined score. */

import { Play, Plus, Trash2 } from 'lucide-react';
import { useState } from 'react';
import type { CampaignView } from '#api/drills/drill-campaigns.ts';
import type { DrillSummary } from '#api/drills/drills.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { routeHash } from '#renderer/store/route.ts';
import { Button } from '#renderer/ui/button.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { Message } from '#renderer/ui/message.tsx';
import { ProgressBar } from '#renderer/ui/progress-bar.tsx';
import { ConfirmButton } from '../shared/commands/confirm-button.tsx';
import { useQuery } from '../shared/commands/use-query.ts';
import { useOperations } from '../shared/context/operations-context.tsx';
import { FailureText } from '../shared/text/failure-text.tsx';
import { useFormats } from '../shared/text/use-formats.ts';
import { useLocalText } from '../shared/text/use-local-text.ts';
import { CampaignForm } from './campaign-form.tsx';
import { EngineTag } from './drill-engine.tsx';
import { ExportCampaignButton } from './export-campaign-button.tsx';

export function CampaignsSection({
  drills,
  isOpen,
}: {
  readonly drills: readonly DrillSummary[];
  readonly isOpen: boolean;
}) {
  const t = useTranslate();
  const { query, refetch } = useQuery('drill.campaigns', {});

  const [isCreating, setCreating] = useState(false);
  const campaigns = query.last?.value ?? null;
  const unfinished = campaigns?.filter((campaign) => campaign.drills.some(({ run }) => run === null)) ?? [];
  return (
    <details open={isOpen} className="mb-3 rounded-lg border border-line bg-surface">
      <summary className="cursor-pointer rounded-lg px-3 py-2">
        <span className="mr-3 text-md font-semibold">{t('drills.campaigns')}</span>
        <span className="text-ink-2">
          {unfinished.length === 0
            ? t('campaigns.summary')
            : t('campaigns.unfinished', { titles: unfinished.map(({ title }) => title).join(', ') })}
        </span>
      </summary>
      <div className="px-3">
        <header className="mb-4 flex items-start gap-4">
          <p className="mr-auto max-w-xl text-ink-2">{t('campaigns.intro')}</p>
          {!isCreating && (
            <Button
              changes
              tone="primary"
              icon={<Plus size="0.875rem" aria-hidden />}
              onClick={() => setCreating(true)}
            >
              {t('campaigns.new')}
            </Button>
          )}
        </header>
        {isCreating && (
          <CampaignForm
            drills={drills}
            onCreated={() => {
              setCreating(false);
              refetch();
            }}
            onCancel={() => setCreating(false)}
          />
        )}
        {campaigns === null ? (
          query.kind === 'failed' ? (
            <Message
              kind="failed"
              title={t('campaigns.failed')}
              detail={<FailureText failure={query.failure} />}
            />
          ) : (
            <Message kind="waiting" title={t('drills.loading')} />
          )
        ) : (
          campaigns.map((campaign) => (
            <Campaign key={campaign.id} campaign={campaign} drills={drills} onDeleted={refetch} />
          ))
        )}
      </div>
    </details>
  );
}

function Campaign({
  campaign,
  drills,
  onDeleted,
}: {
  readonly campaign: CampaignView;
  readonly drills: readonly DrillSummary[];
  readonly onDeleted: () => void;
}) {
  const t = useTranslate();
  const { navigate } = useOperations();
  const { dateTime } = useFormats();
  const done = campaign.drills.filter(({ run }) => run !== null).length;
  const next = campaign.drills.find(({ run }) => run === null);
  return (
    <section aria-label={campaign.title} className="mb-4 rounded-lg border border-line bg-surface">
      <header className="flex items-center gap-4 px-4 pt-3 pb-2">
        <div className="min-w-0 grow">
          <h2 className="truncate text-lg font-semibold">{campaign.title}</h2>
          <p className="text-xs text-ink-3">
            {dateTime(campaign.begunAtMs)} · {t('campaigns.done', { done, total: campaign.drills.length })}{' '}
            <EngineTag engines={[campaign.engine]} />
          </p>
        </div>
        <p className="whitespace-nowrap">
          <strong className="text-2xl font-semibold">{campaign.total}</strong>
          <span className="ml-1 text-xs text-ink-3">/ 100</span>
        </p>
        {next !== undefined && (
          <Button
            tone="primary"
            icon={<Play size="0.875rem" aria-hidden />}
            onClick={() =>
              navigate({ screen: 'drills', drill: next.drill, run: null, engine: campaign.engine })
            }
          >
            {t('campaigns.next', { drill: next.drill })}
          </Button>
        )}
        <ExportCampaignButton campaign={campaign} drills={drills} />
        <ConfirmButton
          name="drill.deleteCampaign"
          input={{ id: campaign.id }}
          label={t('campaigns.delete', { title: campaign.title })}
          question={t('campaigns.deleteQuestion')}
          icon={<Trash2 size="1rem" aria-hidden />}
          onDone={onDeleted}
        />
      </header>
      <div className="px-4">
        <ProgressBar
          label={t('campaigns.done', { done, total: campaign.drills.length })}
          done={done / campaign.drills.length}
        />
      </div>
      <ol className="mt-2 border-t border-line">
        {campaign.drills.map((row) => (
          <Row key={row.drill} row={row} engine={campaign.engine} drills={drills} />
        ))}
      </ol>
    </section>
  );
}

function Row({
  row,
  engine,
  drills,
}: {
  readonly row: CampaignView['drills'][number];
  readonly engine: CampaignView['engine'];
  readonly drills: readonly DrillSummary[];
}) {
  const t = useTranslate();
  const localText = useLocalText();
  const title = drills.find(({ id }) => id === row.drill)?.title;
  return (
    <li className="border-b border-line last:border-b-0">
      <a
        href={routeHash({
          screen: 'drills',
          drill: row.run === null ? row.drill : null,
          run: row.run,
          engine,
        })}
        className="grid grid-cols-[minmax(3rem,auto)_1fr_auto_4rem] items-baseline gap-3 px-4 py-1.5 hover:bg-hover"
      >
        <span className="font-mono text-xs text-ink-3">{row.drill}</span>
        <span className="truncate font-medium">{title === undefined ? '' : localText(title)}</span>
        <span className="text-xs text-ink-3">{t('campaigns.weight', { weight: row.weight })}</span>
        <span className={classNames('text-right', row.run === null ? 'text-xs text-ink-3' : 'font-semibold')}>
          {row.total ?? t('campaigns.pending')}
        </span>
      </a>
    </li>
  );
}
