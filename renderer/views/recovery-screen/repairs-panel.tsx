/** The repairs of the environment on ZooKeeper and in an unassisted drill, with their price. Each needs its target. */
import { useState } from 'react';
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import { type ComponentRepair, componentRepair, loadClientPattern } from '#api/faults/faults.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Select, TextInput } from '#renderer/ui/field.tsx';
import { useUnavailableReason } from '../shared/capabilities/use-capability.ts';
import { CommandButton } from '../shared/commands/command-button.tsx';
import { FindingActionButton, repairLabels } from '../shared/findings/finding-action-button.tsx';

export function RepairsPanel({ ensemble }: { readonly ensemble: EnsembleView }) {
  const t = useTranslate();
  const [choice, setChoice] = useState('');
  // The disks and the configuration of ZooKeeper servers are repaired in their files.
  const repairs =
    useUnavailableReason('serverFiles') === null
      ? (['links', 'clientLinks', 'load'] as const)
      : componentRepair.shape.component.options;
  const component = repairs.find((repair) => repair === choice);
  return (
    <section
      aria-label={t('recovery.repairs')}
      className="flex flex-wrap items-center gap-x-3 gap-y-2 rounded-lg border border-line bg-surface px-3 py-2"
    >
      <h2 className="font-semibold">{t('recovery.repairs')}</h2>
      <Select
        aria-label={t('recovery.repairs.kind')}
        value={choice}
        onChange={({ target }) => setChoice(target.value)}
      >
        <option value="">{t('recovery.repairs.choose')}</option>
        {repairs.map((name) => (
          <option key={name} value={name}>
            {t(repairLabels[name])}
          </option>
        ))}
        <option value="refreshClients">{t('recovery.action.refreshClients')}</option>
      </Select>
      {component !== undefined && (
        <TargetedRepair key={component} component={component} ensemble={ensemble} />
      )}
      {choice === 'refreshClients' && <FindingActionButton action={{ kind: 'refreshClients' }} />}
      {ensemble.unassisted && <RepairCost component={component} />}
    </section>
  );
}

function TargetedRepair({
  component,
  ensemble,
}: {
  readonly component: ComponentRepair['component'];
  readonly ensemble: EnsembleView;
}) {
  const t = useTranslate();
  const [target, setTarget] = useState('');
  const [isUnchanged, setUnchanged] = useState(false);
  const choose = (event: { readonly target: { readonly value: string } }) => {
    setTarget(event.target.value.trim());
    setUnchanged(false);
  };
  const current = ensemble.members.map(({ id }) => id);
  // A stray process has the id of a removed member.
  const ids =
    component === 'removedMembers'
      ? Array.from({ length: Math.max(...current) }, (_, index) => index + 1)
      : current;
  const isLoad = component === 'load';
  return (
    <>
      {isLoad ? (
        <TextInput
          aria-label={t('recovery.repairs.client')}
          placeholder={t('recovery.repairs.client')}
          className="w-72"
          value={target}
          onChange={choose}
        />
      ) : (
        <Select aria-label={t('recovery.repairs.member')} value={target} onChange={choose}>
          <option value="">{t('recovery.repairs.member')}…</option>
          {ids.map((id) => (
            <option key={id} value={id}>
              {t('common.member', { id })}
            </option>
          ))}
        </Select>
      )}
      {(isLoad ? loadClientPattern.test(target) : target !== '') && (
        <CommandButton
          key={target}
          name="component.repair"
          input={isLoad ? { component, member: null, client: target } : { component, member: Number(target) }}
          onDone={({ mended }) => setUnchanged(mended.length === 0)}
        >
          {t(repairLabels[component])}
        </CommandButton>
      )}
      {isUnchanged && (
        <p role="status" className="text-xs font-medium text-warn">
          {t('recovery.repairs.nothing')}
        </p>
      )}
    </>
  );
}

function RepairCost({ component }: { readonly component: ComponentRepair['component'] | undefined }) {
  const t = useTranslate();
  const isConfiguration = component === 'configuration';
  const points = useSelect(
    ({ drill }) => drill?.repairPrices[isConfiguration ? 'configuration' : 'other'] ?? 0,
  );
  const hasPrice = component !== undefined && points > 0;
  return (
    <p role="status" className={hasPrice ? 'text-xs font-medium text-warn' : 'text-xs text-ink-2'}>
      {hasPrice
        ? t(isConfiguration ? 'recovery.repairs.configurationPrice' : 'recovery.repairs.price', { points })
        : t('recovery.repairs.help')}
    </p>
  );
}
