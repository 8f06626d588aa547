/** Drill catalogue: the recommended drill, filters and one card per drill. */
import { ArrowRight } from 'lucide-react';
import { useState } from 'react';
import type { DrillSummary } from '../../../cluster/api/drills.ts';
import { useTranslate } from '../../i18n/language-context.tsx';
import type { LabelKey } from '../../i18n/translate.ts';
import { selectNow } from '../../store/selectors.ts';
import { useSelect } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { Select, TextInput } from '../../ui/field.tsx';
import { Message } from '../../ui/message.tsx';
import { Segmented } from '../../ui/segmented.tsx';
import { Switch } from '../../ui/switch.tsx';
import { FailureText } from '../failure-text.tsx';
import { useOperations } from '../operations-context.tsx';
import { useLocalText } from '../use-local-text.ts';
import { useReading } from '../use-reading.ts';
import {
  type CatalogueFilter,
  type CatalogueOrder,
  catalogueOrders,
  chosenDrills,
  nextDrill,
  practiceOf,
  wholeCatalogue,
} from './catalogue-order.ts';
import { DrillCard } from './drill-card.tsx';
import { DrillsHeader } from './drills-header.tsx';

const orderLabels: Readonly<Record<CatalogueOrder, LabelKey>> = {
  level: 'drills.order.level',
  stalest: 'drills.order.stalest',
  weakest: 'drills.order.weakest',
  title: 'drills.order.title',
};

export function CataloguePage() {
  const t = useTranslate();
  const { reading, again } = useReading('drill.list', {});
  const drills = reading.last?.value ?? null;
  return (
    <div className="flex min-h-full flex-col">
      <DrillsHeader current="catalogue" />
      {drills !== null ? (
        <Catalogue drills={drills} />
      ) : reading.kind === 'failed' ? (
        <Message
          kind="failed"
          title={t('drills.noCatalogue')}
          detail={<FailureText failure={reading.failure} />}
        >
          <Button onClick={again}>{t('drills.retry')}</Button>
        </Message>
      ) : (
        <Message kind="waiting" title={t('drills.loading')} />
      )}
    </div>
  );
}

function Catalogue({ drills }: { readonly drills: readonly DrillSummary[] }) {
  const t = useTranslate();
  const nowMs = useSelect(selectNow);
  const [wish, setWish] = useState<CatalogueFilter>(wholeCatalogue);
  const next = nextDrill(drills, nowMs);
  const shown = chosenDrills(drills, wish, nowMs);
  return (
    <div className="mx-auto w-full max-w-[100rem] px-5 py-4">
      {next !== null && <NextOne drill={next} nowMs={nowMs} />}
      <Filters wish={wish} onChange={setWish} shown={shown.length} total={drills.length} />
      {shown.length === 0 ? (
        <Message kind="empty" title={t('drills.noMatch')}>
          <Button onClick={() => setWish(wholeCatalogue)}>{t('drills.showAll')}</Button>
        </Message>
      ) : (
        <ul
          aria-label={t('drills.title')}
          className="grid grid-cols-[repeat(auto-fill,minmax(17.5rem,1fr))] gap-3"
        >
          {shown.map((drill) => (
            <li key={drill.id} className="contents">
              <DrillCard drill={drill} />
            </li>
          ))}
        </ul>
      )}
    </div>
  );
}

function NextOne({ drill, nowMs }: { readonly drill: DrillSummary; readonly nowMs: number }) {
  const t = useTranslate();
  const say = useLocalText();
  const { go } = useOperations();
  const { days } = practiceOf(drill, nowMs);
  return (
    <section
      aria-label={t('drills.next')}
      className="mb-4 flex flex-wrap items-center gap-x-4 gap-y-2 rounded-lg border border-accent bg-accent-soft px-4 py-3"
    >
      <div className="min-w-0 grow">
        <h2 className="text-md font-semibold">
          {t('drills.next')}
          {t('common.colon')}
          <span className="font-mono text-sm">{drill.id}</span> {say(drill.title)}
        </h2>
        <p className="text-ink-2">
          {days !== null
            ? t('drills.nextStale', { count: days })
            : t(drill.runs === 0 ? 'drills.nextNew' : 'drills.nextUnpassed')}
        </p>
      </div>
      <Button tone="primary" onClick={() => go({ screen: 'drills', drill: drill.id, run: null })}>
        {t('drills.viewBriefing')}
        <ArrowRight size="0.875rem" aria-hidden />
      </Button>
    </section>
  );
}

function Filters(props: {
  readonly wish: CatalogueFilter;
  readonly onChange: (wish: CatalogueFilter) => void;
  readonly shown: number;
  readonly total: number;
}) {
  const t = useTranslate();
  const { wish } = props;
  const change = (part: Partial<CatalogueFilter>) => props.onChange({ ...wish, ...part });
  return (
    <search aria-label={t('drills.filter')} className="mb-3 flex flex-wrap items-center gap-x-3 gap-y-2">
      <TextInput
        type="search"
        aria-label={t('drills.search')}
        placeholder={t('drills.search')}
        value={wish.search}
        onChange={({ target }) => change({ search: target.value })}
        className="w-56"
      />
      <Segmented
        label={t('drills.mode')}
        value={wish.mode ?? 'all'}
        choices={[
          { value: 'all', label: t('drills.allModes') },
          { value: 'active', label: t('drills.active') },
          { value: 'passive', label: t('drills.passive') },
        ]}
        onChoose={(mode) => change({ mode: mode === 'all' ? null : mode })}
      />
      <Select
        aria-label={t('drills.level')}
        value={wish.level ?? ''}
        onChange={({ target }) => change({ level: target.value === '' ? null : Number(target.value) })}
      >
        <option value="">{t('drills.allLevels')}</option>
        {[1, 2, 3, 4, 5].map((level) => (
          <option key={level} value={level}>
            {t('drills.levelOf', { level })}
          </option>
        ))}
      </Select>
      <Switch
        label={t('drills.onlyStale')}
        on={wish.onlyStale}
        onChange={(onlyStale) => change({ onlyStale })}
      />
      <span role="status" className="ml-auto text-ink-3">
        {t('drills.count', { shown: props.shown, total: props.total })}
      </span>
      <Select
        aria-label={t('drills.order')}
        value={wish.order}
        onChange={({ target }) =>
          change({ order: catalogueOrders.find((order) => order === target.value) ?? 'level' })
        }
      >
        {catalogueOrders.map((order) => (
          <option key={order} value={order}>
            {t(orderLabels[order])}
          </option>
        ))}
      </Select>
    </search>
  );
}
