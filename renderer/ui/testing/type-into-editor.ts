/** Edits CodeMirror content in tests, where input events do not work because there is no layout. */
import { EditorView } from '@codemirror/view';

/** Replaces the entire document. */
export function typeIntoEditor(textbox: HTMLElement, text: string): void {
  const view = EditorView.findFromDOM(textbox);
  if (view === null) throw new Error('The element is not a CodeMirror editor');
  view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert: text }, userEvent: 'input.type' });
}
