/**
 * Replaces names by their place in a document, so that a user's text, such as a title or a path, never changes.
 *
 * A place is given by the owner of a mapping: the field that holds it, the kind of a fault, or the probe or command
 * whose arguments it has. The whole document is `root`. Owners have their new names.
 */
import { LocalizedMessage } from '#i18n/message.ts';
import { isMapping, type Mapping } from './mapping.ts';
import { templateOf } from './message-templates.ts';

/** New names by old name. */
export type Names = Readonly<Record<string, string>>;

/**
 * `at` lists the places where the rule applies. A rule for field names lists owners. A rule for values lists
 * `OWNER.FIELD`, or `FIELD` alone to match that field of any owner.
 */
export type Rule = readonly [at: readonly string[], names: Names];

export interface Renames {
  readonly fields: readonly Rule[];
  readonly values: readonly Rule[];
  readonly messageKey?: (key: string) => string;
  /** Applies to every string. */
  readonly text?: (text: string) => string;
}

/** The items of a list have the scope of the list. */
interface Scope {
  readonly owner: string;
  /** The places whose rules apply to a string here. */
  readonly places: readonly string[];
}

export function renamed(names: Names, name: string): string {
  return Object.hasOwn(names, name) ? (names[name] ?? name) : name;
}

function lookUpIn(rules: readonly Rule[]): (places: readonly string[], name: string) => string {
  const byPlace = new Map<string, Names>();
  for (const [at, names] of rules)
    for (const place of at) byPlace.set(place, { ...byPlace.get(place), ...names });
  return (places, name) => {
    const names = places.map((place) => byPlace.get(place) ?? {}).find((it) => Object.hasOwn(it, name));
    return names?.[name] ?? name;
  };
}

/** The result has the same structure and order. A field keeps its old name if its mapping also has the new one. */
export function renamer(renames: Renames): (document: unknown) => unknown {
  const [fieldName, valueName] = [lookUpIn(renames.fields), lookUpIn(renames.values)];
  const { messageKey = String, text = String } = renames;

  function ownersOf({ kind, probe }: Mapping, owner: string): readonly string[] {
    if (typeof probe === 'string') return [valueName(['probe'], probe)];
    return owner === 'fault' && typeof kind === 'string' ? [owner, valueName(['fault.kind'], kind)] : [owner];
  }

  function scopeOf({ command }: Mapping, owners: readonly string[], field: string): Scope {
    const places = [field, ...owners.map((owner) => `${owner}.${field}`)];
    if (field !== 'with' && field !== 'input') return { owner: field, places };
    return {
      owner: typeof command === 'string' ? valueName(['command'], command) : String(owners[0]),
      places,
    };
  }

  function visitMessage(message: LocalizedMessage): LocalizedMessage {
    const { key, params, english } = message;
    const entries = Object.entries(params).map(([name, it]) => [
      name,
      typeof it === 'string' ? it : visitMessage(it),
    ]);
    return new LocalizedMessage(messageKey(key), Object.fromEntries(entries), english, templateOf(message));
  }

  function visit(value: unknown, scope: Scope): unknown {
    if (typeof value === 'string') return text(valueName(scope.places, value));
    if (Array.isArray(value)) return value.map((item) => visit(item, scope));
    if (value instanceof LocalizedMessage) return visitMessage(value);
    if (!isMapping(value)) return value;
    const owners = ownersOf(value, scope.owner);
    return Object.fromEntries(
      Object.entries(value).map(([old, item]) => {
        const field = fieldName(owners, old);
        // The values inside a tolerance, such as those of `oneOf`, are values of the probe too.
        const inner = scope.owner === 'tolerance' ? scope : scopeOf(value, owners, field);
        return [Object.hasOwn(value, field) ? old : field, visit(item, inner)];
      }),
    );
  }

  return (document) => visit(document, { owner: 'root', places: [] });
}
