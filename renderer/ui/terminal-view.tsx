/** A terminal emulator that fills its container. */
import '@xterm/xterm/css/xterm.css';
import { FitAddon } from '@xterm/addon-fit';
import { Terminal } from '@xterm/xterm';
import { useEffect, useRef, useState } from 'react';
import { useTokenColors } from './use-token-colors.ts';

export type ConnectTerminal = (terminal: Terminal, signal: AbortSignal) => void;

/** A new `connect` function starts with an empty screen. */
export function TerminalView({ connect }: { readonly connect: ConnectTerminal }) {
  const container = useRef<HTMLDivElement>(null);
  const [terminal, setTerminal] = useState<Terminal | null>(null);
  const color = useTokenColors();

  useEffect(() => {
    if (container.current === null) return;
    const { fontFamily, fontSize } = getComputedStyle(container.current);
    const created = new Terminal({
      fontFamily,
      fontSize: Number.parseFloat(fontSize),
      minimumContrastRatio: 4.5,
      scrollback: 5_000,
    });
    const fit = new FitAddon();
    created.loadAddon(fit);
    created.attachCustomKeyEventHandler((event) => handleKey(event, created));
    created.open(container.current);
    fit.fit();
    created.focus();
    const observer = new ResizeObserver(() => fit.fit());
    observer.observe(container.current);
    const closing = new AbortController();
    connect(created, closing.signal);
    setTerminal(created);
    return () => {
      closing.abort();
      observer.disconnect();
      created.dispose();
    };
  }, [connect]);

  useEffect(() => {
    if (terminal === null) return;
    terminal.options.theme = {
      background: color('--surface'),
      foreground: color('--ink'),
      cursor: color('--ink'),
      cursorAccent: color('--surface'),
      selectionBackground: color('--line-strong'),
    };
  }, [terminal, color]);

  return (
    <div
      ref={container}
      data-keys="own"
      className="isolate mt-1 ml-3 min-h-0 grow overflow-hidden font-mono text-xs [&_.xterm-viewport]:bg-transparent!"
    />
  );
}

/** Returns whether the shell receives the key. Shift+Tab moves the focus, and Ctrl+C copies a selection. */
function handleKey(event: KeyboardEvent, terminal: Terminal): boolean {
  if (event.key === 'Tab' && event.shiftKey) return false;
  if (!event.ctrlKey || event.key.toLowerCase() !== 'c' || !terminal.hasSelection()) return true;
  event.preventDefault();
  // The emulator supplies its selection in the `copy` event, which needs no permission.
  document.execCommand('copy');
  terminal.clearSelection();
  return false;
}
