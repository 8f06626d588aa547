/** Buttons for switching to another local ensemble after the current instance has stopped. */
import { useTranslate } from '../../i18n/language-context.tsx';
import { Button } from '../../ui/button.tsx';
import { useInstanceTitle, useLocalInstances } from './use-local-instances.ts';

const shownMax = 3;

export function SwitchEnsembleButtons() {
  const t = useTranslate();
  const titleOf = useInstanceTitle();
  const { instances, others, goTo } = useLocalInstances();
  // List drill ensembles last because they are temporary.
  const sorted = others.toSorted((a, b) => Number(a.drill !== null) - Number(b.drill !== null));
  return sorted.slice(0, shownMax).map((instance) => (
    <Button
      key={instance.dataFolder}
      title={instance.dataFolder}
      className="shrink-0"
      onClick={() => goTo(instance)}
    >
      {t('ensembles.goTo', { name: titleOf(instance, instances) })}
    </Button>
  ));
}
