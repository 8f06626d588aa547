/** Returns the source of a regular expression that matches `text` literally. Node 20 lacks `RegExp.escape`. */
export const escapePattern = (text: string): string => text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');
