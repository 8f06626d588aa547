/** The collection of an ensemble that has no fault. */
import { hostname } from 'node:os';
import { create, first, log, snapshot } from '#features/shared/copies/testing/small-files.ts';
import { collected, epochs, serving } from '../../diagnosis/testing/collected.ts';
import { writeEvidence } from '../../diagnosis/testing/outages.ts';

/** The client address of each collected server. */
export const address = '127.0.0.1:2';

/** Three serving servers with that many transactions. */
export function evidenceOf(count: number): string {
  const rest = Array.from({ length: count - 1 }, (_, index) =>
    create(first + index + 2, index + 2, index + 2),
  );
  const files = { ...snapshot(0), ...log(create(first + 1, 1, 1), ...rest), ...epochs('1', '1') };
  return writeEvidence(
    collected([...serving(files), { files, mode: 'follower' }], { client: address, host: hostname() }),
  );
}
