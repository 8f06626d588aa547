/** Types for client connection examples. */

import type { ConnectString } from '#base/connect-string.ts';
import type { CodeLanguage } from '#renderer/format/code-tokens.ts';
import type { LabelKey } from '#renderer/i18n/translate.ts';

export interface SnippetFile {
  /** File name or path; null for terminal commands. */
  readonly name: string | null;
  readonly language: CodeLanguage;
  readonly text: string;
}

export interface Snippet {
  readonly id: string;
  /** Product name, not translated. */
  readonly name: string;
  /** Prerequisites or usage note. */
  readonly note: LabelKey;
  readonly files: readonly SnippetFile[];
}

export interface SnippetTarget extends ConnectString {
  /** The normalized connection string, with and without the chroot. */
  readonly connect: string;
  readonly hosts: string;
}
