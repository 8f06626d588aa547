/** `certificates`: makes what TLS needs, for the members and for clients. */
import { type Command, InvalidArgumentError } from 'commander';
import { createClientCertificate, prepareTls } from '../supervisor/certificates/tls-folder.ts';
import { type FolderOptions, readOffline, withFolderOptions } from './offline-folder.ts';
import { endWith, exitCodes, formatOf, printResult } from './outcome.ts';

export function addCertificatesCommand(program: Command): void {
  const command = program
    .command('certificates')
    .description('create a CA and TLS certificates for members and clients')
    .argument('[client...]', 'names of clients; ACLs know them as x509:CN=name', parseName);
  withFolderOptions(command)
    .addHelpText(
      'after',
      [
        '',
        'The files lie in tls/ of the data folder, readable by their owner alone. Members read theirs when they',
        'start. A client needs ca.pem and its own file, which holds key and certificate.',
        '',
        'Example:',
        '  $ muster certificates ann',
        '  $ muster up --tls-port 2281',
      ].join('\n'),
    )
    .action(makeCertificates);
}

async function makeCertificates(names: readonly string[], options: FolderOptions): Promise<void> {
  const folder = readOffline(options);
  if (!folder.ok) {
    endWith(folder.error, formatOf(options));
    return;
  }
  const { path, release } = folder.value;
  try {
    const { authority, server } = await prepareTls(path);
    const clients: { readonly name: string; readonly file: string }[] = [];
    for (const name of names) clients.push({ name, file: await createClientCertificate(path, name) });
    const lines = [
      `authority  ${authority}`,
      `members    ${server}`,
      ...clients.map(({ name, file }) => `${name.padEnd(9)}  ${file}`),
    ];
    printResult(formatOf(options), { human: lines.join('\n'), json: { authority, server, clients } });
  } catch (failure) {
    endWith(notMade(failure), formatOf(options));
  } finally {
    release();
  }
}

function notMade(failure: unknown) {
  const reason = failure instanceof Error ? failure.message : String(failure);
  return {
    exit: exitCodes.refused,
    code: 'noCertificates',
    what: `The certificates could not be made: ${reason}.`,
    meaning: 'What was there before is there still.',
    todo: 'Look at the folder tls in the data folder: what is removed there is made anew.',
    facts: { reason },
  };
}

function parseName(text: string, before: readonly string[] = []): readonly string[] {
  if (/^[A-Za-z0-9][A-Za-z0-9 ._-]{0,62}$/.test(text)) return [...before, text];
  throw new InvalidArgumentError('A name has up to 63 letters, digits, dots, dashes and spaces.');
}
