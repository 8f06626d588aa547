/** The encoding in which the Znodes screen reads and edits a value. It is never guessed. */
import { createContext, type ReactNode, useContext, useMemo, useState } from 'react';
import { loadEncoders } from '#base/text-encoders.ts';
import { decodeText, encodingNames, type TextEncoding, textEncodings } from '#base/text-encodings.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { DecodedValue } from '#renderer/store/decoded-value.ts';
import { Select } from '#renderer/ui/field.tsx';

interface Choice {
  readonly path: string;
  readonly encoding: TextEncoding;
}

const ChoiceContext = createContext<readonly [Choice | null, (choice: Choice) => void]>([
  null,
  () => undefined,
]);

export function EncodingProvider({ children }: { readonly children: ReactNode }) {
  const [choice, setChoice] = useState<Choice | null>(null);
  const value = useMemo(() => {
    // The screen's error boundary shows a failure to load.
    const rethrow = (failure: unknown) =>
      setChoice(() => {
        throw failure;
      });
    return [choice, (next: Choice) => void loadEncoders().then(() => setChoice(next), rethrow)] as const;
  }, [choice]);
  return <ChoiceContext value={value}>{children}</ChoiceContext>;
}

/** The last choice applies to its znode, and to other values that are valid in that encoding but not in UTF-8. */
export function useEncoding() {
  const [choice, choose] = useContext(ChoiceContext);
  const encodingOf = ({ value, bytes }: DecodedValue): TextEncoding | undefined => {
    if (choice === null || choice.encoding === 'utf-8') return undefined;
    const applies =
      value.path === choice.path ||
      (decodeText(bytes, 'utf-8') === null && decodeText(bytes, choice.encoding) !== null);
    return applies ? choice.encoding : undefined;
  };
  return { encodingOf, choose };
}

export function EncodingSelect(props: {
  readonly id?: string;
  readonly value: TextEncoding | undefined;
  readonly onChange: (encoding: TextEncoding) => void;
}) {
  const t = useTranslate();
  return (
    <Select
      id={props.id}
      aria-label={t('value.encoding')}
      className="max-w-32 text-xs"
      value={props.value ?? 'utf-8'}
      onChange={({ target }) => props.onChange(textEncodings[target.selectedIndex] ?? 'utf-8')}
    >
      {textEncodings.map((encoding) => (
        <option key={encoding} value={encoding}>
          {encodingNames[encoding]}
        </option>
      ))}
    </Select>
  );
}
