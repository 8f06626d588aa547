/** The commands of a phase for a person who runs them, with fields for their unknown values. */

import { useState } from 'react';
import { type IncidentPhase, type IncidentView, placeholderValue } from '#api/outage/incidents.ts';
import { stepOutcome } from '#features/production/outage/diagnosis/report/labels.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { Field, TextInput } from '#renderer/ui/field.tsx';
import { Switch } from '#renderer/ui/switch.tsx';
import { CommandError } from '../shared/commands/command-error.tsx';
import { useCommand } from '../shared/commands/use-command.ts';
import { useHost } from '../shared/context/host-context.tsx';
import { StepList } from '../shared/text/step-list.tsx';
import { filledCommand, placeholderLabels, placeholdersOf } from './placeholders.ts';
import { scriptExcerpt } from './script-excerpt.ts';
import type { IncidentProps } from './use-incident.ts';

export function PhaseCommands({ incident, phase }: IncidentProps & { readonly phase: IncidentPhase }) {
  const t = useTranslate();
  const localize = useLocalize();
  const host = useHost();
  const { id, progress } = incident;
  const { send, state } = useCommand('incident.fill');
  const [typed, setTyped] = useState<IncidentView['values']>({});
  // The commands of an incident from elsewhere must be read in full.
  const [isWhole, setWhole] = useState(incident.origin === 'foreign');
  const valid = (changes: typeof typed) =>
    Object.fromEntries(
      Object.entries({ ...incident.values, ...changes }).filter(([, value]) => placeholderValue.test(value)),
    );
  const change = (changes: typeof typed) => {
    setTyped(changes);
    void send({ id, values: valid(changes) });
  };
  // The console itself diagnoses the new evidence.
  const steps = phase.steps.filter(
    ({ action, command }) => (action !== 'verify' && action !== 'diagnose') || command?.includes('&&'),
  );
  const phases = progress.plan?.phases ?? [];
  const shown = steps.map((step) => {
    const command = filledCommand(step, { ...incident, ...host, values: valid(typed) });
    return {
      ...step,
      command,
      excerpt: isWhole || command === null ? undefined : scriptExcerpt(command),
      outcome: stepOutcome(step),
    };
  });
  return (
    <section aria-label={t('incident.commands')} className="my-2">
      <div className="mb-2 grid gap-2 empty:hidden @xl:grid-cols-3">
        {placeholdersOf(steps).map(({ key, name, server }) => {
          const value = typed[key] ?? incident.values[key] ?? '';
          const label = t(placeholderLabels[name]);
          return (
            <Field
              key={key}
              label={server === null ? label : t('incident.valueOf', { label, server: localize(server) })}
              error={placeholderValue.test(value) ? null : t('incident.valueInvalid')}
              control={(ids) => (
                <TextInput
                  {...ids}
                  className="font-mono text-xs"
                  placeholder={name}
                  value={value}
                  onChange={({ target }) => change({ ...typed, [key]: target.value.trim() })}
                />
              )}
            />
          );
        })}
      </div>
      <CommandError state={state} />
      {shown.some(({ command }) => command !== null && scriptExcerpt(command) !== command) && (
        <Switch label={t('incident.wholeScripts')} on={isWhole} onChange={setWhole} />
      )}
      <StepList
        start={phases.slice(0, phases.indexOf(phase)).flatMap((it) => it.steps).length + 1}
        steps={shown}
      />
    </section>
  );
}
