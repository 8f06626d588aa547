/** A side-by-side or unified diff that collapses unchanged lines. */
import { MergeView, unifiedMergeView } from '@codemirror/merge';
import { EditorState } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { useEffect, useRef } from 'react';
import { classNames } from './class-names.ts';
import { type EditorLanguage, type EditorPhrases, editorSetup } from './editor-setup.ts';

export type DiffLayout = 'beside' | 'unified';

const collapseUnchanged = { margin: 3, minSize: 5 } as const;
/** Beyond these limits CodeMirror falls back to a coarser diff. */
const diffConfig = { scanLimit: 1_000, timeout: 200 } as const;

export function TextDiff(props: {
  readonly label: string;
  readonly before: string;
  readonly after: string;
  readonly beforeLabel: string;
  readonly afterLabel: string;
  readonly language: EditorLanguage;
  readonly layout: DiffLayout;
  readonly phrases?: EditorPhrases;
  readonly className?: string;
}) {
  const container = useRef<HTMLDivElement>(null);
  const { before, after, beforeLabel, afterLabel, language, layout, phrases } = props;

  useEffect(() => {
    const parent = container.current;
    if (parent === null) return;
    const setup = (label: string) => editorSetup({ label, language, readOnly: true, phrases });
    if (layout === 'beside') {
      const view = new MergeView({
        parent,
        a: { doc: before, extensions: setup(beforeLabel) },
        b: { doc: after, extensions: setup(afterLabel) },
        collapseUnchanged,
        diffConfig,
      });
      return () => view.destroy();
    }
    const unified = unifiedMergeView({
      original: before,
      mergeControls: false,
      collapseUnchanged,
      diffConfig,
    });
    const state = EditorState.create({ doc: after, extensions: [setup(afterLabel), unified] });
    const view = new EditorView({ parent, state });
    return () => view.destroy();
  }, [before, after, beforeLabel, afterLabel, language, layout, phrases]);

  return (
    <section
      aria-label={props.label}
      className={classNames(
        'flex min-h-0 grow flex-col overflow-hidden rounded-md border border-line',
        props.className,
      )}
    >
      {layout === 'beside' && (
        <div aria-hidden className="flex shrink-0 border-b border-line text-xs text-ink-3">
          <span className="w-1/2 truncate px-2 py-1">− {beforeLabel}</span>
          <span className="w-1/2 truncate border-l border-line px-2 py-1">+ {afterLabel}</span>
        </div>
      )}
      <div ref={container} className="min-h-0 grow [&>.cm-mergeView]:h-full" />
    </section>
  );
}
