/** Autopilot settings: a switch and the latest action for each policy. */

import type { AutopilotPolicy, AutopilotView } from '#api/ensemble/autopilot.ts';
import { policyUnavailableReason } from '#api/ensemble/autopilot-support.ts';
import { settingName } from '#api/ensemble/setting-names.ts';
import { autopilotActionText } from '#api/history/events.ts';
import { asTitle } from '#i18n/message.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectEngine, selectEnsemble, selectIsUnassisted } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { Panel } from '#renderer/ui/panel.tsx';
import { Switch } from '#renderer/ui/switch.tsx';
import { CommandError } from '../shared/commands/command-error.tsx';
import { useCommand } from '../shared/commands/use-command.ts';
import { ServerText } from '../shared/text/server-text.tsx';
import { useAge } from '../shared/text/use-age.ts';
import { policyHelp } from './policy-help.ts';

export function AutopilotSection() {
  const t = useTranslate();
  const autopilot = useSelect((state) => selectEnsemble(state)?.autopilot ?? null);
  const setting = useCommand('autopilot.set');
  const engine = useSelect(selectEngine);
  const isUnassisted = useSelect(selectIsUnassisted);
  if (isUnassisted) return <Message kind="empty" title={t('mode.unassisted')} />;
  if (autopilot === null) return <Message kind="waiting" title={t('app.loading')} />;
  const views = new Map(autopilot.policies.map((view) => [view.policy, view]));
  const policies = (Object.keys(policyHelp) as AutopilotPolicy[]).filter(
    (policy) => policyUnavailableReason(engine, policy) === null,
  );
  const isBusy = setting.state.kind === 'running';
  return (
    <div className="p-2.5">
      <Panel
        title={t('settingsScreen.section.recovery')}
        aside={
          <div className="flex gap-2">
            <Button changes disabled={isBusy} onClick={() => void setting.send({ policy: null, on: true })}>
              {t('policy.allOn')}
            </Button>
            <Button changes disabled={isBusy} onClick={() => void setting.send({ policy: null, on: false })}>
              {t('policy.allOff')}
            </Button>
          </div>
        }
      >
        <p className="px-3 pb-2 text-ink-2">{t('mode.autopilotMeans')}</p>
        <CommandError state={setting.state} className="px-3 pb-2" />
        <ul>
          {policies.map((policy) => (
            <PolicyRow
              key={policy}
              policy={policy}
              view={views.get(policy)}
              onChange={(on) => void setting.send({ policy, on })}
            />
          ))}
        </ul>
      </Panel>
    </div>
  );
}

function PolicyRow(props: {
  readonly policy: AutopilotPolicy;
  readonly view: AutopilotView['policies'][number] | undefined;
  readonly onChange: (on: boolean) => void;
}) {
  const localize = useLocalize();
  const t = useTranslate();
  const { policy, view } = props;
  const label = localize(settingName(policy));
  return (
    <li className="flex items-start justify-between gap-6 border-t border-line px-3 py-2">
      <div>
        <p className="font-medium">{label}</p>
        <p className="text-ink-2">{t(policyHelp[policy])}</p>
        <LastAction last={view?.last ?? null} />
      </div>
      <Switch label={label} labelHidden changes on={view?.on ?? false} onChange={props.onChange} />
    </li>
  );
}

function LastAction({ last }: { readonly last: AutopilotView['policies'][number]['last'] }) {
  const t = useTranslate();
  const ageOf = useAge();
  if (last === null) return <p className="text-xs text-ink-3">{t('policy.nothingYet')}</p>;
  return (
    <p className="text-xs text-ink-3">
      {ageOf(last.atMs)}
      {t('common.colon')}
      <ServerText text={asTitle(autopilotActionText(last.act, last.member))} /> <ServerText text={last.why} />
    </p>
  );
}
