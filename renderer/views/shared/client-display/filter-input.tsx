/** A search field for a filter in the route, which follows the input after a pause in typing. */
import { useEffect, useEffectEvent, useState } from 'react';
import { classNames } from '#renderer/ui/class-names.ts';
import { TextInput } from '#renderer/ui/field.tsx';

const debounceMs = 250;

export function FilterInput(props: {
  readonly label: string;
  readonly text: string;
  readonly className: string;
  readonly onText: (text: string) => void;
}) {
  const { label, text } = props;
  const [input, setInput] = useState(text);
  const report = useEffectEvent(props.onText);
  useEffect(() => {
    setInput((typed) => (typed.trim() === text ? typed : text));
  }, [text]);
  useEffect(() => {
    if (input.trim() === text) return;
    const timer = setTimeout(() => report(input.trim()), debounceMs);
    return () => clearTimeout(timer);
  }, [input, text]);
  return (
    <TextInput
      type="search"
      aria-label={label}
      placeholder={label}
      value={input}
      onChange={({ target }) => setInput(target.value)}
      className={classNames('font-mono text-xs', props.className)}
    />
  );
}
