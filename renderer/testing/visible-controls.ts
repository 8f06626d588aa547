/** Lists the controls that a user could click now. */
import type { Page } from 'playwright-core';

export interface Control {
  /** The role or tag, followed by the label. */
  readonly name: string;
  readonly x: number;
  readonly y: number;
  /** The kind of text that the control takes, if any. */
  readonly accepts: 'address' | 'path' | 'text' | null;
  /** True in the top bar and the navigation, which every screen shares. */
  readonly isInFrame: boolean;
}

const interactive =
  'button, a[href^="#"], input, textarea, select, summary, canvas, [tabindex="0"], [contenteditable], [role^=menuitem], [role=option], [role=treeitem], [role=row], [role=button]';

export function visibleControls(page: Page, selector = interactive): Promise<readonly Control[]> {
  return page.evaluate((candidates) => {
    function acceptedText(element: Element, label: string): Control['accepts'] {
      if (!element.matches(':read-write')) return null;
      // The connection form has several fields for hosts and ports.
      if (element.closest('form')?.querySelector('[placeholder*=":2181"]')) return 'address';
      return /path|路径/i.test(label) ? 'path' : 'text';
    }
    return [...document.querySelectorAll(candidates)].flatMap((element) => {
      const { left, top, width, height } = element.getBoundingClientRect();
      const [x, y] = [left + width / 2, top + height / 2];
      if (element.matches(':disabled') || !element.contains(document.elementFromPoint(x, y))) return [];
      const labelled = element instanceof HTMLInputElement ? (element.labels?.[0] ?? element) : element;
      const label = (element.getAttribute('aria-label') ?? labelled.textContent ?? '').trim().slice(0, 50);
      return {
        name: `${element.getAttribute('role') ?? element.localName} "${label}"`,
        x,
        y,
        accepts: acceptedText(element, label),
        isInFrame:
          element.closest('header, nav') !== null && element.closest('main, aside, [role=dialog]') === null,
      };
    });
  }, selector);
}
