/** A search result: its path and an excerpt with the match highlighted. */
import type { SearchHit } from '../../../../cluster/api/tree-work.ts';
import { useFormats } from '../../use-formats.ts';

export function HitText({ hit }: { readonly hit: SearchHit }) {
  const { bytes, dateTime } = useFormats();
  const { path, inPath, inValue } = hit;
  return (
    <div className="min-w-0">
      <p className="truncate font-mono text-xs" title={path}>
        {inPath === null ? (
          path
        ) : (
          <>
            {path.slice(0, inPath.from)}
            <Found>{path.slice(inPath.from, inPath.to)}</Found>
            {path.slice(inPath.to)}
          </>
        )}
      </p>
      <p className="truncate text-xs text-ink-3">
        {inValue === null ? (
          `${bytes(hit.dataLength)} · ${dateTime(hit.mtimeMs)}`
        ) : (
          <>
            {tail(inValue.before)}
            <Found>{flat(inValue.found)}</Found>
            {flat(inValue.after)}
          </>
        )}
      </p>
    </div>
  );
}

function Found({ children }: { readonly children: string }) {
  return <mark className="rounded-sm bg-warn-soft text-ink">{children}</mark>;
}

function flat(text: string): string {
  return text.replace(/\s+/g, ' ');
}

/** Shortens the text before the match so that the match stays visible. */
function tail(text: string): string {
  const short = flat(text);
  return short.length > 16 ? `…${short.slice(-15)}` : short;
}
