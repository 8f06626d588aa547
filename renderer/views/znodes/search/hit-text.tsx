/** A search result: its path and an excerpt with the match highlighted. */
import type { SearchHit } from '../../../../cluster/api/tree-operations.ts';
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
            <Highlight>{path.slice(inPath.from, inPath.to)}</Highlight>
            {path.slice(inPath.to)}
          </>
        )}
      </p>
      <p className="truncate text-xs text-ink-3">
        {inValue === null ? (
          `${bytes(hit.dataLength)} · ${dateTime(hit.mtimeMs)}`
        ) : (
          <>
            {truncateStart(inValue.before)}
            <Highlight>{collapseWhitespace(inValue.found)}</Highlight>
            {collapseWhitespace(inValue.after)}
          </>
        )}
      </p>
    </div>
  );
}

function Highlight({ children }: { readonly children: string }) {
  return <mark className="rounded-sm bg-warn-soft text-ink">{children}</mark>;
}

function collapseWhitespace(text: string): string {
  return text.replace(/\s+/g, ' ');
}

/** Shortens the text before the match so that the match stays visible. */
function truncateStart(text: string): string {
  const short = collapseWhitespace(text);
  return short.length > 16 ? `…${short.slice(-15)}` : short;
}
