/** A message's fields on as few lines as possible. */

export function MessageFields({ fields }: { readonly fields: readonly string[] }) {
  return (
    <div className="flex flex-wrap gap-x-3 font-mono text-2xs text-ink-2">
      {fields.map((field) => (
        <span key={field}>{field} </span>
      ))}
    </div>
  );
}
