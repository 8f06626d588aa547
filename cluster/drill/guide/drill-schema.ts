/** Generates the JSON Schema that editors use to complete and validate drill files. */
import { z } from 'zod';
import { commandDescription } from '../../api/commands.ts';
import { drillFile } from '../drill-file.ts';
import { probes } from '../probes/table.ts';
import { commandsInDrills } from '../read/command-problems.ts';
import { fieldWords } from './field-words.ts';

/** Draft 7, which YAML editors support best. */
export type JsonSchema = { readonly [key: string]: unknown };

const someName: JsonSchema = { type: 'string', pattern: '^\\$[a-z]' };

export function drillSchema(): JsonSchema {
  const { $schema, definitions, ...drill } = worded(draft7(drillFile), { parent: 'drill', kind: null });
  const known = definitions as Readonly<Record<string, JsonSchema>>;
  return {
    $schema,
    title: 'Muster drill',
    description: 'See cluster/drill/README.md for the authoring guide.',
    ...drill,
    definitions: {
      ...known,
      check: {
        ...known['check'],
        allOf: [...probes].map(([name, probe]) => when('probe', name, probe.arguments)),
      },
      commandInput: {
        allOf: commandsInDrills.map(([name, { input }]) => when('command', name, input)),
      },
    },
  };
}

/** Formats JSON, keeping each value on one line if it fits. */
export function schemaText(value: unknown = drillSchema(), indent = ''): string {
  const short = JSON.stringify(value);
  if (typeof value !== 'object' || value === null || short.length + indent.length <= 118) return short;
  const inner = `${indent} `;
  const items = Array.isArray(value)
    ? value.map((item) => schemaText(item, inner))
    : Object.entries(value).map(([key, item]) => `${JSON.stringify(key)}: ${schemaText(item, inner)}`);
  const [open, close] = Array.isArray(value) ? '[]' : '{}';
  return `${open}\n${items.map((item) => `${inner}${item}`).join(',\n')}\n${indent}${close}`;
}

function draft7(type: z.ZodType): JsonSchema {
  return z.toJSONSchema(type, { io: 'input', target: 'draft-7' }) as JsonSchema;
}

interface Place {
  /** Name of the enclosing field. */
  readonly parent: string;
  readonly kind: string | null;
}

/** Adds field descriptions and forbids unknown fields. */
function worded(schema: JsonSchema, place: Place): JsonSchema {
  const inside = Object.entries(schema).map(([key, value]) => {
    if (key === 'properties')
      return [key, wordedFields(value as Readonly<Record<string, JsonSchema>>, place)];
    if (key === 'definitions')
      return [
        key,
        mapValues(value as Readonly<Record<string, JsonSchema>>, (item, name) =>
          worded(item, { parent: name, kind: null }),
        ),
      ];
    if (Array.isArray(value))
      return [key, value.map((item) => (isSchema(item) ? worded(item, place) : item))];
    const isBelow = key === 'items' || key === 'additionalProperties';
    return [key, isBelow && isSchema(value) ? worded(value, place) : value];
  });
  const result: JsonSchema = Object.fromEntries(inside);
  if (!isSchema(result['properties'])) return result;
  const closed = { additionalProperties: false, ...result };
  const { command } = result['properties'];
  return command === undefined ? closed : { ...closed, allOf: [{ $ref: '#/definitions/commandInput' }] };
}

/** The fault schema is large, so it is referenced instead of inlined. */
const faultByName: JsonSchema = {
  description: 'The fault to inject.',
  allOf: [{ $ref: '#/definitions/fault' }],
};

function wordedFields(fields: Readonly<Record<string, JsonSchema>>, { parent }: Place): JsonSchema {
  const kind = typeof fields['kind']?.['const'] === 'string' ? fields['kind']['const'] : null;
  return mapValues(fields, (field, name) => {
    if (name === 'fault') return faultByName;
    const chosen = name === 'probe' ? probeChoice : name === 'command' ? commandChoice : {};
    const description = field['description'] ?? fieldWords({ parent, kind, name });
    const said = description === null || name === 'kind' ? {} : { description };
    return { ...worded(field, { parent: name, kind }), ...said, ...chosen };
  });
}

const probeChoice: JsonSchema = {
  enum: [...probes.keys()],
  enumDescriptions: [...probes.values()].map(({ words }) => words),
};
const commandChoice: JsonSchema = {
  enum: commandsInDrills.map(([name]) => name),
  enumDescriptions: commandsInDrills.map(([name]) => commandDescription(name)),
};

/** The conditional schema of `with` for one probe or command. */
function when(field: 'probe' | 'command', name: string, type: z.ZodType): JsonSchema {
  const { $schema: _draft, ...input } = worded(draft7(type), { parent: name, kind: null });
  const needsInput = Array.isArray(input['required']) && input['required'].length > 0;
  return {
    if: { properties: { [field]: { const: name } }, required: [field] },
    // biome-ignore lint/suspicious/noThenProperty: a JSON Schema keyword
    then: { ...(needsInput ? { required: ['with'] } : {}), properties: { with: open(input) } },
  };
}

/** Also allows `$name` and `{utf8: TEXT}`, which are resolved at run time. */
function open(schema: JsonSchema): JsonSchema {
  const inner = mapValues(schema, (value, key) => {
    if (key === 'properties') return mapValues(value as Readonly<Record<string, JsonSchema>>, orName);
    if (key === 'items' && isSchema(value)) return orName(value);
    return Array.isArray(value) ? value.map((item) => (isSchema(item) ? open(item) : item)) : value;
  });
  const { properties } = inner;
  if (!isSchema(properties) || properties['base64'] === undefined) return inner;
  const text = {
    type: 'object',
    properties: { utf8: { type: 'string' } },
    required: ['utf8'],
    additionalProperties: false,
  };
  return { anyOf: [text, inner] };
}

function orName(schema: JsonSchema): JsonSchema {
  if (schema['const'] !== undefined) return schema;
  const { description, default: usual, ...plain } = schema;
  const value = open(plain);
  const isText = value['type'] === 'string' && value['pattern'] === undefined && value['enum'] === undefined;
  return {
    ...(description === undefined ? {} : { description }),
    ...(usual === undefined ? {} : { default: usual }),
    ...(isText ? value : { anyOf: [value, someName] }),
  };
}

function isSchema(value: unknown): value is JsonSchema {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function mapValues<Value, Result>(
  items: Readonly<Record<string, Value>>,
  map: (value: Value, key: string) => Result,
): Readonly<Record<string, Result>> {
  return Object.fromEntries(Object.entries(items).map(([key, value]) => [key, map(value, key)]));
}
