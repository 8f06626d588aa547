/** Adapts the `muster …` commands in a message to the way Muster was installed. */

/** A command starts after a backtick, a prompt, punctuation or indentation. Elsewhere "muster" is a name or a path. */
const commandStart = /(?<=`|\$ |[:,;] | {2})muster(?= [a-z-])/g;

export function withCommand(text: string, command: string): string {
  return text.replace(commandStart, () => command);
}
