/** One runbook page, arranged for the current engine. */
import { useMemo } from 'react';
import type { EngineName } from '#api/engine/engines.ts';
import { routineScript } from '#api/runbook/routine-script.ts';
import type { PageName } from '#api/runbook/runbook.ts';
import { groupOfPage } from '#api/runbook/runbook-groups.ts';
import type { RunbookPage } from '#api/runbook/runbook-search.ts';
import { tree } from '#drills/course/routine.ts';
import { type Block, leadWithSection, parseMarkdown } from '#renderer/format/markdown.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { LabelKey } from '#renderer/i18n/translate.ts';
import { selectEngine } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { ScrollRegion } from '#renderer/ui/scroll-region.tsx';
import { RoutineTree } from './routine-tree.tsx';
import { RunbookText } from './runbook-text.tsx';
import { SaveScriptButton } from './save-script-button.tsx';

/** The heading of the section that pages have for an engine. */
const engineSections: Partial<Record<EngineName, LabelKey>> = { zookeeper: 'runbook.zookeeperSection' };
/** Shown below the title of every page about the embedded engines. */
const engineNotes: Partial<Record<EngineName, LabelKey>> = { paxos: 'runbook.paxosTerms' };

export function PageView(props: { readonly page: RunbookPage; readonly onOpen: (page: PageName) => void }) {
  const t = useTranslate();
  const { name, text } = props.page;
  const engine = useSelect(selectEngine);
  const section = engineSections[engine];
  const engineNote = groupOfPage(name).startsWith('zookeeper') ? undefined : engineNotes[engine];
  const blocks = useMemo(() => parseMarkdown(text), [text]);
  const note: Block = { kind: 'paragraph', text: t('runbook.otherSections') };
  const ordered = section === undefined ? blocks : leadWithSection(blocks, t(section), note);
  const shown =
    engineNote === undefined ? ordered : ordered.toSpliced(1, 0, { kind: 'paragraph', text: t(engineNote) });
  return shown.map((block) => {
    const key = 'text' in block ? block.text : block.items.join();
    return name === 'zookeeper-routine' && block.kind === 'diagram' ? (
      <RoutineBlock key={key} text={block.text} />
    ) : (
      <PageBlock key={key} block={block} onOpen={props.onOpen} />
    );
  });
}

/** The console draws the tree that a terminal shows as text, and offers the script where the page loads it. */
function RoutineBlock({ text }: { readonly text: string }) {
  if (text.includes('└─'))
    return (
      <div className="routine-tree my-2 text-sm">
        <RoutineTree node={tree} />
      </div>
    );
  return (
    <>
      <Diagram text={text} />
      {text.includes(routineScript.fileName) && <SaveScriptButton />}
    </>
  );
}

function PageBlock({ block, onOpen }: { readonly block: Block; readonly onOpen: (page: PageName) => void }) {
  const line = (text: string) => <RunbookText text={text} onOpen={onOpen} />;
  switch (block.kind) {
    case 'title':
      return <h3 className="mb-2 text-lg font-semibold">{line(block.text)}</h3>;
    case 'heading':
      return <h4 className="mt-4 mb-1 font-semibold">{line(block.text)}</h4>;
    case 'paragraph':
      return <p className="my-1.5 text-ink-2">{line(block.text)}</p>;
    case 'diagram':
      return <Diagram text={block.text} />;
    default: {
      const List = block.kind === 'steps' ? 'ol' : 'ul';
      return (
        <List
          className={`my-1.5 flex flex-col gap-1 pl-4.5 text-ink-2 ${block.kind === 'steps' ? 'list-decimal' : 'list-disc'}`}
        >
          {block.items.map((item) => (
            <li key={item}>{line(item)}</li>
          ))}
        </List>
      );
    }
  }
}

const epochColors = ['bg-warn-soft text-warn', 'bg-accent-soft text-accent', 'bg-ok-soft text-ok'];

/** Shows the same characters as the terminal. A transaction, written `[EPOCH:COUNTER]`, has its epoch's colour. */
function Diagram({ text }: { readonly text: string }) {
  const t = useTranslate();
  return (
    <ScrollRegion
      label={t('runbook.diagram')}
      className="my-2 overflow-x-auto rounded-md border border-line bg-canvas p-2"
    >
      <pre translate="no" className="font-mono text-xs leading-5">
        {[...text.matchAll(/\[(\d):\d\]|[^[]+|\[/g)].map(({ 0: part, 1: epoch, index }) =>
          epoch === undefined ? (
            part
          ) : (
            <span key={index} className={`rounded-sm ${epochColors[Number(epoch) % epochColors.length]}`}>
              {part}
            </span>
          ),
        )}
      </pre>
    </ScrollRegion>
  );
}
