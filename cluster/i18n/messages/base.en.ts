/** Connection string errors, duration units and text file errors. */
import { defineMessages } from '../message.ts';

export const baseMessages = defineMessages('base', {
  invalidServer: '"{server}" is not host:port in the server list "{list}"',
  unsupportedScheme: 'Remove "{scheme}": a connection string is host:port,host:port/chroot',
  invalidChroot: 'The chroot "{path}" is not a valid znode path',
  repeatedChroot: 'The chroot must appear once, after the last server: {example}',
  milliseconds: '{ms} ms',
  seconds: '{seconds} s',
  minutes: '{minutes} min',
  hours: '{hours} h',
  days: '{days} d',
  inputTooLarge: 'it exceeds the limit of {size} MiB',
  invalidEncoding: 'line {line} is not UTF-8 text; save the file as UTF-8',
  nulInText:
    'line {line} has a NUL character, so the file is probably binary, or UTF-16 without a byte order mark; save it as UTF-8',
  notRegularFile: 'it is not a regular file',
  lineTooLong: 'line {line} is longer than {length} characters',
  decompressionFailed: 'it cannot be decompressed: {reason}',
});
