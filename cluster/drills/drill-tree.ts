/** The exports that a drill file carries, and the other paths that it claims. */
import { z } from 'zod';
import { znodePath } from '#api/tree/znode.ts';
import { ancestorsOf, isWithin, parentPath, rootPath, systemPath } from '#base/path.ts';
import { fail, ok, type Result } from '#base/result.ts';
import type { DisplayText } from '#i18n/message.ts';
import { savedDrillMessages as messages } from '#i18n/messages/saved-drill.en.ts';
import type { Drill } from './drill-file.ts';

const header = z.object({
  format: z.literal('muster-tree'),
  version: z.literal(1),
  path: znodePath,
  ensemble: z.string(),
  zxid: z.string(),
});
const trailer = z.strictObject({ end: z.literal(true), znodes: z.number() });
const znode = z.looseObject({
  path: znodePath,
  text: z.string().nullable().optional(),
  base64: z.base64().optional(),
  acl: z.array(z.string()).min(1).optional(),
  unreadable: z.literal(true).optional(),
});
export type ExportedZnode = z.infer<typeof znode>;

export interface Export {
  readonly root: string;
  /** Parents come first. The paths are relative to the root. */
  readonly znodes: readonly ExportedZnode[];
}

export function readExport(text: string): Result<Export, DisplayText> {
  const lines = text.trim().split(/\r?\n/);
  const root = parseLine(header, lines[0])?.path;
  if (root === undefined || isWithin(root, systemPath)) return fail(messages.invalidExportLine({ line: 1 }));
  const znodes = new Map<string, ExportedZnode>();
  for (const [position, line] of lines.slice(1, -1).entries()) {
    const parsed = parseLine(znode, line);
    const hasParent = parsed?.path === rootPath || znodes.has(parentPath(parsed?.path ?? rootPath));
    if (parsed === undefined || !hasParent || znodes.has(parsed.path))
      return fail(messages.invalidExportLine({ line: position + 2 }));
    if (!parsed.unreadable) znodes.set(parsed.path, parsed);
  }
  return parseLine(trailer, lines.at(-1))?.znodes === znodes.size && znodes.size > 0
    ? ok({ root, znodes: [...znodes.values()] })
    : fail(messages.invalidExportLine({ line: lines.length }));
}

export function writeExport({ root, znodes }: Export): string {
  const start = { format: 'muster-tree', version: 1, path: root, chroot: '', ensemble: 'drill', zxid: '0' };
  return [start, ...znodes, { end: true, znodes: znodes.length }]
    .map((line) => `${JSON.stringify(line)}\n`)
    .join('');
}

/** Takes a valid export. */
export const rootOfExport = (text: string): string =>
  parseLine(header, text.trim().split('\n', 1)[0])?.path ?? rootPath;

export function hasAcls(text: string): boolean {
  const read = readExport(text);
  return read.ok && read.value.znodes.some(({ acl }) => acl !== undefined);
}

function parseLine<Value>(schema: z.ZodType<Value>, line = ''): Value | undefined {
  try {
    return schema.safeParse(JSON.parse(line)).data;
  } catch (failure) {
    if (failure instanceof SyntaxError) return undefined;
    throw failure;
  }
}

/**
 * The top-level znodes in which the preparation creates its own, so that the workload must use another. A drill that
 * also names other znodes there means those of the workload.
 */
export function claimedRoots({ tree: _tree, application: _application, ...drill }: Drill): readonly string[] {
  const created = drill.preparation.flatMap((step) =>
    'command' in step && step.command.startsWith('znode.create') ? String(step.with['path']) : [],
  );
  const isOwn = (path: string) => created.some((own) => isWithin(path, own) || isWithin(own, path));
  const named = [...JSON.stringify(drill).matchAll(/"(?:path|flag)":("\/(?:[^"\\]|\\.)*")/g)].map(
    ([, path = '']) => String(JSON.parse(path)),
  );
  const roots = created
    .flatMap((path) => [path, ...ancestorsOf(path)])
    .filter((path) => path !== rootPath && parentPath(path) === rootPath);
  return [...new Set(roots)].filter((root) => named.every((path) => !isWithin(path, root) || isOwn(path)));
}
