/** Names a process after its script or its main class. No other argument is used, because it can be a secret. */

const nameLengthMax = 60;
const interpreter = /^(python|pypy|node|bun|deno|ruby|perl|php|dotnet)[\d.]*$/;
const script = /\.(py|[cm]?[jt]s|rb|pl|php|dll)$/;
const className = /^([a-z_]\w*\.)*[A-Z][\w$]*(\.java)?$/;

const baseName = (path: string): string => path.split(/[\\/]/).at(-1) ?? path;

export function programName([executable = '', ...rest]: readonly string[]): string {
  // A process that sets its own title has its whole command line in the first argument.
  const name = baseName(rest.length === 0 ? (executable.split(/ +-/)[0] ?? '') : executable).replace(
    /\.exe$/i,
    '',
  );
  const named = name === 'java' ? javaProgram(rest) : interpreter.test(name) ? scriptName(rest) : undefined;
  return (named ?? name).replace(/\p{C}/gu, '').slice(0, nameLengthMax);
}

function scriptName(args: readonly string[]): string | undefined {
  for (const [index, argument] of args.entries()) {
    if (['-c', '-e', '--eval', '-p'].includes(argument)) return undefined;
    if (argument === '-m') return args[index + 1];
    if (['-r', '--require', '--import', '--loader'].includes(args[index - 1] ?? '')) continue;
    if (!argument.startsWith('-') && (index === 0 || script.test(argument))) return baseName(argument);
  }
  return undefined;
}

function javaProgram(args: readonly string[]): string | undefined {
  for (const [index, argument] of args.entries()) {
    if (argument === '-jar') return baseName(args[index + 1] ?? '');
    const isValue = /^(-cp|-classpath|--[\w-]+)$/.test(args[index - 1] ?? '');
    const name = baseName(argument);
    if (!isValue && !argument.startsWith('-') && className.test(name))
      return name.endsWith('.java') ? name : name.split('.').at(-1);
  }
  return undefined;
}
