/** `certificates`: creates TLS certificates for members and clients. */
import { type Command, InvalidArgumentError } from 'commander';
import { createClientCertificate, prepareTls } from '#control/supervisor/certificates/tls-folder.ts';
import { type FolderOptions, readOffline, withFolderOptions } from '../shared/offline-folder.ts';
import { exitCodes, formatOf, printResult, reportFailure } from '../shared/outcome.ts';
import { muster } from '../shared/wording.ts';

export function addCertificatesCommand(program: Command): void {
  const command = program
    .command('certificates')
    .description('create a CA and TLS certificates for members and clients')
    .argument('[client...]', 'client names; the ACL id is x509:CN=name', parseName);
  withFolderOptions(command)
    .addHelpText(
      'after',
      [
        '',
        'Files are written to tls/ in the data folder with owner-only access. Members load them at startup.',
        'A client needs ca.pem and its own PEM file, which contains its key and certificate.',
        '',
        'Example:',
        `  $ ${muster()} certificates ann`,
        `  $ ${muster()} up --tls-port 2281`,
      ].join('\n'),
    )
    .action(createCertificates);
}

async function createCertificates(names: readonly string[], options: FolderOptions): Promise<void> {
  const folder = readOffline(options);
  if (!folder.ok) {
    reportFailure(folder.error, formatOf(options));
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
    reportFailure(creationFailure(failure), formatOf(options));
  } finally {
    release();
  }
}

function creationFailure(failure: unknown) {
  const reason = failure instanceof Error ? failure.message : String(failure);
  return {
    exit: exitCodes.refused,
    code: 'noCertificates',
    what: `Cannot create the certificates: ${reason}.`,
    meaning: 'Existing certificates were kept.',
    todo: 'Check tls/ in the data folder. Delete invalid files to have them regenerated.',
    facts: { reason },
  };
}

function parseName(text: string, previous: readonly string[] = []): readonly string[] {
  if (/^[A-Za-z0-9][A-Za-z0-9 ._-]{0,62}$/.test(text)) return [...previous, text];
  throw new InvalidArgumentError('Expected up to 63 letters, digits, dots, dashes, underscores or spaces.');
}
