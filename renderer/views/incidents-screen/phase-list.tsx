/** The phases of a plan as a checklist, in which the current one is open. */
import type { ReactNode } from 'react';
import type { IncidentPhase, IncidentProgress } from '#api/outage/incidents.ts';
import { phaseTitles } from '#features/production/outage/diagnosis/report/labels.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { Checklist } from '#renderer/ui/checklist.tsx';
import { Panel } from '#renderer/ui/panel.tsx';
import { ScrollRegion } from '#renderer/ui/scroll-region.tsx';
import { Tag } from '#renderer/ui/tag.tsx';
import { ServerText } from '../shared/text/server-text.tsx';

const states = {
  pending: ['later', 'incident.pending'],
  running: ['running', 'command.running'],
  done: ['done', 'incident.phaseDone'],
  ticked: ['done', 'incident.phaseTicked'],
  shared: ['done', 'incident.phaseShared'],
  failed: ['failed', 'incident.phaseFailed'],
} as const;

export function PhaseList({
  progress: { plan, ending },
  controls,
}: {
  readonly progress: IncidentProgress;
  readonly controls: (phase: IncidentPhase, isCurrent: boolean) => ReactNode;
}) {
  const t = useTranslate();
  const localize = useLocalize();
  const phases = plan?.phases ?? [];
  const current = phases.find(({ state }) => states[state][0] !== 'done' && ending?.outcome !== 'verified');
  const steps = phases.map((phase, index) => {
    const [state, label] = states[phase.state];
    const own = controls(phase, phase === current);
    const isAdvice = phase.steps.length > 0 && phase.steps.every(({ action }) => action === 'advice');
    return {
      key: phase.name,
      title: `${index + 1}. ${localize(phaseTitles[isAdvice ? 'repair' : phase.name])}`,
      why: localize(phase.text).replaceAll('`', ''),
      state: phase === current && state === 'later' ? ('now' as const) : state,
      stateLabel: state === 'done' ? '' : t(label),
      ...(state === 'done' && {
        evidence: { kind: phase.state === 'done' ? 'measured' : 'word', label: t(label) } as const,
      }),
      content:
        own || phase.output.length > 0 ? (
          <>
            <Output output={phase.output} />
            {own}
          </>
        ) : undefined,
    };
  });
  return <Checklist label={t('incident.phases')} steps={steps} />;
}

export function EarlierPhases({ phases }: { readonly phases: readonly IncidentPhase[] }) {
  const t = useTranslate();
  if (phases.length === 0) return null;
  return (
    <Panel title={t('incident.earlierPhases')}>
      <ol className="flex flex-col gap-1.5 px-3 pb-3 text-xs text-ink-2">
        {[...phases.entries()].map(([position, { state, text }]) => (
          <li key={position} className="flex items-baseline gap-2">
            <Tag tone={state === 'failed' ? 'bad' : 'ok'}>{t(states[state][1])}</Tag>
            <span className="min-w-0 break-words">
              <ServerText text={text} />
            </span>
          </li>
        ))}
      </ol>
    </Panel>
  );
}

function Output({ output }: Pick<IncidentPhase, 'output'>) {
  const t = useTranslate();
  if (output.length === 0) return null;
  // The reversed direction keeps the last line in view.
  return (
    <ScrollRegion
      label={t('incident.output')}
      className="mb-2 flex max-h-32 flex-col-reverse overflow-y-auto rounded-md bg-sunken px-3 py-2 text-xs"
    >
      <div>
        {[...output.entries()].map(([position, step]) => (
          <div key={position}>
            <ServerText text={step.text} />
            <pre className="pl-3 font-mono break-all whitespace-pre-wrap text-ink-2">{step.output}</pre>
          </div>
        ))}
      </div>
    </ScrollRegion>
  );
}
