/** The Changes tab: the list from the history, and the selected change with its values. */
import { Undo2 } from 'lucide-react';
import { useState } from 'react';
import type { TreeChange } from '#api/tree/tree-history.ts';
import { escapeControls } from '#base/command-text.ts';
import type { Content } from '#renderer/format/value-content.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { DecodedValue } from '#renderer/store/decoded-value.ts';
import { momentBefore } from '#renderer/store/past-route.ts';
import { routeHash } from '#renderer/store/route.ts';
import { selectShowsRun } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { MomentLinks } from '../../shared/moments/moment-links.tsx';
import { FateText } from '../past/fate-text.tsx';
import { MomentDiff } from '../past/moment-diff.tsx';
import { ChangeList, changeKey } from './change-list.tsx';

export function ChangesPanel(props: {
  readonly path: string;
  /** The present value, if the pane shows it. */
  readonly current: DecodedValue | null;
}) {
  const t = useTranslate();
  const [change, setChange] = useState<TreeChange | null>(null);
  return (
    <div className="flex min-h-0 grow flex-col overflow-y-auto">
      <ChangeList path={props.path} selected={change} onChoose={setChange} />
      {change !== null && (
        <div
          key={changeKey(change)}
          className="flex min-h-56 shrink-0 grow basis-0 flex-col gap-2 border-t border-line p-3"
        >
          <MomentDiff
            path={change.path}
            before={{ at: momentBefore(change.zxid), label: t('trace.before') }}
            after={{ at: change.zxid, label: t('trace.after') }}
            header={(content) => (
              <ChangeHeader
                change={change}
                content={content}
                current={change.path === props.path ? props.current : null}
              />
            )}
          />
        </div>
      )}
    </div>
  );
}

/** An earlier value is restored through a draft, so the review and the version check still apply. */
function ChangeHeader(props: {
  readonly change: TreeChange;
  readonly content: Content | null;
  readonly current: DecodedValue | null;
}) {
  const t = useTranslate();
  const { dispatch } = useOperations();
  const { change, content, current } = props;
  const { path, zxid, index, version } = change;
  const isEdited = useSelect((state) => state.drafts.has(path));
  const showsRun = useSelect(selectShowsRun);
  return (
    <>
      <div className="flex shrink-0 flex-wrap items-center gap-x-3 gap-y-1 text-xs">
        <span className="font-mono break-all">{escapeControls(path)}</span>
        <span className="text-ink-2">{t('edit.version', { version })}</span>
        <MomentLinks path={path} zxid={zxid} />
        {!showsRun && (
          <a
            href={routeHash({ screen: 'log', index, member: null })}
            className="text-accent underline underline-offset-2"
          >
            {t('changes.inLog')}
          </a>
        )}
        {current !== null && content !== null && (
          <Button
            changes
            className="ml-auto"
            disabled={isEdited}
            title={isEdited ? t('edit.draftExists') : undefined}
            icon={<Undo2 size="0.875rem" aria-hidden />}
            onClick={() => dispatch({ kind: 'edit.started', base: current, content })}
          >
            {t('history.revert')}
          </Button>
        )}
      </div>
      {change.kind === 'deleted' && <FateText path={path} at={zxid} />}
    </>
  );
}
