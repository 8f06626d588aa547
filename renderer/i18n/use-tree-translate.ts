/** Adds the messages of operations on the tree of a remote ensemble. */
import { createTranslateHook } from './lazy-translate.ts';
import { en } from './messages/remote-tree.en.ts';
import { zh } from './messages/remote-tree.zh.ts';

export const useTreeTranslate = createTranslateHook({ en, zh });
