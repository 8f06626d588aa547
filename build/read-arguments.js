// Argument parsing for the build scripts: prints the usage on --help or an invalid argument.

/** @template T @param {string} usage @param {() => T} parse @returns {T} */
export function readArguments(usage, parse) {
  if (process.argv.some((argument) => argument === '--help' || argument === '-h')) {
    console.log(usage);
    process.exit(0);
  }
  try {
    return parse();
  } catch (error) {
    console.error(`${error instanceof Error ? error.message : error}\n\n${usage}`);
    process.exit(2);
  }
}
