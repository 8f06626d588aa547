/** Dialog that lists all keyboard shortcuts. */
import type { ReactNode } from 'react';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { entryRoutes } from '#renderer/store/route.ts';
import { selectPreferences } from '#renderer/store/selectors.ts';
import { shortcutKeys, shortcuts } from '#renderer/store/shortcuts.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { Dialog, DialogButtons } from '#renderer/ui/dialog.tsx';
import { KeyCaps } from '#renderer/ui/key-caps.tsx';
import { useOperations } from '../shared/context/operations-context.tsx';
import { fixedKeys, groupLabel, shortcutGroups } from './shortcut-groups.ts';

export function ShortcutsSheet() {
  const t = useTranslate();
  const { dispatch, navigate } = useOperations();
  const open = useSelect((state) => state.shortcutsOpen);
  const { shortcuts: bindings } = useSelect(selectPreferences);
  const close = () => dispatch({ kind: 'shortcuts.toggled', open: false });
  return (
    <Dialog
      title={t('shortcuts.title')}
      closeLabel={t('common.close')}
      open={open}
      onClose={close}
      size="wide"
    >
      <div className="gap-8 sm:columns-2">
        {shortcutGroups.map(({ group, names }) => (
          <Group key={group} title={t(groupLabel(group))}>
            {names
              .filter((name) => shortcutKeys(name, bindings) !== '')
              .map((name) => (
                <Row key={name} does={t(shortcuts[name].label)} keys={shortcutKeys(name, bindings)} />
              ))}
          </Group>
        ))}
        {fixedKeys.map(({ title, rows }) => (
          <Group key={title} title={t(title)}>
            {rows.map(({ keys, does }) => (
              <Row key={does} does={t(does)} keys={keys} />
            ))}
          </Group>
        ))}
      </div>
      <DialogButtons>
        <Button
          onClick={() => {
            close();
            navigate(entryRoutes.settings);
          }}
        >
          {t('shortcuts.change')}
        </Button>
      </DialogButtons>
    </Dialog>
  );
}

function Group(props: { readonly title: string; readonly children: ReactNode }) {
  return (
    <section className="mb-4 break-inside-avoid">
      <h3 className="text-xs font-medium text-ink-3">{props.title}</h3>
      <dl className="mt-1">{props.children}</dl>
    </section>
  );
}

function Row(props: { readonly does: string; readonly keys: string }) {
  return (
    <div className="flex items-center justify-between gap-4 py-0.5">
      <dt>{props.does}</dt>
      <dd className="shrink-0">
        <KeyCaps keys={props.keys} />
      </dd>
    </div>
  );
}
