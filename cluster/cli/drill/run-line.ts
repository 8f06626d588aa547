/** How the commands typed at a drill's prompt are carried out. */

/** Runs one command line of `muster` in this process, and prints what comes of it. */
export type RunLine = (args: readonly string[]) => Promise<void>;
