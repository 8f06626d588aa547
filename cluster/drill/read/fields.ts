/** Lists the fields that a schema allows at a path, to suggest corrections for typos. */
import { z } from 'zod';
import type { Path } from '../every-check.ts';

export type Fields = (path: Path) => readonly string[];

interface Schema {
  /** `#/$defs/NAME`. */
  readonly $ref?: string;
  readonly $defs?: Readonly<Record<string, Schema>>;
  readonly allOf?: readonly Schema[];
  readonly anyOf?: readonly Schema[];
  readonly oneOf?: readonly Schema[];
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly const?: unknown;
  readonly additionalProperties?: Schema | boolean;
  readonly items?: Schema;
  readonly prefixItems?: readonly Schema[];
}

/** Unions are narrowed to the variants that match `input`, for example by fault kind. */
export function fieldsOf(type: z.ZodType, written: unknown): Fields {
  let root: Schema | null = null;
  return (path) => {
    const schema = root ?? (z.toJSONSchema(type, { io: 'input' }) as Schema);
    root = schema;
    let value = written;
    let places = fitting(formsOf(schema, schema), value);
    for (const part of path) {
      value = isObject(value) ? value[part] : undefined;
      const forms = places.flatMap((place) => below(place, part)).flatMap((place) => formsOf(place, schema));
      places = fitting(forms, value);
    }
    return [...new Set(places.flatMap(({ properties }) => Object.keys(properties ?? {})))];
  };
}

function formsOf(schema: Schema, root: Schema): readonly Schema[] {
  const named = root.$defs?.[schema.$ref?.slice('#/$defs/'.length) ?? ''];
  const forms = [named ?? [], schema.allOf ?? [], schema.anyOf ?? [], schema.oneOf ?? []].flat();
  return forms.length === 0 ? [schema] : forms.flatMap((form) => formsOf(form, root));
}

/** The variants whose constant fields match the value, or all variants if none does. */
function fitting(forms: readonly Schema[], value: unknown): readonly Schema[] {
  if (!isObject(value)) return forms;
  const found = forms.filter(({ properties }) =>
    Object.entries(properties ?? {}).every(
      ([name, field]) => !('const' in field) || field.const === value[name],
    ),
  );
  return found.length === 0 ? forms : found;
}

function isObject(value: unknown): value is Readonly<Record<string | number, unknown>> {
  return typeof value === 'object' && value !== null;
}

function below(
  { properties, additionalProperties, items, prefixItems }: Schema,
  part: string | number,
): readonly Schema[] {
  if (typeof part === 'number') return [prefixItems?.[part] ?? items ?? []].flat();
  const named = properties?.[part];
  if (named !== undefined) return [named];
  return typeof additionalProperties === 'object' ? [additionalProperties] : [];
}
