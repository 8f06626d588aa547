/** Prepares text for shells and terminals. */

/** A command starts a text, or follows a backtick, a prompt, punctuation or indentation. Elsewhere "muster" is a name or a path. */
const commandStart = /(?<=^|`|\$ |[:,;&{(] | {2})muster(?= [a-z{-])/g;

/**
 * Adapts the `muster …` commands to the way Muster was installed. It is for Muster's own words: a template before its
 * parameters are inserted, an authored page or a whole command. Text that a user or a server has written must not pass
 * through it.
 */
export function withCommand(words: string, command: string): string {
  return words.replace(commandStart, () => command);
}

/** Quotes one argument for a POSIX shell, if it needs quoting. */
export function shellQuote(text: string): string {
  return /^[\w@%+=:,./-]+$/.test(text) ? text : `'${text.replaceAll("'", String.raw`'\''`)}'`;
}

/** Escapes control and direction-override characters, except LF and tab. The escapes are also valid in JSON strings. */
export function escapeControls(text: string): string {
  const escaped = (character: string): string =>
    `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
  return text.replace(/[^\P{Cc}\n\t]|[\u202a-\u202e\u2066-\u2069]/gu, escaped);
}
