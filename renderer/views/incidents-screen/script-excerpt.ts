/** Shortens the script of a repair step to the statements that make its change. */

/** From the end of the first function of a script to its last line, which runs the checks and the step. */
const checksAndFunctions = /(?<=^ {2}\}\n)(?:.*\n)*? {2}\[ -z "\$\{ZSH_VERSION-\}" .*/gm;

/** The distribution's own command in a script that stops a server, among those that find its launcher and process. */
const plainStop = /(?:^ +|; )(?:\$launcher )?([^;\n]*(?:zkServer\.sh'? stop|-server-stop)[^;\n]*)/m;

/** The excerpt never calls the step, so it cannot run without its checks if someone selects and pastes it. */
export function scriptExcerpt(command: string): string {
  const excerpt = command.replace(checksAndFunctions, '  …');
  const stop = excerpt === command ? undefined : plainStop.exec(excerpt)?.[1];
  return stop === undefined ? excerpt : `# ${stop}\n…`;
}
