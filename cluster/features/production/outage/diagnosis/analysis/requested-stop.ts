/** Recognizes an exit that systemd or `zkServer.sh stop` has asked for. The script of release 3.4 uses SIGKILL. */
import type { Entry } from '../input/evidence.ts';
import { cached } from '../servers/cached.ts';
import type { Participant } from '../servers/ensemble.ts';

const stopRequest = /^Stopping .*(?:zookeeper|\bzk)/i;
const start = /^Start(?:ing|ed) .*(?:zookeeper|\bzk)|Reading configuration from/i;
/** After a crash, systemd runs the stop command too. The script then finds no process. */
const withoutProcess = /no zookeeper to stop|No such process/;

const startsAndStops = cached(({ streams }: Participant) =>
  streams
    .flatMap(({ entries }) => entries)
    .filter(({ text }) => [stopRequest, start, withoutProcess].some((pattern) => pattern.test(text))),
);

const lineOf = (entry: Entry | undefined): number => entry?.numbers[0] ?? 0;

/** A journal often has no year, and each program in it has its own stream, so only the lines show the order. */
export function followsRequestedStop(server: Participant, entry: Entry): boolean {
  const isNewestFirst = server.streams.some(
    ({ file, entries }) => file === entry.file && lineOf(entries[0]) > lineOf(entries.at(-1)),
  );
  const linesBefore = (other: Entry) => (lineOf(entry) - lineOf(other)) * (isNewestFirst ? -1 : 1);
  const [previous] = startsAndStops(server)
    .filter((other) => other.file === entry.file && linesBefore(other) > 0)
    .sort((a, b) => linesBefore(a) - linesBefore(b));
  return previous !== undefined && stopRequest.test(previous.text) && !withoutProcess.test(previous.text);
}
