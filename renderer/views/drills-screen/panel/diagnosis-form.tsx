/** The form for the root cause, the affected members and the wrong setting. */

import { useId, useState } from 'react';
import type { Diagnosis, DrillRunView } from '#api/drills/drills.ts';
import { mistakePrices } from '#api/drills/drills.ts';
import { type IncidentCause, incidentCause } from '#api/drills/incident-causes.ts';
import { readAnswer } from '#drills/answers/read-answer.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { LabelKey } from '#renderer/i18n/translate.ts';
import { selectMembers } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { TextInput } from '#renderer/ui/field.tsx';
import { CommandError } from '../../shared/commands/command-error.tsx';
import { useCommand } from '../../shared/commands/use-command.ts';
import { diagnosisFormId } from '../run-selectors.ts';
import { CauseList } from './cause-list.tsx';
import { isTimerRunning } from './is-timer-running.ts';

/** With a `solved` diagnosis, only its setting is still missing. */
export function DiagnosisForm({
  run,
  solved,
}: {
  readonly run: DrillRunView;
  readonly solved: Diagnosis | null;
}) {
  const t = useTranslate();
  const { state, send } = useCommand('drill.diagnose');
  const [members, setMembers] = useState<readonly number[]>([]);
  const [cause, setCause] = useState<IncidentCause | null>(null);
  const [setting, setSetting] = useState('');
  const answer = solved ?? (cause === null ? null : { cause, members: [...members] });
  const asksSetting = solved !== null || cause === 'misconfiguration';
  const namedSetting = asksSetting ? setting.trim() : '';
  const isComplete = answer !== null && (solved === null || namedSetting !== '');
  const offered = run.causes ?? incidentCause.options;
  const lacksMember =
    solved === null && cause !== null && members.length === 0 && !clientCauses.includes(cause);
  const isDisabled = !isComplete || !isTimerRunning(run) || state.kind === 'running';
  const readWords = (words: string) => {
    const read = readAnswer(words, offered);
    setCause(null);
    setSetting(read.setting ?? '');
    if (read.members.length > 0) setMembers(read.members);
  };
  const submit = () => {
    if (isComplete) void send({ ...answer, ...(namedSetting === '' ? {} : { setting: namedSetting }) });
  };
  return (
    <form
      id={diagnosisFormId}
      className="flex flex-col gap-1.5"
      onSubmit={(event) => {
        event.preventDefault();
        if (!lacksMember) submit();
      }}
    >
      {solved === null ? (
        <CauseList
          observedSymptoms={run.observedSymptoms ?? []}
          offered={offered}
          cause={cause}
          onType={readWords}
          onChoose={setCause}
        />
      ) : (
        <p>{t('diagnosis.settingMissing')}</p>
      )}
      {asksSetting && (
        <TextInput
          aria-label={t('diagnosis.setting')}
          placeholder={t('diagnosis.settingExample')}
          maxLength={200}
          spellCheck={false}
          value={setting}
          onChange={({ target }) => setSetting(target.value)}
        />
      )}
      {solved === null && <MemberPicker cause={cause} selected={members} onChoose={setMembers} />}
      {lacksMember && <MissingMember isDisabled={isDisabled} onSubmit={submit} />}
      <div className="flex items-center gap-3">
        <Button changes type="submit" tone="primary" disabled={isDisabled || lacksMember}>
          {t('diagnosis.submit')}
        </Button>
        {solved === null && (
          <span className="text-xs text-ink-3">
            {t('diagnosis.help', { points: mistakePrices.diagnosis })}
          </span>
        )}
      </div>
      <CommandError state={state} />
    </form>
  );
}

/** No member is usually at fault for these causes. */
const clientCauses: readonly IncidentCause[] = [
  'clientLinks',
  'overload',
  'requestTooLarge',
  'deletedByClient',
  'zxidBehindClients',
  'failoverControllerDown',
];

/** The warning depends only on the selected cause. Some faults, such as a slow network, may affect every member. */
function MissingMember(props: { readonly isDisabled: boolean; readonly onSubmit: () => void }) {
  const t = useTranslate();
  return (
    <div className="rounded-md bg-warn-soft px-2 py-1.5 text-xs">
      <p role="status">{t('causes.noMember')}</p>
      <Button changes className="mt-1" disabled={props.isDisabled} onClick={props.onSubmit}>
        {t('causes.submitWithoutMember')}
      </Button>
    </div>
  );
}

/** The hint depends only on the selected cause, so it reveals nothing about the drill. */
const memberHints: Readonly<Partial<Record<IncidentCause, LabelKey>>> = {
  partition: 'diagnosis.members.minority',
  splitBrain: 'diagnosis.members.minority',
  oneWayLink: 'diagnosis.members.bothEnds',
  partialLinks: 'diagnosis.members.bothEnds',
  ...Object.fromEntries(clientCauses.map((cause) => [cause, 'diagnosis.members.none'])),
};

/** Lists every ID up to the highest, because an affected member may have been removed during the drill. */
function MemberPicker(props: {
  readonly cause: IncidentCause | null;
  readonly selected: readonly number[];
  readonly onChoose: (members: readonly number[]) => void;
}) {
  const t = useTranslate();
  const labelId = useId();
  const highestId = useSelect((state) => Math.max(0, ...selectMembers(state).map(({ id }) => id)));
  // A mistyped id is listed too, so that it can be seen and deselected.
  const memberIds = [
    ...new Set([...Array.from({ length: highestId }, (_, index) => index + 1), ...props.selected]),
  ];
  const hint = props.cause === null ? undefined : memberHints[props.cause];
  return (
    <fieldset aria-labelledby={labelId} className="flex flex-wrap items-center gap-1.5">
      <span id={labelId} className="mr-1 text-xs font-medium text-ink-2">
        {t('diagnosis.members')}
      </span>
      {memberIds.map((id) => {
        const isSelected = props.selected.includes(id);
        return (
          <button
            key={id}
            type="button"
            aria-pressed={isSelected}
            aria-label={t('common.member', { id })}
            onClick={() =>
              props.onChoose(
                isSelected
                  ? props.selected.filter((candidate) => candidate !== id)
                  : [...props.selected, id].sort((a, b) => a - b),
              )
            }
            className={classNames(
              'h-7 min-w-7 rounded-md border px-1.5 font-medium',
              isSelected
                ? 'border-accent bg-accent text-on-accent'
                : 'border-line bg-surface hover:border-line-strong hover:bg-hover',
            )}
          >
            {id}
          </button>
        );
      })}
      {hint !== undefined && <p className="w-full text-xs text-ink-3">{t(hint)}</p>}
    </fieldset>
  );
}
