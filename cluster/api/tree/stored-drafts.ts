/** The unsaved edits that a console keeps in the browser's session storage. */
import { z } from 'zod';
import { textEncodings } from '#base/text-encodings.ts';
import { znodeValue } from './znode.ts';

const encoding = z.enum(textEncodings).optional();

/** The stage is not stored: a restored draft reopens in the editor for review. */
export const storedDraft = z.object({
  value: znodeValue,
  view: z.string(),
  /** That of the stored value. */
  encoding,
  content: z.discriminatedUnion('kind', [
    z.object({ kind: z.literal('text'), text: z.string(), lineEnd: z.enum(['lf', 'crlf']), encoding }),
    z.object({ kind: z.literal('bytes'), data: z.object({ base64: z.base64(), length: z.number() }) }),
  ]),
});
export type StoredDraft = z.infer<typeof storedDraft>;
/** The name of a file, its edited text and the version that was edited. */
export const storedFileDraft = z.tuple([z.string(), z.string(), z.string().optional()]);

export type DraftSchema<Item> = z.ZodType<Item>;
