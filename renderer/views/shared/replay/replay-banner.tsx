/** Banner shown during replay: the position, the health at that time and a button back to the live view. */
import { Check, History, Link, Undo2 } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { lacksLeader } from '#api/findings/findings.ts';
import type { Health } from '#api/findings/health.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { Route } from '#renderer/store/route.ts';
import { Button, IconButton } from '#renderer/ui/button.tsx';
import { Tag, type Tone } from '#renderer/ui/tag.tsx';
import { formatHealthSummary } from '../../frame/health-headline.ts';
import { useOperations } from '../context/operations-context.tsx';
import { useFormats } from '../text/use-formats.ts';
import type { Replay } from './use-replay.ts';

const tones: Readonly<Record<Health['level'], Tone>> = {
  healthy: 'ok',
  degraded: 'warn',
  noQuorum: 'bad',
  stopped: 'idle',
};

export function ReplayBanner(props: {
  readonly title: string;
  readonly replay: Replay;
  /** Shown after the timestamp, such as "2 min ago". */
  readonly relativeTime: string;
  readonly link: (atMs: number) => Route;
  readonly children?: ReactNode;
  /** Null if there is no live view to return to. */
  readonly onLeave: (() => void) | null;
}) {
  const t = useTranslate();
  const { clock } = useFormats();
  const { shown, shownAtMs, atMs } = props.replay;
  const displayMs = shownAtMs ?? atMs ?? 0;
  const health = shown?.ensemble.view?.health ?? null;
  const leader = shown?.ensemble.view?.leader ?? null;
  return (
    <section
      aria-label={props.title}
      className="flex min-h-10 shrink-0 flex-wrap items-center gap-x-3 gap-y-1 rounded-lg bg-warn-soft pr-1.5 pl-3 py-1 text-warn"
    >
      <span className="flex items-center gap-1.5 font-semibold whitespace-nowrap">
        <History size="1rem" aria-hidden />
        {props.title}
      </span>
      <time className="font-mono font-semibold whitespace-nowrap">{clock(displayMs)}</time>
      <span className="whitespace-nowrap">{props.relativeTime}</span>
      {health !== null && shown !== null && (
        <Tag tone={tones[health.level]}>
          {leader !== null && lacksLeader(health)
            ? t('replay.awaitsFollowers', { member: leader })
            : formatHealthSummary(t, health, shown.nowMs)}
        </Tag>
      )}
      <span className="min-w-0 grow truncate text-xs">{props.children}</span>
      <CopyLink route={props.link(Math.round(displayMs))} />
      {props.onLeave !== null && (
        <Button tone="primary" icon={<Undo2 size="0.875rem" aria-hidden />} onClick={props.onLeave}>
          {t('replay.goLive')}
        </Button>
      )}
    </section>
  );
}

function CopyLink({ route }: { readonly route: Route }) {
  const t = useTranslate();
  const { shareUrl, copyText } = useOperations();
  const [copied, setCopied] = useState<Route | null>(null);
  const isCopied = JSON.stringify(copied) === JSON.stringify(route);
  return (
    <>
      <span role="status" className="text-xs">
        {isCopied && t('replay.copied')}
      </span>
      <IconButton
        label={t('replay.copyLink')}
        onClick={() => void copyText(shareUrl(route)).then((done) => done && setCopied(route))}
      >
        {isCopied ? <Check size="0.875rem" aria-hidden /> : <Link size="0.875rem" aria-hidden />}
      </IconButton>
    </>
  );
}
