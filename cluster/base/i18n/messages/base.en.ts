/** English messages: base. */
import { defineMessages } from '../message.ts';

export const baseMessages = defineMessages('base', {
  notHostPort: '"{part}" is not host:port in the server list "{text}"',
  removeConnectionString: 'Remove "{scheme}": a connection string is host:port,host:port/chroot',
  behindServersNot: '"{path}" behind the servers is not the path of a znode',
  ms: '{ms} ms',
  s: '{seconds} s',
  min: '{minutes} min',
  h: '{hours} h',
  exceedsLimitMib: 'it exceeds the limit of {size} MiB',
  lineNotUtf: 'line {line} is not UTF-8 text; save the file as UTF-8',
  notRegularFile: 'it is not a regular file',
  lineLongerThan: 'line {line} is longer than {length} characters',
  cannotUnpacked: 'it cannot be unpacked: {failure}',
});
