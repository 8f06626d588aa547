/** The console's connection status: a top-bar indicator, and a banner while disconnected. */
import { Cable, PlugZap, Unplug } from 'lucide-react';
import { stopwatch } from '#renderer/format/time.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectConnection, selectIsPractice, selectName, selectNow } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Banner } from '#renderer/ui/banner.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { FactList } from '#renderer/ui/fact-list.tsx';
import { Popover } from '#renderer/ui/popover.tsx';
import { CodeText } from '../shared/text/code-text.tsx';
import { useAge } from '../shared/text/use-age.ts';
import { useFormats } from '../shared/text/use-formats.ts';
import { useInstanceTitle, useLocalInstances } from './use-local-instances.ts';

const shownMax = 3;

const styles = {
  connected: { icon: Cable, color: 'text-ok', label: 'connection.connected' },
  reconnecting: { icon: Unplug, color: 'text-bad', label: 'connection.lost' },
  connecting: { icon: PlugZap, color: 'text-ink-3', label: 'connection.connecting' },
} as const;

export function ConnectionState() {
  const t = useTranslate();
  const { kind } = useSelect(selectConnection);
  const {
    icon: Icon,
    color,
    label,
  } = kind === 'connected' || kind === 'reconnecting' ? styles[kind] : styles.connecting;
  const isUneventful = useSelect((state) => selectIsPractice(state) && state.run.outages === 0);
  if (isUneventful && kind === 'connected') return null;
  return (
    <Popover
      label={t('connection.title')}
      align="end"
      trigger={
        <button
          type="button"
          title={t(label)}
          className="flex h-7 shrink-0 items-center rounded-md px-1.5 hover:bg-hover"
        >
          <Icon size="1rem" className={color} aria-hidden />
          <span className="sr-only" role="status">
            {t(label)}
          </span>
        </button>
      }
    >
      <h2 className="mb-2 font-medium">{t(label)}</h2>
      <History />
    </Popover>
  );
}

function History() {
  const t = useTranslate();
  const ageOf = useAge();
  const { elapsed, dateTime } = useFormats();
  const { facts, connectedAtMs, outages, lastOutage, gaps, lastGapAtMs } = useSelect((state) => state.run);
  if (facts === null) return <p>{t('connection.notConnected')}</p>;
  const outage =
    lastOutage === null
      ? t('common.none')
      : t('connection.outages', {
          count: outages,
          span: elapsed(lastOutage.toMs - lastOutage.fromMs),
          age: ageOf(lastOutage.toMs),
        });
  return (
    <FactList
      facts={[
        { name: t('connection.since'), value: dateTime(connectedAtMs) },
        { name: t('connection.instance'), value: dateTime(facts.startedAtMs) },
        ...(facts.purpose === 'foreign'
          ? []
          : [{ name: t('connection.dataFolder'), value: facts.dataFolder, mono: true }]),
        { name: t('connection.disconnections'), value: outage },
        {
          name: t('connection.gaps'),
          value:
            gaps === 0
              ? t('common.none')
              : t('connection.resynced', { count: gaps, age: ageOf(lastGapAtMs) }),
        },
      ]}
    />
  );
}

const reconnectedBannerMs = 8_000;
/** A killed instance sends no shutdown notice. After this long, offer to switch to another ensemble. */
const presumedStoppedMs = 5_000;

export function ConnectionBanner() {
  const t = useTranslate();
  const { elapsed } = useFormats();
  const connection = useSelect(selectConnection);
  const hasView = useSelect((state) => selectName(state) !== null);
  const lastOutage = useSelect((state) => state.run.lastOutage);
  const purpose = useSelect((state) => state.run.facts?.purpose ?? null);
  const nowMs = useSelect(selectNow);
  if (
    connection.kind === 'connected' &&
    lastOutage !== null &&
    nowMs - lastOutage.toMs < reconnectedBannerMs
  ) {
    const age = elapsed(lastOutage.toMs - lastOutage.fromMs);
    return (
      <Banner tone="info">
        {lastOutage.anotherRun
          ? t('connection.instanceRestarted', { age })
          : t('connection.reconnected', { age })}
      </Banner>
    );
  }
  if (connection.kind !== 'reconnecting') return null;
  const { closing, sinceMs, retryAtMs } = connection;
  const age = elapsed(nowMs - sinceMs);
  const mayHaveStopped = closing || nowMs - sinceMs > presumedStoppedMs;
  if (closing && purpose !== null && purpose !== 'ensemble')
    return (
      <Banner tone="info" action={<SwitchEnsembleButtons />}>
        {purpose === 'drill'
          ? t('ensembles.drillEnded', { age })
          : purpose === 'rehearsal'
            ? t('rehearsal.ended')
            : t('remote.closed', { age })}
      </Banner>
    );
  const message = hasView
    ? closing
      ? t('connection.closing', { age })
      : t('connection.stale', { age })
    : t('connection.notConnected');
  return (
    <Banner tone="bad" action={mayHaveStopped && <SwitchEnsembleButtons />}>
      {message}{' '}
      {closing ? (
        <CodeText text={t('connection.startAgain')} />
      ) : (
        t('connection.retryIn', { span: stopwatch(Math.max(0, retryAtMs - nowMs)) })
      )}
    </Banner>
  );
}

/** Buttons for switching to another local ensemble after the current instance has stopped. */
function SwitchEnsembleButtons() {
  const t = useTranslate();
  const titleOf = useInstanceTitle();
  const { instances, others, goTo } = useLocalInstances();
  // List drill ensembles last because they are temporary.
  const sorted = others.toSorted((a, b) => Number(a.drill !== null) - Number(b.drill !== null));
  return sorted.slice(0, shownMax).map((instance) => (
    <Button
      key={instance.dataFolder}
      title={instance.dataFolder}
      className="shrink-0"
      onClick={() => goTo(instance)}
    >
      {t('ensembles.goTo', { name: titleOf(instance, instances) })}
    </Button>
  ));
}
