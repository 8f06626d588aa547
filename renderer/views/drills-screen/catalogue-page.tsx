/** Drill catalogue: the surprise, campaigns and the table of drills. */
import { Shuffle } from 'lucide-react';
import { useState } from 'react';
import type { DrillSummary } from '#api/drills/drills.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { LabelKey } from '#renderer/i18n/translate.ts';
import { selectEngine, selectNow, selectPreferences } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { Select, TextInput } from '#renderer/ui/field.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { Segmented } from '#renderer/ui/segmented.tsx';
import { Switch } from '#renderer/ui/switch.tsx';
import { CommandError } from '../shared/commands/command-error.tsx';
import { useQuery } from '../shared/commands/use-query.ts';
import { useOperations } from '../shared/context/operations-context.tsx';
import { CampaignsSection } from './campaigns-section.tsx';
import {
  type CatalogueFilter,
  type CatalogueOrder,
  catalogueOrders,
  defaultFilter,
  filterDrills,
} from './catalogue-order.ts';
import { engineChoices, engineLabels } from './drill-engine.tsx';
import { DrillListPage } from './drill-list-page.tsx';
import { DrillTable } from './drill-table.tsx';
import { LevelSelect } from './level-select.tsx';
import { PracticeModePicker } from './practice-mode.tsx';
import { useStartDrill } from './use-start-drill.ts';

const orderLabels: Readonly<Record<CatalogueOrder, LabelKey>> = {
  level: 'drills.order.level',
  stalest: 'drills.order.stalest',
  weakest: 'drills.order.weakest',
  title: 'drills.order.title',
};

/** The rows that fit the first screen. */
const firstRowsMax = 10;

export function CataloguePage({ showsCampaigns }: { readonly showsCampaigns: boolean }) {
  return (
    <DrillListPage tab="catalogue">
      {(drills) => <Catalogue drills={drills} showsCampaigns={showsCampaigns} />}
    </DrillListPage>
  );
}

function Catalogue({
  drills,
  showsCampaigns,
}: {
  readonly showsCampaigns: boolean;
  readonly drills: readonly DrillSummary[];
}) {
  const t = useTranslate();
  const nowMs = useSelect(selectNow);
  const { setPreferences } = useOperations();
  const { surprise } = useSelect(selectPreferences);
  const [ownFilter, setOwnFilter] = useState<CatalogueFilter>(defaultFilter);
  const [isExpanded, setExpanded] = useState(false);
  // The engine and the level select both the listed drills and the surprise.
  const filter = { ...ownFilter, engine: surprise.engine, level: surprise.level };
  const setFilter = (changed: CatalogueFilter) => {
    const { engine, level } = changed;
    setOwnFilter(changed);
    if (engine !== filter.engine || level !== filter.level)
      setPreferences({ surprise: { ...surprise, engine, level } });
  };
  // The scores differ between the engines.
  const listed =
    useQuery('drill.list', filter.engine === null ? {} : { engine: filter.engine }).query.last?.value ??
    drills;
  const visible = filterDrills(listed, filter, nowMs);
  return (
    <div className="w-full p-4">
      <SurprisePanel />
      <CampaignsSection drills={drills} isOpen={showsCampaigns} />

      <Filters filter={filter} onChange={setFilter} shown={visible.length} total={drills.length} />

      {visible.length === 0 ? (
        <Message kind="empty" title={t('drills.noMatch')}>
          <Button onClick={() => setFilter(defaultFilter)}>{t('drills.showAll')}</Button>
        </Message>
      ) : (
        <DrillTable drills={isExpanded ? visible : visible.slice(0, firstRowsMax)} />
      )}
      {!isExpanded && visible.length > firstRowsMax && (
        <Button className="mt-2" onClick={() => setExpanded(true)}>
          {t('drills.showMore', { count: visible.length - firstRowsMax })}
        </Button>
      )}
    </div>
  );
}

function Filters(props: {
  readonly filter: CatalogueFilter;
  readonly onChange: (filter: CatalogueFilter) => void;
  readonly shown: number;
  readonly total: number;
}) {
  const t = useTranslate();
  const { filter } = props;
  const change = (patch: Partial<CatalogueFilter>) => props.onChange({ ...filter, ...patch });
  return (
    <search aria-label={t('drills.filter')} className="mb-2 flex flex-wrap items-center gap-2">
      <TextInput
        type="search"
        aria-label={t('drills.search')}
        placeholder={t('drills.search')}
        value={filter.search}
        onChange={({ target }) => change({ search: target.value })}
        className="w-28 grow"
      />
      <Select
        aria-label={t('drills.mode')}
        value={filter.mode ?? ''}
        onChange={({ target: { value } }) =>
          change({
            mode: value === 'automatic' || value === 'manual' ? value : null,
          })
        }
        className="w-32"
      >
        <option value="">{t('drills.anyRecovery')}</option>
        <option value="automatic">{t('drills.automatic')}</option>
        <option value="manual">{t('drills.manual')}</option>
      </Select>
      <Segmented
        label={t('drills.engine')}
        value={filter.engine ?? 'all'}
        choices={[{ value: 'all', label: t('drills.allEngines') }, ...engineChoices]}
        onChoose={(engine) => change({ engine: engine === 'all' ? null : engine })}
      />
      <LevelSelect label={t('drills.level')} level={filter.level} onChoose={(level) => change({ level })} />
      <Switch
        label={t('drills.onlyStale')}
        on={filter.onlyStale}
        onChange={(onlyStale) => change({ onlyStale })}
      />
      <span role="status" className="ml-auto text-ink-3">
        {t('drills.count', { shown: props.shown, total: props.total })}
      </span>
      <Select
        aria-label={t('drills.order')}
        className="w-36"
        value={filter.order}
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

/** Starts a drill that the server picks and conceals until the debrief. */
function SurprisePanel() {
  const t = useTranslate();
  const { state, start, isStarting, isBusy } = useStartDrill();
  const { setPreferences } = useOperations();
  const { surprise } = useSelect(selectPreferences);
  const ownEngine = useSelect(selectEngine);
  const { unassisted, level } = surprise;
  const engine = surprise.engine ?? ownEngine;

  return (
    <section
      aria-label={t('surprise.title')}
      className="mb-2 rounded-lg border border-line bg-surface px-3 py-1.5"
    >
      <div className="flex flex-wrap items-center gap-x-3 gap-y-2">
        <div className="flex min-w-0 grow basis-72 flex-wrap items-baseline gap-x-3">
          <h2 className="text-md font-semibold">{t('surprise.title')}</h2>
          <p className="text-ink-2">{t('surprise.help')}</p>
        </div>
        <span className="text-ink-2">
          {engineLabels[engine]} · {level === null ? t('drills.allLevels') : t('drills.levelOf', { level })}
        </span>
        <PracticeModePicker
          unassisted={unassisted}
          onChoose={(unassisted) => setPreferences({ surprise: { ...surprise, unassisted } })}
        />

        <Button
          changes
          icon={<Shuffle size="0.875rem" aria-hidden />}
          disabled={isStarting || isBusy}
          onClick={() => void start({ engine, unassisted, ...(level === null ? {} : { level }) })}
        >
          {t(isStarting ? 'start.creating' : 'surprise.start')}
        </Button>
      </div>
      <CommandError state={state} className="mt-1.5" />
    </section>
  );
}
