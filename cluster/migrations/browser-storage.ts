/** The preferences that the first versions kept in the browser's `localStorage`, and that are now in Muster's home. */
import { parseJson } from '#base/json.ts';
import { withPresentSettings } from './home.ts';
import { isMapping, type Mapping } from './mapping.ts';

/** Returns null for a missing key. */
type ReadItem = (key: string) => string | null;

const asMapping = (value: unknown): Mapping => (isMapping(value) ? value : {});

export const settingsInBrowser = (read: ReadItem): Mapping =>
  asMapping(withPresentSettings(parseJson(read('muster.preferences') ?? '')));

/** The result may have `favourites` and `recent`. */
export const placesInBrowser = (read: ReadItem, ensemble: string): Mapping =>
  asMapping(parseJson(read(`muster.places ${ensemble}`) ?? ''));
