/** Result of the workload's consistency check: a summary, and a dialog with details and any counterexample. */

import { CircleCheck, CircleHelp, OctagonX } from 'lucide-react';
import { useRef, useState } from 'react';
import { isLossKnown, lostTotal, type WorkloadVerdict } from '#api/workload/workload.ts';
import { escapeControls } from '#base/command-text.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { Dialog } from '#renderer/ui/dialog.tsx';
import { type Fact, FactList } from '#renderer/ui/fact-list.tsx';
import { ScrollRegion } from '#renderer/ui/scroll-region.tsx';
import { ServerText } from '../shared/text/server-text.tsx';
import { useFormats } from '../shared/text/use-formats.ts';

const maxListedLostWrites = 100;

const styles = {
  kept: { icon: CircleCheck, colors: 'bg-ok-soft text-ok', label: 'verdict.passed' },
  broken: { icon: OctagonX, colors: 'bg-bad-soft text-bad', label: 'verdict.violated' },
  unknown: { icon: CircleHelp, colors: 'bg-warn-soft text-warn', label: 'verdict.unknown' },
} as const;

function outcomeOf(verdict: WorkloadVerdict): keyof typeof styles {
  const { lostCount, lostByCut, phantom, duplicate, broken, linearizability, unjudged } = verdict;
  const hasViolation = lostCount > lostByCut || phantom > 0 || duplicate > 0 || broken.length > 0;
  const applicationLoss = verdict.application?.lostCount;
  if (hasViolation || (applicationLoss ?? 0) > 0 || linearizability.verdict === 'illegal') return 'broken';
  return linearizability.verdict === 'unknown' || unjudged > 0 || applicationLoss === null
    ? 'unknown'
    : 'kept';
}

export function VerdictSummary(props: { readonly verdict: WorkloadVerdict; readonly atMs: number }) {
  const t = useTranslate();
  const { dateTime } = useFormats();
  const button = useRef<HTMLButtonElement>(null);
  const [open, setOpen] = useState(false);
  const { verdict, atMs } = props;
  const { icon: Icon, colors, label } = styles[outcomeOf(verdict)];
  return (
    <section aria-label={t('verdict.title')} className={`rounded-md px-3 py-2 ${colors}`}>
      <p role="status" className="flex items-start gap-2 font-medium">
        <Icon size="1rem" className="mt-0.5 shrink-0" aria-hidden />
        {t(label)}
      </p>
      {verdict.application && (
        <p className="mt-1 text-xs wrap-anywhere">
          <ServerText text={verdict.application.summary} />
        </p>
      )}
      <div className="mt-1 flex items-end justify-between gap-2">
        <p className="text-xs">
          {t('verdict.acknowledged', { count: verdict.acknowledged })}{' '}
          {isLossKnown(verdict)
            ? t('verdict.lost', { count: lostTotal(verdict) })
            : t('fact.unverified', { count: verdict.unjudged })}
        </p>
        <Button ref={button} onClick={() => setOpen(true)}>
          {t('verdict.details')}
        </Button>
      </div>
      <Dialog
        title={`${t('verdict.title')}, ${dateTime(atMs)}`}
        closeLabel={t('common.close')}
        open={open}
        size="wide"
        returnTo={button}
        onClose={() => setOpen(false)}
      >
        <Verdict verdict={verdict} />
      </Dialog>
    </section>
  );
}

export const linearizabilityLabels = {
  ok: 'verdict.linearizable.ok',
  illegal: 'verdict.linearizable.illegal',
  unknown: 'verdict.linearizable.unknown',
} as const;

function Verdict({ verdict }: { readonly verdict: WorkloadVerdict }) {
  const t = useTranslate();
  const { count, duration } = useFormats();
  const { linearizability, broken, unread } = verdict;
  const facts: readonly Fact[] = [
    { name: t('verdict.fact.acknowledged'), value: count(verdict.acknowledged) },
    {
      name: t('verdict.fact.lost'),
      value: isLossKnown(verdict) ? count(lostTotal(verdict)) : t('common.unknown'),
    },
    ...(verdict.lostCount === 0
      ? []
      : [
          { name: t('verdict.fact.lostByCut'), value: count(verdict.lostByCut) },
          { name: t('verdict.fact.lostSpan'), value: duration(verdict.lostSpanMs) },
        ]),
    { name: t('verdict.fact.unknown'), value: count(verdict.unknown) },
    { name: t('verdict.fact.resurrected'), value: count(verdict.resurrected) },
    { name: t('verdict.fact.refused'), value: count(verdict.refused - verdict.failed) },
    { name: t('verdict.fact.failed'), value: count(verdict.failed) },
    { name: t('verdict.fact.phantom'), value: count(verdict.phantom) },
    { name: t('verdict.fact.duplicate'), value: count(verdict.duplicate) },
    { name: t('verdict.fact.unverified'), value: count(verdict.unjudged) },
    { name: t('verdict.fact.read'), value: count(verdict.read) },
    { name: t('verdict.fact.linearizable'), value: t(linearizabilityLabels[linearizability.verdict]) },
  ];
  return (
    <div className="flex flex-col gap-4">
      <FactList facts={facts} />
      {verdict.application && (
        <p>
          <ServerText text={verdict.application.summary} />{' '}
          <span className="font-mono text-xs">{verdict.application.lost.join(', ')}</span>
        </p>
      )}
      <p className="text-xs text-ink-2">
        <ServerText text={linearizability.summary} />
      </p>
      {linearizability.counterExample !== null && <Counterexample svg={linearizability.counterExample} />}
      {broken.length + unread.length > 0 && (
        <ul className="list-disc pl-4">
          {[...broken, ...unread].map((message) => (
            <li key={String(message)}>
              <ServerText text={message} />
            </li>
          ))}
        </ul>
      )}
      {verdict.lost.length > 0 && <LostWrites verdict={verdict} />}
    </div>
  );
}

/** Embedded as an image, so that the styles in the checker's SVG cannot affect the page. */
function Counterexample({ svg }: { readonly svg: string }) {
  const t = useTranslate();
  return (
    <ScrollRegion
      label={t('verdict.counterexample')}
      className="overflow-x-auto rounded-md border border-line bg-[white] p-2"
    >
      <img
        src={`data:image/svg+xml;charset=utf-8,${encodeURIComponent(svg)}`}
        alt={t('verdict.counterexample')}
        className="max-w-none"
      />
    </ScrollRegion>
  );
}

function LostWrites({ verdict }: { readonly verdict: WorkloadVerdict }) {
  const t = useTranslate();
  const { clock } = useFormats();
  const shown = verdict.lost.slice(0, maxListedLostWrites);
  return (
    <ScrollRegion label={t('verdict.lostWrites')} className="max-h-60 overflow-y-auto">
      <table className="w-full text-left text-xs">
        <caption className="pb-1 text-left font-medium">
          {t('verdict.lostShown', { shown: shown.length, count: lostTotal(verdict) })}
        </caption>
        <thead className="text-ink-3">
          <tr>
            <th className="pr-3 font-medium">{t('verdict.column.path')}</th>
            <th className="pr-3 font-medium">{t('verdict.column.serial')}</th>
            <th className="pr-3 font-medium">zxid</th>
            <th className="font-medium">{t('verdict.column.at')}</th>
          </tr>
        </thead>
        <tbody className="font-mono">
          {shown.map(({ path, serial, zxid, acknowledgedAtMs }) => (
            <tr key={`${zxid} ${path}`} className="border-t border-line">
              <td className="py-0.5 pr-3 break-all">{escapeControls(path)}</td>
              <td className="pr-3">{serial}</td>
              <td className="pr-3">0x{BigInt(zxid).toString(16)}</td>
              <td>{clock(acknowledgedAtMs)}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </ScrollRegion>
  );
}
