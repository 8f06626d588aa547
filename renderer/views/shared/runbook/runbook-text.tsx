/** A line of text with inline code, in which `muster runbook PAGE` is a link to that runbook page. */
import { isPageName, type PageName } from '#api/runbook/runbook.ts';
import { withCommand } from '#base/command-text.ts';
import { codeParts } from '#renderer/format/markdown.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { useHost } from '../context/host-context.tsx';
import { useOperations } from '../context/operations-context.tsx';
import { PageTitle } from './page-title.tsx';

/** Without `onOpen`, a link opens the runbook panel. */
export function RunbookText(props: { readonly text: string; readonly onOpen?: (page: PageName) => void }) {
  const { dispatch } = useOperations();
  const { command } = useHost();
  const t = useTranslate();
  const openPanel = (runbook: PageName | 'index') => dispatch({ kind: 'frame.changed', change: { runbook } });
  const open = props.onOpen ?? openPanel;
  return codeParts(props.text).map((part, index) => {
    if (!part.code) return part.text;
    const key = `${index} ${part.text}`;
    const [, page = ''] = /^muster\s+(?:runbook|doctor)\s+([\w-]+)$/.exec(part.text) ?? [];
    return isPageName(page) || page === 'pages' ? (
      <button
        key={key}
        type="button"
        data-command={part.text}
        onClick={() => (page === 'pages' ? openPanel('index') : open(page))}
        className="text-left text-accent underline underline-offset-2"
      >
        {page === 'pages' ? t('runbook.allPages') : <PageTitle page={page} />}
      </button>
    ) : (
      // An option such as `-Dname=value` must not be broken after its hyphen.
      <code
        key={key}
        className={classNames(
          'rounded bg-sunken px-1 font-mono text-xs text-ink wrap-anywhere',
          part.text.startsWith('-') && 'inline-block',
        )}
      >
        {withCommand(part.text, command)}
      </code>
    );
  });
}
