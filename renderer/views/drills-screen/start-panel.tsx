/** Form that starts a drill, with mode, operator, autopilot, seed and stabilization options. */

import { Play } from 'lucide-react';
import { type FormEvent, type ReactNode, useId, useState } from 'react';
import type { DrillBriefing } from '#api/drills/drill-commands.ts';
import { readTerminalKey } from '#renderer/bridge/console-navigation.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { Checkbox } from '#renderer/ui/checkbox.tsx';
import { Field, Select, TextInput } from '#renderer/ui/field.tsx';
import { Panel } from '#renderer/ui/panel.tsx';
import { ProgressBar } from '#renderer/ui/progress-bar.tsx';
import { Switch } from '#renderer/ui/switch.tsx';
import { CommandButton } from '../shared/commands/command-button.tsx';
import { CommandError } from '../shared/commands/command-error.tsx';
import { useOperations } from '../shared/context/operations-context.tsx';
import { CodeText } from '../shared/text/code-text.tsx';
import { briefingRoute } from './catalogue-order.ts';
import { ShellsOffNotice } from './course/taught-commands.tsx';
import { EnginePicker } from './drill-engine.tsx';
import { DrillText } from './drill-text.tsx';
import { PracticeModePicker } from './practice-mode.tsx';
import { useStartDrill } from './use-start-drill.ts';

const operators = [
  { value: 'person', label: 'start.manual', description: 'start.manual.help' },
  { value: 'reference', label: 'start.reference', description: 'start.reference.help' },
  { value: 'wrong', label: 'start.wrong', description: 'start.wrong.help' },
  { value: 'none', label: 'start.none', description: 'start.none.help' },
] as const;
type Operator = (typeof operators)[number]['value'];

const engineHelp = {
  raft: 'start.engine.raft',
  paxos: 'start.engine.paxos',
  zookeeper: 'start.engine.zookeeper',
} as const;

const holdSecondsOptions = [5, 15, 30, 60];

interface StartProps {
  readonly briefing: DrillBriefing;
  readonly unassisted: boolean;
}

export function StartPanel(props: StartProps & { readonly onSetUp: () => void }) {
  const t = useTranslate();
  const { summary } = props.briefing;
  return (
    <Panel title={t('start.title')}>
      <EngineChoice {...props} />
      {summary.engines[0] === 'zookeeper' && (
        <div className="px-3 pb-3 empty:hidden">
          <ShellsOffNotice />
        </div>
      )}
      {summary.unavailable === undefined ? (
        <StartForm {...props} />
      ) : (
        <div className="px-3 pb-3">
          <Unavailable summary={summary} onSetUp={props.onSetUp} />
        </div>
      )}
    </Panel>
  );
}

/** Says why a drill cannot run, and offers to install what it needs. */
export function Unavailable({
  summary,
  onSetUp,
}: Pick<DrillBriefing, 'summary'> & { readonly onSetUp: () => void }) {
  const t = useTranslate();
  const { unavailable = '', isInstallable } = summary;
  return (
    <div className="flex flex-col items-start gap-2">
      <p className="text-warn">
        <DrillText text={unavailable} />
      </p>
      {isInstallable && (
        <CommandButton name="drill.installZooKeeper" input={{}} tone="primary" onDone={onSetUp}>
          {t('start.download')}
        </CommandButton>
      )}
      {isInstallable !== undefined && <Button onClick={onSetUp}>{t('start.checkAgain')}</Button>}
    </div>
  );
}

function EngineChoice({ briefing: { summary }, unassisted }: StartProps) {
  const t = useTranslate();
  const { replace } = useOperations();
  return (
    <div className="px-3 pb-3">
      <EnginePicker
        engine={summary.engine}
        available={summary.engines}
        onChoose={(engine) => replace({ screen: 'drills', drill: summary.id, run: null, unassisted, engine })}
      />
      <p className="mt-1 text-xs text-ink-3">
        {t(engineHelp[summary.engine])} {summary.engines.length === 1 && t('start.onlyEngine')}
      </p>
    </div>
  );
}

function StartForm({ briefing, unassisted }: StartProps) {
  const t = useTranslate();
  const { replace } = useOperations();
  const { state, start, isStarting, isBusy } = useStartDrill();
  const [operator, setOperator] = useState<Operator>('person');
  const [autopilot, setAutopilot] = useState(false);
  const [seed, setSeed] = useState('');
  const [hold, setHold] = useState<number | null>(null);
  const [approved, setApproved] = useState<string | undefined>();
  const { id: drill, engine } = briefing.summary;
  const { command } = briefing;

  function submit(event: FormEvent): void {
    event.preventDefault();
    void start({
      drill,
      engine,
      unassisted,
      ...(approved !== undefined && { approval: { command: approved, key: readTerminalKey() } }),
      ...(unassisted ? { operator: 'person', autopilot: false } : { operator, autopilot }),
      seed: seed.trim() === '' ? null : seed.trim(),
      holdMs: hold === null ? null : hold * 1_000,
    });
  }

  return (
    <form onSubmit={submit} className="flex flex-col gap-3 px-3 pb-3">
      <div>
        <PracticeModePicker
          unassisted={unassisted}
          onChoose={(chosen) => replace({ ...briefingRoute(briefing.summary), unassisted: chosen })}
        />
        <p className="mt-1 text-xs text-ink-3">
          {t(unassisted ? 'practiceMode.unassisted.help' : 'practiceMode.guided.help')}
        </p>
      </div>
      <MoreOptions seed={seed} onSeed={setSeed} hold={hold} onHold={setHold}>
        {!unassisted && (
          <OperatorPicker
            operator={operator}
            onChoose={setOperator}
            hasMistakeScript={briefing.wrongWays.length > 0}
          />
        )}
        {!unassisted && briefing.hasAutopilot && (
          <div>
            <Switch label={t('start.autopilot')} on={autopilot} onChange={setAutopilot} />
            <p className="mt-0.5 text-xs text-ink-3">{t('start.autopilotHelp')}</p>
          </div>
        )}
      </MoreOptions>
      {command !== undefined && <Approval command={command} approved={approved} onChange={setApproved} />}
      <Button
        changes
        type="submit"
        tone="primary"
        className="h-9"
        icon={<Play size="0.875rem" aria-hidden />}
        disabled={isStarting || isBusy || (command !== undefined && approved !== command)}
      >
        {t('start.start')}
      </Button>
      {isStarting && (
        <div role="status" className="text-xs text-ink-2">
          <ProgressBar label={t('start.creating')} done={null} />
          <p className="mt-1">{t('start.creating')}</p>
        </div>
      )}
      {isBusy && !isStarting && <p className="text-xs text-ink-2">{t('start.busy')}</p>}
      <CommandError state={state} />
      <p className="text-xs text-ink-3">{t('start.note')}</p>
    </form>
  );
}

/** The approval is the text that was shown, so it does not apply to a command that has changed since. */
function Approval(props: {
  readonly command: string;
  readonly approved: string | undefined;
  readonly onChange: (approved: string | undefined) => void;
}) {
  const t = useTranslate();
  const { command } = props;
  return (
    <div className="flex flex-col gap-1.5 rounded-md bg-warn-soft p-2">
      <p>{t('start.command')}</p>
      <code
        dir="ltr"
        className="rounded bg-surface p-1.5 font-mono text-xs break-all whitespace-pre-wrap [unicode-bidi:bidi-override]"
      >
        {command}
      </code>
      {readTerminalKey() === '' ? (
        <p>
          <CodeText text={t('start.commandsOff')} />
        </p>
      ) : (
        <Checkbox
          label={t('start.approve')}
          checked={props.approved === command}
          onChange={(isApproved) => props.onChange(isApproved ? command : undefined)}
        />
      )}
    </div>
  );
}

function MoreOptions({
  seed,
  onSeed,
  hold,
  onHold,
  children,
}: {
  readonly children: ReactNode;
  readonly seed: string;
  readonly onSeed: (seed: string) => void;
  /** In seconds; null uses the drill's value. */
  readonly hold: number | null;
  readonly onHold: (hold: number | null) => void;
}) {
  const t = useTranslate();
  return (
    <details>
      <summary className="cursor-pointer text-xs font-medium text-ink-2">{t('start.more')}</summary>
      <div className="mt-2 flex flex-col gap-2">
        {children}
        <Field
          label={t('start.seed')}
          help={t('start.seedHelp')}
          control={(ids) => (
            <TextInput
              {...ids}
              value={seed}
              maxLength={100}
              placeholder={t('start.seedRandom')}
              onChange={({ target }) => onSeed(target.value)}
            />
          )}
        />
        <Field
          label={t('start.hold')}
          help={t('start.holdHelp')}
          control={(ids) => (
            <Select
              {...ids}
              value={hold ?? ''}
              onChange={({ target }) => onHold(target.value === '' ? null : Number(target.value))}
            >
              <option value="">{t('start.holdDefault')}</option>
              {holdSecondsOptions.map((seconds) => (
                <option key={seconds} value={seconds}>
                  {t('start.holdSeconds', { seconds })}
                </option>
              ))}
            </Select>
          )}
        />
      </div>
    </details>
  );
}

function OperatorPicker(props: {
  readonly operator: Operator;
  readonly onChoose: (operator: Operator) => void;
  readonly hasMistakeScript: boolean;
}) {
  const t = useTranslate();
  const name = useId();
  return (
    <fieldset className="flex flex-col gap-1.5">
      <legend className="mb-1 text-xs font-medium text-ink-2">{t('start.operator')}</legend>
      {operators
        .filter(({ value }) => value !== 'wrong' || props.hasMistakeScript)
        .map(({ value, label, description }) => (
          <label key={value} className="flex items-start gap-2">
            <input
              type="radio"
              name={name}
              value={value}
              checked={props.operator === value}
              onChange={() => props.onChoose(value)}
              className="mt-1 accent-accent"
            />
            <span>
              <span className="font-medium">{t(label)}</span>
              <span className="block text-xs text-ink-3">{t(description)}</span>
            </span>
          </label>
        ))}
    </fieldset>
  );
}
