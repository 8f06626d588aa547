/** The files of a recovered data directory, and their checksum. */
import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';

/** A checksum has this many leading hexadecimal digits of a SHA-256, as the repair scripts' `sha` prints them. */
export const checksumLength = 16;

/** The file beside a recovered `version-2` that holds the checksum of `recoveredFiles`. */
export const checksumFile = 'checksum';

export const recoveredFiles = (epoch: number) =>
  ['acceptedEpoch', 'currentEpoch', `snapshot.${epoch.toString(16)}00000000`] as const;

/** The checksum equals the output of `cat PATHS | sha`. */
export async function checksumOfFiles(paths: readonly string[]): Promise<string> {
  const hash = createHash('sha256');
  for (const path of paths)
    for await (const chunk of createReadStream(path, { highWaterMark: 2 ** 20 })) hash.update(chunk);
  return hash.digest('hex').slice(0, checksumLength);
}
