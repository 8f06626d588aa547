/** A tooltip shown on hover and focus. Use it only for supplementary information. */
import { Tooltip as Radix } from 'radix-ui';
import { type ReactElement, type ReactNode, useState } from 'react';

export function TooltipProvider(props: { readonly children: ReactNode }) {
  return (
    <Radix.Provider delayDuration={500} disableHoverableContent>
      {props.children}
    </Radix.Provider>
  );
}

/** A null `text` disables the tooltip. */
export function Tooltip(props: { readonly text: string | null; readonly children: ReactElement }) {
  const [isOpen, setOpen] = useState(false);
  if (isOpen && props.text === null) setOpen(false);
  return (
    <Radix.Root open={isOpen} onOpenChange={setOpen}>
      <Radix.Trigger asChild>{props.children}</Radix.Trigger>
      <Radix.Portal>
        <Radix.Content
          sideOffset={4}
          collisionPadding={8}
          className="z-50 max-w-72 rounded-md bg-ink px-2 py-1 text-xs whitespace-pre-line text-canvas shadow-overlay"
        >
          {props.text}
        </Radix.Content>
      </Radix.Portal>
    </Radix.Root>
  );
}
