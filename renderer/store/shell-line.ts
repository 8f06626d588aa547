/** One line of the shell. */
import type { DisplayText } from '../../cluster/base/i18n/message.ts';
export interface ShellLine {
  readonly id: number;
  /** `typed`: with the prompt before it. `hint`: in the language of the screen. */
  readonly kind: 'typed' | 'output' | 'failure' | 'hint';
  readonly text: DisplayText;
}
