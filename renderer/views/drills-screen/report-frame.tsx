/** Embeds the standalone HTML report. A shadow root isolates its styles from the console's. */
import { Portal } from 'radix-ui';
import { useLayoutEffect, useRef, useState } from 'react';
import { isPageName, type PageName } from '#api/runbook/runbook.ts';
import { useLanguageTag } from '#renderer/i18n/language-context.tsx';
import { selectTheme } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { RunbookText } from '../shared/runbook/runbook-text.tsx';

export function ReportFrame({ page }: { readonly page: string }) {
  const host = useRef<HTMLDivElement>(null);
  const theme = useSelect(selectTheme);
  const language = useLanguageTag();
  const [links, setLinks] = useState<readonly RunbookLink[]>([]);
  useLayoutEffect(() => {
    if (host.current === null) return;
    const shadow = host.current.shadowRoot ?? host.current.attachShadow({ mode: 'open' });
    shadow.replaceChildren(...parseReport(page));
    setLinks(replaceRunbookCommands(shadow));
  }, [page]);
  return (
    <>
      <div ref={host} data-theme={theme} lang={language} />
      {links.map(({ id, container, runbook }) => (
        <Portal.Root key={id} container={container} asChild>
          <span>
            <RunbookText text={`\`muster runbook ${runbook}\``} />
          </span>
        </Portal.Root>
      ))}
    </>
  );
}

interface RunbookLink {
  readonly id: number;
  readonly container: Element;
  readonly runbook: PageName;
}

/** The standalone report names the command that prints a runbook page. The console shows a link in its place. */
function replaceRunbookCommands(report: ShadowRoot): readonly RunbookLink[] {
  return [...report.querySelectorAll('code')].flatMap((command, id) => {
    const [, runbook = ''] = /^muster (?:doctor|runbook) ([\w-]+)$/.exec(command.textContent) ?? [];
    if (!isPageName(runbook)) return [];
    const container = document.createElement('span');
    command.replaceWith(container);
    return [{ id, container, runbook }];
  });
}

/** Extracts the styles and content. Scripts parsed by `DOMParser` never execute. */
function parseReport(page: string): readonly Node[] {
  const { head, body } = new DOMParser().parseFromString(page, 'text/html');
  // Replace the report's <main> with a <div>, because the console has its own main landmark.
  const report = document.createElement('div');
  report.className = 'report';
  report.append(...(body.querySelector('main') ?? body).childNodes);
  return [...[...head.querySelectorAll('style')].map((style) => document.importNode(style, true)), report];
}
