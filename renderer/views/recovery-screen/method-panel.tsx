/** Shared layout of a recovery method: purpose, progress and checklist. */

import { type ReactNode, useEffect, useRef } from 'react';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Checklist } from '#renderer/ui/checklist.tsx';
import { Panel } from '#renderer/ui/panel.tsx';
import { type MethodStep, markLaterSteps, toChecklist } from './step.ts';

export function MethodPanel(props: {
  readonly title: string;
  readonly purpose: string;
  readonly steps: readonly MethodStep[];
  /** Rendered above the steps. */
  readonly children?: ReactNode;
}) {
  const t = useTranslate();
  const steps = markLaterSteps(props.steps);
  const done = steps.filter(({ state }) => state === 'done' || state === 'itself').length;
  const list = useRef<HTMLDivElement>(null);
  const current = steps.findIndex(({ state }) => state === 'now' || state === 'running');
  useEffect(() => {
    if (current !== -1)
      list.current?.querySelector('[aria-current=step]')?.scrollIntoView({ block: 'nearest' });
  }, [current]);
  return (
    <Panel
      title={props.title}
      aside={
        <span aria-live="polite" className="text-xs whitespace-nowrap text-ink-3">
          {t('recovery.stepsDone', { done, total: steps.length })}
        </span>
      }
    >
      <p className="px-3 pb-3 text-ink-2">{props.purpose}</p>
      {props.children !== undefined && <div className="px-3 pb-3">{props.children}</div>}
      <div ref={list}>
        <Checklist label={props.title} steps={toChecklist(t, steps)} />
      </div>
    </Panel>
  );
}
