/** The Schedule tab. Schedules run on the server and continue after the window closes. */

import { Play, Square, Trash2 } from 'lucide-react';
import { faultCatalogue } from '#api/faults/catalogue.ts';
import type { FaultSchedule, ScheduleView } from '#api/faults/fault-plans.ts';
import { faultSchedule } from '#api/faults/fault-plans.ts';
import type { FaultRequest } from '#api/faults/faults.ts';
import { stopwatch } from '#renderer/format/time.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectIsLive, selectNow } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button, IconButton } from '#renderer/ui/button.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { Field, TextInput } from '#renderer/ui/field.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { useCommand } from '../shared/commands/use-command.ts';
import { useQuery } from '../shared/commands/use-query.ts';
import { FailureText } from '../shared/text/failure-text.tsx';
import { ServerText } from '../shared/text/server-text.tsx';
import { useFormats } from '../shared/text/use-formats.ts';

export interface ScheduleDraft {
  readonly steps: readonly FaultRequest[];
  /** Raw input, in seconds. */
  readonly pause: string;
  readonly rounds: string;
}

export const emptySchedule: ScheduleDraft = { steps: [], pause: '30', rounds: '3' };

export function ScheduleTab(props: {
  readonly draft: ScheduleDraft;
  readonly onChange: (draft: ScheduleDraft) => void;
}) {
  const { query, refetch } = useQuery('faultSchedule.read', {}, { everyMs: 1_000 });
  const view = query.last?.value ?? null;
  return (
    <div className="flex min-h-0 grow flex-col gap-4 overflow-y-auto px-4 py-3">
      {view !== null && <Progress view={view} onEnd={refetch} />}
      {view?.state !== 'running' && <Setup {...props} onStart={refetch} />}
    </div>
  );
}

const states = {
  running: 'schedule.running',
  done: 'schedule.done',
  halted: 'schedule.halted',
  stuck: 'schedule.stuck',
} as const;

function Progress({ view, onEnd }: { readonly view: ScheduleView; readonly onEnd: () => void }) {
  const t = useTranslate();
  const nowMs = useSelect(selectNow);
  const stopping = useCommand('faultSchedule.stop');
  const { schedule, state, round, step, nextAtMs, injected, skipped, problem } = view;
  const isRunning = state === 'running';
  return (
    <section
      aria-label={t('schedule.title')}
      className={classNames('rounded-lg border px-3 py-2', isRunning ? 'border-bad' : 'border-line')}
    >
      <div className="flex flex-wrap items-center gap-3">
        <p role="status" className="font-medium">
          {t(states[state])}
        </p>
        <p className="text-ink-2">
          {t('schedule.progress', {
            round: round + 1,
            rounds: schedule.rounds,
            injected,
            total: schedule.rounds * schedule.steps.length,
          })}
        </p>
        {isRunning && nextAtMs !== null && (
          <p className="text-ink-2">
            {t('schedule.nextIn', { span: stopwatch(Math.max(0, nextAtMs - nowMs)) })}
          </p>
        )}
        {isRunning && (
          <Button
            changes
            tone="danger"
            className="ml-auto"
            disabled={stopping.state.kind === 'running'}
            icon={<Square size="0.75rem" aria-hidden />}
            onClick={() => void stopping.send({}).then(onEnd)}
          >
            {t('schedule.stop')}
          </Button>
        )}
      </div>
      <Steps steps={schedule.steps} current={isRunning ? step : null} />
      {skipped > 0 && (
        <p className="mt-1 text-xs text-warn">
          {t('schedule.skipped', { count: skipped })} {problem !== null && <ServerText text={problem} />}
        </p>
      )}
    </section>
  );
}

function Steps(props: {
  readonly steps: readonly FaultRequest[];
  readonly current: number | null;
  readonly onRemove?: (position: number) => void;
}) {
  const t = useTranslate();
  const localize = useLocalize();
  const { elapsed } = useFormats();
  return (
    <ol className="mt-2 flex flex-col gap-1">
      {props.steps.map((request, position) => (
        <li
          // biome-ignore lint/suspicious/noArrayIndexKey: steps can be identical, so only the index is unique.
          key={position}
          {...(props.current === position ? { 'aria-current': 'step' } : {})}
          className={classNames(
            'flex items-center gap-2 rounded-md px-2 py-1',
            props.current === position ? 'bg-bad-soft font-medium' : 'bg-sunken',
          )}
        >
          <span className="w-4 text-right text-xs text-ink-3">{position + 1}</span>
          {localize(faultCatalogue[request.fault.kind].texts.title)}
          <span className="text-xs text-ink-2">→ {request.target}</span>
          <span className="ml-auto text-xs text-ink-2">{elapsed(request.durationMs ?? 0)}</span>
          {props.onRemove !== undefined && (
            <IconButton label={t('schedule.remove')} onClick={() => props.onRemove?.(position)}>
              <Trash2 size="0.875rem" aria-hidden />
            </IconButton>
          )}
        </li>
      ))}
    </ol>
  );
}

function Setup(props: {
  readonly draft: ScheduleDraft;
  readonly onChange: (draft: ScheduleDraft) => void;
  readonly onStart: () => void;
}) {
  const t = useTranslate();
  const live = useSelect(selectIsLive);
  const starting = useCommand('faultSchedule.start');
  const { draft, onChange } = props;
  if (draft.steps.length === 0)
    return <Message kind="empty" title={t('schedule.empty')} detail={t('schedule.emptyHelp')} />;
  const parsed = faultSchedule.safeParse({
    steps: draft.steps,
    pauseMs: Math.round(Number(draft.pause || Number.NaN) * 1_000),
    rounds: Number(draft.rounds || Number.NaN),
  });
  const start = async (schedule: FaultSchedule) => {
    const started = await starting.send(schedule);
    if (started.ok) props.onStart();
  };
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        if (parsed.success) void start(parsed.data);
      }}
    >
      <p className="text-ink-2">{t('schedule.help')}</p>
      <Steps
        steps={draft.steps}
        current={null}
        onRemove={(position) =>
          onChange({ ...draft, steps: draft.steps.filter((_, index) => index !== position) })
        }
      />
      <div className="mt-3 flex flex-wrap items-start gap-3">
        <Field
          label={t('schedule.pause')}
          help={t('schedule.pauseHelp')}
          control={(ids) => (
            <TextInput
              {...ids}
              inputMode="decimal"
              value={draft.pause}
              onChange={({ target }) => onChange({ ...draft, pause: target.value })}
              className="w-32"
            />
          )}
        />
        <Field
          label={t('schedule.rounds')}
          help={t('schedule.roundsHelp')}
          control={(ids) => (
            <TextInput
              {...ids}
              inputMode="numeric"
              value={draft.rounds}
              onChange={({ target }) => onChange({ ...draft, rounds: target.value })}
              className="w-32"
            />
          )}
        />
        <Button
          changes
          type="submit"
          tone="danger"
          className="mt-[1.375rem]"
          disabled={!parsed.success || !live || starting.state.kind === 'running'}
          icon={<Play size="0.75rem" aria-hidden />}
        >
          {t('schedule.start')}
        </Button>
      </div>
      {!parsed.success && <p className="text-xs text-bad">{t('schedule.invalid')}</p>}
      {starting.state.kind === 'failed' && (
        <div role="alert" className="text-bad">
          <FailureText failure={starting.state.failure} />
        </div>
      )}
    </form>
  );
}
