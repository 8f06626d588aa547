/** Guesses from their names and labels which files belong together. Ids in the files take precedence. */
import type { Origin } from '../input/evidence.ts';

/** Words that describe what a file holds, and not whose it is. */
const genericWord =
  /^(?:zoo|zookeeper|conf|config|configuration|cfg|properties|dynamic|myid|etc|opt|var|lib|usr|local|bitnami|data|datalog|txlog|logs?|out|err|std(?:out|err)|txt|json|ls|listing|df|srvr|stat|status|mntr|previous|current|journal|gz|tgz|tar|zip|)$/i;
/** Dates, rotation numbers, and the names of data files and dynamic configuration files. */
const incidentalNumber =
  /\d{4}-?\d\d-?\d\d(?:[-T_]\d+)*|(?<=\.(?:log|out))[.-][\d_-]+|(?<=\.dynamic)\.[\da-f]+|version-2|^(?:log|snapshot)\.[\da-f]+|\w+Epoch/g;

function specificPart(name: string): string {
  const text = name.replace(incidentalNumber, '');
  const isNumberedServer = /^(?:zoo|zookeeper)[-_.]\d/i.test(text);
  return text
    .split(/[-_. ]/)
    .filter((word, index) => (isNumberedServer && index === 0) || !genericWord.test(word))
    .join('-');
}

/** `server.log.2.gz` and `server.log.2025-03-04-09` continue in `server.log`. */
export const withoutRotation = (file: string): string =>
  file.replace(/(?<=\.(?:log|out))[.-][\d._-]*(?:gz)?$/, '');

/** The name of a saved copy, such as `data.bak` or `version-2.20250304`. */
export const copyName =
  /(?<![a-z])(?:bak|backup|bad|old|copy|orig|aside|broken|saved)(?![a-z])|version-2[^/]/i;

/** `zk-1`, `zk1` and `zk-1.example.com` are the same name. */
export const normalName = (name: string): string =>
  (/^\d+\.\d+\./.test(name) ? name : name.replace(/\..*?(?=:|$)/, '').replace(/[-_ ]/g, '')).toLowerCase();

/** What is known about a file without a label. Generic words have been removed from the names. */
interface Place {
  readonly folders: readonly string[];
  readonly stem: string;
  /** The files in its folder show at most one id. */
  readonly hasOneServer: boolean;
  /** The name with a number in its folder, if there is exactly one and no wrapper names other servers. */
  readonly onlyNumberedStem: string | undefined;
}

const hasNumber = (name: string): boolean => /\d/.test(name);

/** `zk-1/conf/zoo.cfg` belongs to `zk-1`. */
const numberedFolder = ({ hasOneServer, folders }: Place) =>
  hasOneServer ? folders.findLast(hasNumber) : undefined;
/** `zoo.cfg` beside `zk-1.log` belongs to `zk-1`. */
const numberedNeighbour = ({ hasOneServer, onlyNumberedStem }: Place) =>
  hasOneServer ? onlyNumberedStem : undefined;
/** `zk-2.cfg` beside `zk-1.log` belongs to `zk-2`. */
const numberedFile = ({ stem }: Place) => (hasNumber(stem) ? stem : undefined);
/** `east/server.log` belongs to `east`. If that folder has several servers, `east/blue.log` belongs to `east/blue`. */
const folderPath = ({ folders, hasOneServer, stem }: Place) =>
  [...folders, ...(hasOneServer || stem === '' ? [] : [stem])].join('/');

/**
 * Returns a function that names the owner of a file: its label, its folder, or in a folder with the files of several
 * servers its own name. `idOf` gives the id that a file shows.
 */
export function ownerNames<File extends Origin>(
  files: readonly File[],
  idOf: (file: File) => number | null,
): (file: Origin) => string {
  const partsOf = (file: string) => file.split(/[/:]/);
  const [first = [], ...others] = [...new Set(files.map(({ file }) => file))].map(partsOf);
  const shared = first.slice(0, -1).findIndex((part, index) => others.some((parts) => parts[index] !== part));
  const commonCount = shared < 0 ? first.length - 1 : shared;
  const foldersOf = (file: string) => partsOf(file).slice(commonCount, -1).map(specificPart).filter(Boolean);
  const stemOf = (file: string) => specificPart(partsOf(file).at(-1) ?? '');
  const ids = new Map<string, Set<number>>();
  const numberedStems = new Map<string, Set<string>>();
  for (const file of files) {
    const id = idOf(file);
    const folder = foldersOf(file.file).join('/');
    if (id !== null) ids.set(folder, (ids.get(folder) ?? new Set()).add(id));
    const stem = stemOf(file.file);
    if (/\d/.test(stem)) numberedStems.set(folder, (numberedStems.get(folder) ?? new Set()).add(stem));
  }
  const hasLabels = files.some(({ label }) => label !== '');
  return ({ file, label }) => {
    if (label !== '') return label;
    const folders = foldersOf(file);
    const [numberedStem, otherStem] = numberedStems.get(folders.join('/')) ?? [];
    const place = {
      folders,
      stem: stemOf(file),
      hasOneServer: (ids.get(folders.join('/'))?.size ?? 0) <= 1,
      onlyNumberedStem: otherStem === undefined && !hasLabels ? numberedStem : undefined,
    };
    return numberedFolder(place) ?? numberedNeighbour(place) ?? numberedFile(place) ?? folderPath(place);
  };
}
