import { fireEvent, render, screen, within } from '@testing-library/react';
import { lazy, type ReactNode, useEffect } from 'react';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { loadCatalogue } from '#renderer/i18n/catalogues.ts';
import { LanguageProvider } from '#renderer/i18n/language-context.tsx';
import { Dialog, DialogBoundary } from './dialog.tsx';
import { ErrorBoundary } from './error-boundary.tsx';
import { Panel } from './panel.tsx';
import { Popover } from './popover.tsx';
import { Tabs } from './tabs.tsx';
import { TooltipProvider } from './tooltip.tsx';

await loadCatalogue('en');
let isBroken: boolean;
beforeEach(() => {
  isBroken = true;
});
afterEach(() => {
  vi.restoreAllMocks();
});

function Content() {
  if (isBroken) throw new TypeError('<b>no members</b>');
  return <p>Three members</p>;
}

function Page({ children }: { readonly children: ReactNode }) {
  return (
    <LanguageProvider language="en">
      <p>The rest of the page</p>
      <TooltipProvider>{children}</TooltipProvider>
    </LanguageProvider>
  );
}

const ignore = () => undefined;
const show = (part: ReactNode) => render(part, { wrapper: Page, onCaughtError: ignore });
const click = (name: string) => fireEvent.click(screen.getByRole('button', { name }));
const content = <Content />;

it.each(
  Object.entries({
    panel: <Panel title="Members">{content}</Panel>,
    tab: <Tabs label="Members" value="a" tabs={[{ value: 'a', label: 'A', content }]} onChoose={ignore} />,
    popover: (
      <Popover label="Members" open trigger={<button type="button">Open</button>}>
        {content}
      </Popover>
    ),
    dialog: (
      <Dialog title="Members" closeLabel="Close" open onClose={ignore}>
        {content}
      </Dialog>
    ),
  }),
)('confines an error to its %s and renders the content again on Retry', (_, part) => {
  show(part);
  expect(screen.getByRole('alert').textContent).toContain('TypeError: <b>no members</b>');
  screen.getByText('The rest of the page');
  isBroken = false;
  click('Retry');
  screen.getByText('Three members');
  expect(screen.queryByRole('alert')).toBeNull();
});

it('shows the details for selection if the clipboard refuses them', async () => {
  vi.spyOn(navigator.clipboard, 'writeText').mockRejectedValue(new Error('denied'));
  show(<ErrorBoundary>{content}</ErrorBoundary>);
  click('Copy error');
  await screen.findByText(/denied access to the clipboard/);
  expect(screen.getByRole('alert').textContent).toMatch(/Components:\s+at Content/);
});

it('keeps the error until the reset key changes', () => {
  const { rerender } = show(<ErrorBoundary resetKey="/a">{content}</ErrorBoundary>);
  isBroken = false;
  rerender(<ErrorBoundary resetKey="/a">{content}</ErrorBoundary>);
  screen.getByRole('alert');
  rerender(<ErrorBoundary resetKey="/b">{content}</ErrorBoundary>);
  expect(screen.queryByRole('alert')).toBeNull();
});

it('catches an error in the clean-up of a removed child', () => {
  function FailingCleanUp() {
    useEffect(() => {
      return () => {
        throw new Error('clean-up failed');
      };
    }, []);
    return null;
  }
  const { rerender } = show(
    <ErrorBoundary>
      <FailingCleanUp />
    </ErrorBoundary>,
  );
  rerender(<ErrorBoundary>{null}</ErrorBoundary>);
  expect(screen.getByRole('alert').textContent).toContain('clean-up failed');
});

it('shows a dialog that cannot be loaded as an error in a dialog that can be closed', async () => {
  const Missing = lazy(() => Promise.reject(new Error('Failed to fetch')));
  const onClose = vi.fn();
  show(
    <DialogBoundary onClose={onClose}>
      <Missing />
    </DialogBoundary>,
  );
  within(await screen.findByRole('dialog', { name: 'Console error' })).getByText('Error: Failed to fetch');
  click('Close');
  expect(onClose).toHaveBeenCalledOnce();
});
