/** How one client connects: what to install, to write and to type. */

import type { ConnectString } from '../../../cluster/base/connect-string.ts';
import type { CodeLanguage } from '../../format/code-tokens.ts';
import type { LabelKey } from '../../i18n/translate.ts';

export interface SnippetFile {
  /** Its name, or where it belongs; null: typed into a terminal. */
  readonly name: string | null;
  readonly language: CodeLanguage;
  readonly text: string;
}

export interface Snippet {
  readonly id: string;
  /** Names of products are the same in every language. */
  readonly name: string;
  /** What it needs, or what to know about it. */
  readonly note: LabelKey;
  readonly files: readonly SnippetFile[];
}

export interface SnippetTarget extends ConnectString {
  /** The normalized connection string, with and without the chroot. */
  readonly connect: string;
  readonly hosts: string;
}
