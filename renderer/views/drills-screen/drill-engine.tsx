/** The choice of a drill's engine, and the tag that names it. */
import { defaultEngine, type EngineName, engineNames } from '#api/engine/engines.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Segmented } from '#renderer/ui/segmented.tsx';

export const engineLabels: Readonly<Record<EngineName, string>> = {
  raft: 'Raft',
  paxos: 'Paxos',
  zookeeper: 'ZooKeeper',
};

export const engineChoices = engineNames.map((value) => ({ value, label: engineLabels[value] }));

export function EnginePicker(props: {
  readonly engine: EngineName;
  /** Defaults to all engines. */
  readonly available?: readonly EngineName[];
  readonly onChoose: (engine: EngineName) => void;
}) {
  const t = useTranslate();
  return (
    <Segmented
      label={t('drills.engine')}
      value={props.engine}
      choices={engineChoices.filter(({ value }) => props.available?.includes(value) ?? true)}
      onChoose={props.onChoose}
    />
  );
}

/** Empty if the default engine is the only one. */
export function EngineTag({ engines }: { readonly engines: readonly EngineName[] }) {
  if (engines.every((engine) => engine === defaultEngine)) return null;
  return (
    <span className="rounded border border-line px-1 text-xs font-normal whitespace-nowrap text-ink-2">
      {engines.map((engine) => engineLabels[engine]).join(' · ')}
    </span>
  );
}
