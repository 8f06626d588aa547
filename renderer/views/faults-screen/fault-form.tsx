/** Form that configures, previews and injects a fault. */

import { CalendarPlus, Dices, Zap } from 'lucide-react';
import { useState } from 'react';
import { faultCatalogue } from '#api/faults/catalogue.ts';
import { availableFields, faultRefusal } from '#api/faults/fault-support.ts';
import type { FaultRequest } from '#api/faults/faults.ts';
import { capitalize } from '#i18n/template.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectEngine, selectIsLive } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button, IconButton } from '#renderer/ui/button.tsx';
import { Field, Select, TextInput } from '#renderer/ui/field.tsx';
import { CommandError } from '../shared/commands/command-error.tsx';
import { type CommandState, useCommand } from '../shared/commands/use-command.ts';
import { useLightTraffic } from '../shared/commands/use-light-traffic.ts';
import { useFormats } from '../shared/text/use-formats.ts';
import { ClientFaultForm } from './client-fault-form.tsx';
import { FaultChooser } from './fault-chooser.tsx';
import { type FaultDraft, newDraft, parseDraft } from './fault-draft.ts';
import { FaultPreview, FaultRefusal } from './fault-preview.tsx';
import { randomSeed } from './seed.ts';
import { SettingInput } from './setting-input.tsx';
import { TargetPicker } from './target-picker.tsx';

const second = 1_000;
const minute = 60 * second;
const durations = [5 * second, 10 * second, 30 * second, minute, 5 * minute, 30 * minute] as const;

/** A step of a schedule must end by itself. */
const scheduledDurationMs = 30 * second;

interface FormProps {
  readonly draft: FaultDraft;
  readonly onChange: (draft: FaultDraft) => void;
  readonly onInjected: () => void;
  readonly onSchedule?: (request: FaultRequest) => void;
}

export function FaultPicker(props: FormProps) {
  const { kind, values, ...common } = props.draft;
  return (
    <div className="flex min-h-0 min-w-0 grow">
      <FaultChooser value={kind} onChoose={(chosen) => props.onChange(newDraft(chosen, common))} />
      {kind === 'client' ? (
        <div className="min-w-0 grow overflow-y-auto px-4 py-3">
          <ClientFaultForm target={common.target} onInjected={props.onInjected} />
        </div>
      ) : (
        <FaultForm key={kind} {...props} />
      )}
    </div>
  );
}

/** Starts the traffic first. If that fails, the next attempt injects the fault without it. */
function useInjection(onInjected: () => void) {
  const injecting = useCommand('fault.inject');
  const startTraffic = useLightTraffic();
  const [traffic, setTraffic] = useState<CommandState<null>>({ kind: 'idle' });
  async function send(request: FaultRequest): Promise<void> {
    setTraffic({ kind: 'running' });
    const failure = traffic.kind === 'failed' ? null : await startTraffic();
    setTraffic(failure === null ? { kind: 'idle' } : { kind: 'failed', failure });
    const injected = failure === null ? await injecting.send(request) : null;
    if (injected?.ok && injected.value.members.length > 0) onInjected();
  }
  return { ...injecting, send, traffic };
}

function FaultForm(props: FormProps) {
  const t = useTranslate();
  const localize = useLocalize();
  const live = useSelect(selectIsLive);
  const injecting = useInjection(props.onInjected);
  const { draft, onChange } = props;
  const parsed = parseDraft(draft);
  const invalid = parsed.kind === 'invalid' ? parsed.fields : new Set<string>();
  const change = (changed: Partial<FaultDraft>) => {
    injecting.clear();
    onChange({ ...draft, ...changed });
  };
  const engine = useSelect(selectEngine);
  const refusal = parsed.kind === 'request' ? faultRefusal(engine, parsed.request.fault) : null;
  const request = parsed.kind === 'request' && refusal === null ? parsed.request : null;
  const isRunning = injecting.state.kind === 'running' || injecting.traffic.kind === 'running';
  return (
    <form
      aria-label={localize(faultCatalogue[draft.kind].texts.title)}
      className="flex min-h-0 min-w-0 grow flex-col overflow-y-auto"
      onSubmit={(event) => {
        event.preventDefault();
        if (request !== null) void injecting.send(request);
      }}
    >
      <div className="min-h-36 grow overflow-y-auto px-4 py-3">
        <h2 className="text-lg font-semibold">{localize(faultCatalogue[draft.kind].texts.title)}</h2>
        <p className="text-ink-2">{capitalize(localize(faultCatalogue[draft.kind].texts.what))}</p>
        <div className="mt-2 mb-1 flex flex-wrap gap-x-4 gap-y-1">
          <Field
            label={t('faults.target')}
            control={({ id }) => (
              <TargetPicker id={id} value={draft.target} onChange={(target) => change({ target })} />
            )}
          />
          <Timing draft={draft} invalid={invalid} onChange={change} />
        </div>
        <div className="grid grid-cols-[repeat(auto-fill,minmax(10.5rem,1fr))] gap-x-4 gap-y-1">
          <Settings draft={draft} invalid={invalid} onChange={change} />
        </div>
        <Advanced draft={draft} invalid={invalid} onChange={change} />
      </div>
      <div className="flex shrink-0 flex-col gap-2 border-t border-line px-4 py-3">
        {refusal === null ? <FaultPreview request={request} /> : <FaultRefusal reason={refusal} />}
        <CommandError state={injecting.traffic.kind === 'failed' ? injecting.traffic : injecting.state} />
        {injecting.traffic.kind === 'failed' && <p>{t('faults.withoutTraffic')}</p>}
        <div className="flex flex-wrap items-center justify-end gap-2">
          {injecting.state.kind === 'done' && (
            <p role="status" className="mr-auto text-ink-2">
              {t('faults.injected', {
                id: injecting.state.value.id,
                members: injecting.state.value.members.join(', ') || t('faults.noMembers'),
              })}
            </p>
          )}
          {props.onSchedule && (
            <Button
              disabled={request === null}
              icon={<CalendarPlus size="0.875rem" aria-hidden />}
              onClick={() =>
                request !== null &&
                props.onSchedule?.({ ...request, durationMs: request.durationMs ?? scheduledDurationMs })
              }
            >
              {t('faults.toSchedule')}
            </Button>
          )}
          <Button
            changes
            type="submit"
            tone="danger"
            disabled={request === null || isRunning || !live}
            icon={<Zap size="0.875rem" aria-hidden />}
          >
            {isRunning ? t('faults.injecting') : t('faults.inject')}
          </Button>
        </div>
      </div>
    </form>
  );
}

interface PartProps {
  readonly draft: FaultDraft;
  readonly invalid: ReadonlySet<string>;
  readonly onChange: (changed: Partial<FaultDraft>) => void;
}

function Settings({ draft, invalid, onChange }: PartProps) {
  return availableFields(useSelect(selectEngine), draft.kind).map((field) => (
    <SettingInput
      key={field.name}
      kind={draft.kind}
      field={field}
      value={draft.values[field.name] === undefined ? field.defaultValue : (draft.values[field.name] ?? null)}
      isInvalid={invalid.has(field.name)}
      onChange={(value) => onChange({ values: { ...draft.values, [field.name]: value } })}
    />
  ));
}

function Timing({ draft, onChange }: PartProps) {
  const t = useTranslate();
  const { elapsed } = useFormats();
  const { durationMs } = draft;
  const choices: readonly number[] =
    durationMs === null || durations.some((ms) => ms === durationMs) ? durations : [...durations, durationMs];
  return (
    <Field
      label={t('faults.duration')}
      help=""
      control={(ids) => (
        <Select
          {...ids}
          value={String(durationMs ?? '')}
          onChange={({ target }) =>
            onChange({ durationMs: target.value === '' ? null : Number(target.value) })
          }
        >
          {choices.map((ms) => (
            <option key={ms} value={ms}>
              {elapsed(ms)}
            </option>
          ))}
          <option value="">{t('faults.forever')}</option>
        </Select>
      )}
    />
  );
}

/** It opens by itself if a repeated fault or an invalid value makes its fields matter. */
function Advanced({ draft, invalid, onChange }: PartProps) {
  const t = useTranslate();
  const { code, anchor } = faultCatalogue[draft.kind];
  const [isOpen, setOpen] = useState(draft.probability !== '100');
  return (
    <details
      className="mt-1"
      open={isOpen || invalid.has('probability')}
      onToggle={({ currentTarget }) => setOpen(currentTarget.open)}
    >
      <summary className="w-fit cursor-pointer rounded text-xs leading-6 text-ink-2">
        {t('faults.advanced')}
      </summary>
      <div className="grid grid-cols-[repeat(auto-fill,minmax(10.5rem,1fr))] gap-x-4 gap-y-1">
        <Field
          label={t('faults.probability')}
          error={invalid.has('probability') ? t('faults.between', { min: 0, max: 100 }) : null}
          help={t('faults.probabilityHelp')}
          control={(ids) => (
            <span className="flex items-center gap-1.5">
              <TextInput
                {...ids}
                inputMode="decimal"
                value={draft.probability}
                onChange={({ target }) => onChange({ probability: target.value })}
                className="w-full min-w-0"
              />
              <span className="text-xs text-ink-3">%</span>
            </span>
          )}
        />
        <Field
          label={t('faults.seed')}
          help={t('faults.seedHelp')}
          control={(ids) => (
            <span className="flex items-center gap-1">
              <TextInput
                {...ids}
                maxLength={100}
                value={draft.seed}
                onChange={({ target }) => onChange({ seed: target.value })}
                className="w-full min-w-0 font-mono"
              />
              <IconButton label={t('faults.newSeed')} onClick={() => onChange({ seed: randomSeed() })}>
                <Dices size="0.875rem" aria-hidden />
              </IconButton>
            </span>
          )}
        />
      </div>
      <p className="text-xs text-ink-3">
        {code} · {anchor}
      </p>
    </details>
  );
}
