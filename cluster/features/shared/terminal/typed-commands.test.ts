import { expect, it } from 'vitest';
import { TypedCommands } from './typed-commands.ts';

/** A step that begins with `<` is output, and any other is input. Output arrives one character at a time. */
function commandsIn(steps: readonly string[], columns = 80): readonly string[] {
  const commands: string[] = [];
  const typed = new TypedCommands(columns, (command) => commands.push(command));
  for (const step of ['<\x1b[?2004h\x1b]0;title\x07\x1b[01;32mzk\x1b[00m$ ', ...steps]) {
    if (step.startsWith('<')) for (const character of step.slice(1)) typed.output(character);
    else typed.input(step);
  }
  return commands;
}

it.each<[string, string[], string[]]>([
  ['a plain command', ['ls data\r', '<ls data\r\nmyid\r\nzk$ '], ['ls data']],
  ['a correction', ['lz', '<lz', '\x7fs\r', '<\b\x1b[Ks\r\n'], ['ls']],
  ['a completion', ['cat da\t', '<cat data/', 'm\t\r', '<myid \r\n1\r\n'], ['cat data/myid']],
  ['the history', ['\x1b[A', '<ls conf', '\x1b[D\x1b[Dx\r', '<\b\b\x1b[1@x\r\n'], ['ls coxnf']],
  ['pasted lines', ['\x1b[200~ls\rpwd\x1b[201~\r', '<ls\r\ndata\r\nzk$ pwd\r\n/zk\r\n'], ['ls', 'pwd']],
  ['a cancelled line', ['rm -r data\x03', '<rm -r data^C\r\nzk$ '], []],
  ['a password', ['su\r', '<su\r\nPassword: ', 'secret\r', '<\r\nzk# ', 'id\r', '<id\r\n'], ['su', 'id']],
  ['an edited password', ['<Password: ', 'sec\x15secret\r', '<\r\nSorry.\r\n'], []],
  ['an editor', ['vi x\r', '<vi x\r\n\x1b[?1049h', 'ia\r:wq\r', '<a\r\n:wq\r\n\x1b[?1049l'], ['vi x']],
  ['zkCli.sh', ['<\r\n[zk: 127.0.0.1:2181(CONNECTED) 0] ', 'ls /\r', '<ls /\r\n[a]\r\n'], ['ls /']],
])('recovers the commands of %s', (_title, steps, commands) => {
  expect(commandsIn(steps)).toEqual(commands);
});

it('joins the rows of a wrapped line', () => {
  expect(commandsIn(['cat da\t\r', '<cat da \rta/myid\r\n'], 10)).toEqual(['cat data/myid']);
});

it('reports the output of a command, but not its echo', () => {
  const lines: string[] = [];
  const commands = new TypedCommands(
    80,
    () => undefined,
    (line) => lines.push(line),
  );
  commands.input('grep CRC missing\r');
  commands.output('$ grep CRC missing\r\n\x1b[31mNo such file\x1b[m\r\n$ ');
  expect(lines).toEqual(['No such file']);
});
