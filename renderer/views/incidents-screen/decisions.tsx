/** What a person states or decides for a plan: an accepted loss, a server to give up, and how the servers run. */
import { useId, useState } from 'react';
import type { IncidentPlan } from '#api/outage/incidents.ts';
import { deploymentNames, isListId, type PlanChoice, supervisorNames } from '#api/outage/repair-plan.ts';
import { serverLabel } from '#features/production/outage/diagnosis/report/server-rows.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import type { LabelKey } from '#renderer/i18n/translate.ts';
import { Button } from '#renderer/ui/button.tsx';
import { Checkbox } from '#renderer/ui/checkbox.tsx';
import { ConfirmPhrase } from '#renderer/ui/confirm-phrase.tsx';
import { Field, Select } from '#renderer/ui/field.tsx';
import { Panel } from '#renderer/ui/panel.tsx';
import { Tag } from '#renderer/ui/tag.tsx';
import { CommandError } from '../shared/commands/command-error.tsx';
import { useOperations } from '../shared/context/operations-context.tsx';
import { ServerText } from '../shared/text/server-text.tsx';
import { Texts } from './parts.tsx';
import { type IncidentProps, incidentRoute, useDecision } from './use-incident.ts';

type DecisionProps = IncidentProps & { readonly plan: IncidentPlan };

const choiceLabels = {
  import: 'incident.choice.import',
  discard: 'incident.choice.discard',
  restore: 'incident.choice.restore',
  newestList: 'incident.choice.newestList',
  otherList: 'incident.choice.otherList',
} as const;

/** A server list is its own description. */
const choiceEffects: Partial<Record<PlanChoice['kind'], LabelKey>> = {
  import: 'incident.effect.import',
  discard: 'incident.effect.discard',
  restore: 'incident.effect.restore',
};

export function LossPanel({ incident, plan: { loss, confirm: first, choices = [] } }: DecisionProps) {
  const [kind, setKind] = useState(choices[0]?.kind);
  const choice = choices.find((it) => it.kind === kind) ?? choices[0];
  const confirm = first && (choice?.id ?? first);
  const t = useTranslate();
  const { decide, state, isBusy } = useDecision(incident);
  if (loss.length === 0 && confirm === null) return null;
  const isAboutList = isListId(confirm);
  const question = isAboutList ? 'incident.serverList' : 'incident.loss';
  const acceptance = isAboutList ? 'incident.acceptList' : 'incident.acceptLoss';
  return (
    <Panel title={t(confirm === null ? 'incident.lossAccepted' : question)}>
      <div className="flex flex-col gap-3 px-3 pb-3">
        <Texts texts={loss} className="text-bad" />
        {confirm !== null && choice !== undefined && (
          <OptionList
            label={t(isAboutList ? 'incident.serverList' : 'incident.missingWrites')}
            choices={choices}
            chosen={choice}
            onChoose={setKind}
          />
        )}
        {confirm !== null && choice !== undefined && choice.kind in choiceEffects && (
          <Texts texts={[choice.text]} />
        )}
        {confirm !== null && (
          <ConfirmPhrase
            key={confirm}
            phrase={confirm}
            request={t('incident.typeLoss', { id: confirm })}
            action={t(choice === undefined ? acceptance : choiceLabels[choice.kind])}
            disabled={isBusy}
            onConfirm={() => decide({}, confirm)}
          />
        )}
        <CommandError state={state} />
      </div>
    </Panel>
  );
}

/** One row for each option, with its main effect. The plan lists the recommended option first. */
function OptionList(props: {
  readonly label: string;
  readonly choices: readonly PlanChoice[];
  readonly chosen: PlanChoice;
  readonly onChoose: (kind: PlanChoice['kind']) => void;
}) {
  const t = useTranslate();
  const group = useId();
  return (
    <fieldset
      aria-label={props.label}
      className="min-w-0 divide-y divide-line overflow-hidden rounded-md border border-line"
    >
      {props.choices.map(({ kind, text }, index) => (
        <label
          key={kind}
          className="grid cursor-pointer grid-cols-[auto_minmax(0,15rem)_minmax(0,1fr)] items-start gap-x-2 px-2 py-1.5 has-checked:bg-accent-soft"
        >
          <input
            type="radio"
            name={group}
            checked={kind === props.chosen.kind}
            onChange={() => props.onChoose(kind)}
            aria-labelledby={`${group}-${kind}`}
            aria-describedby={`${group}-${kind}-text`}
            className="mt-1 accent-accent"
          />
          <span id={`${group}-${kind}`} className="font-medium">
            {t(choiceLabels[kind])} {index === 0 && <Tag tone="ok">{t('copies.recommended')}</Tag>}
          </span>
          <span id={`${group}-${kind}-text`} className="break-words text-ink-2">
            {choiceEffects[kind] === undefined ? <ServerText text={text} /> : t(choiceEffects[kind])}
          </span>
        </label>
      ))}
    </fieldset>
  );
}

export function Decisions({ incident, plan }: DecisionProps) {
  const t = useTranslate();
  const { navigate } = useOperations();
  const { decide, state, isBusy } = useDecision(incident);
  const localize = useLocalize();
  const { servers, hasDataFiles } = incident.progress;
  const { without = [], deployment, supervisor, stopped = false } = incident.choices;
  const isStuck = plan.kind === 'blocked' && plan.confirm === null && !plan.needsHistory;
  const candidates = servers.flatMap(({ id, label, hasData }) =>
    id !== null && servers.length > 1 && (without.includes(id) || (hasDataFiles && (!hasData || isStuck)))
      ? { id, server: localize(serverLabel({ id, label })) }
      : [],
  );
  const asksDeployment = plan.needsDeployment || (deployment ?? supervisor) !== undefined;
  const asksStopped =
    stopped ||
    (incident.sources.length === 0 &&
      hasDataFiles &&
      plan.kind !== 'repair' &&
      servers.some((it) => it.state === 'unknown' || !it.hasData));
  if (candidates.length === 0 && !asksDeployment && !asksStopped && !plan.needsHistory) return null;
  return (
    <Panel title={t('incident.decisions')}>
      <fieldset disabled={isBusy} className="flex min-w-0 flex-col gap-2 px-3 pb-3">
        {plan.needsHistory && (
          <Button tone="primary" onClick={() => navigate(incidentRoute(incident.id, 'data'))}>
            {t('incident.chooseHistory')}
          </Button>
        )}
        {asksStopped && (
          <Checkbox
            label={t('incident.allStopped')}
            checked={stopped}
            onChange={(checked) => decide({ stopped: checked })}
          />
        )}
        {candidates.map(({ id, server }) => (
          <Checkbox
            key={id}
            label={t('incident.giveUp', { server })}
            checked={without.includes(id)}
            onChange={(checked) =>
              decide({ without: checked ? [...without, id] : without.filter((it) => it !== id) })
            }
          />
        ))}
        {asksDeployment && (
          <div className="grid grid-cols-2 gap-2">
            <Choice
              label={t('incident.deployment')}
              names={deploymentNames}
              value={deployment}
              onChoose={(name) => decide({ deployment: name })}
            />
            <Choice
              label={t('incident.supervisor')}
              names={supervisorNames}
              value={supervisor}
              onChoose={(name) => decide({ supervisor: name })}
            />
          </div>
        )}
        <CommandError state={state} />
      </fieldset>
    </Panel>
  );
}

function Choice<Name extends string>({
  label,
  names,
  value,
  onChoose,
}: {
  readonly label: string;
  readonly names: readonly Name[];
  readonly value: Name | undefined;
  readonly onChoose: (name: Name | undefined) => void;
}) {
  const t = useTranslate();
  return (
    <Field
      label={label}
      control={(ids) => (
        <Select
          {...ids}
          value={value ?? ''}
          onChange={({ target }) => onChoose(names.find((name) => name === target.value))}
        >
          <option value="">{t('incident.detect')}</option>
          {names.map((name) => (
            <option key={name}>{name}</option>
          ))}
        </Select>
      )}
    />
  );
}
