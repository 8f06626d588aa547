/** Selects the format in which a value is viewed or edited. */
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { ValueView } from '#renderer/store/draft.ts';
import { Segmented } from '#renderer/ui/segmented.tsx';

export function ViewPicker(props: {
  readonly view: ValueView;
  /** False for binary data, which allows only the hex view. */
  readonly isText: boolean;
  readonly onChoose: (view: ValueView) => void;
}) {
  const t = useTranslate();
  const disabled = !props.isText;
  return (
    <Segmented<ValueView>
      label={t('znode.view')}
      value={props.view}
      choices={[
        { value: 'text', label: t('znode.view.text'), disabled },
        { value: 'json', label: t('znode.view.json'), disabled },
        { value: 'yaml', label: t('znode.view.yaml'), disabled },
        { value: 'xml', label: t('znode.view.xml'), disabled },
        { value: 'hex', label: t('znode.view.hex') },
      ]}
      onChoose={props.onChoose}
    />
  );
}
