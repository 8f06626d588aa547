/** Generates the JSON Schema that editors use to complete and validate drill files. */

import { z } from 'zod';
import { drillFile } from '../drill-file.ts';
import { probes } from '../probes/registry.ts';
import { commandsInDrills, describeDrillCommand } from '../validation/command-problems.ts';
import { describeField } from './field-descriptions.ts';

/** Draft 7, which YAML editors support best. */
export type JsonSchema = { readonly [key: string]: unknown };

const variableReference: JsonSchema = { type: 'string', pattern: '^\\$[a-z]' };

export function drillSchema(): JsonSchema {
  const { $schema, definitions, ...drill } = annotate(draft7(drillFile), { parent: 'drill', kind: null });
  const baseDefinitions = definitions as Readonly<Record<string, JsonSchema>>;
  return {
    $schema,
    title: 'Muster drill',
    description: 'See docs/guide/writing-drills.md for the authoring guide.',
    ...drill,
    definitions: {
      ...baseDefinitions,
      check: {
        ...baseDefinitions['check'],
        allOf: [...probes].map(([name, probe]) => argumentsSchema('probe', name, probe.arguments)),
      },
      commandInput: {
        allOf: commandsInDrills.map(([name, { input }]) => argumentsSchema('command', name, input)),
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
  const [allowVariables, close] = Array.isArray(value) ? '[]' : '{}';
  return `${allowVariables}\n${items.map((item) => `${inner}${item}`).join(',\n')}\n${indent}${close}`;
}

function draft7(type: z.ZodType): JsonSchema {
  return z.toJSONSchema(type, { io: 'input', target: 'draft-7' }) as JsonSchema;
}

interface FieldContext {
  /** Name of the enclosing field. */
  readonly parent: string;
  readonly kind: string | null;
}

/** Adds field descriptions and forbids unknown fields. */
function annotate(schema: JsonSchema, context: FieldContext): JsonSchema {
  const entries = Object.entries(schema).map(([key, value]) => {
    if (key === 'properties')
      return [key, annotateFields(value as Readonly<Record<string, JsonSchema>>, context)];
    if (key === 'definitions')
      return [
        key,
        mapValues(value as Readonly<Record<string, JsonSchema>>, (item, name) =>
          annotate(item, { parent: name, kind: null }),
        ),
      ];
    if (Array.isArray(value))
      return [key, value.map((item) => (isSchema(item) ? annotate(item, context) : item))];
    const isSubschema = key === 'items' || key === 'additionalProperties';
    return [key, isSubschema && isSchema(value) ? annotate(value, context) : value];
  });
  const result: JsonSchema = Object.fromEntries(entries);
  if (!isSchema(result['properties'])) return result;
  const { command } = result['properties'];
  const commandInput = command === undefined ? {} : { allOf: [{ $ref: '#/definitions/commandInput' }] };
  return { additionalProperties: false, ...result, ...commandInput };
}

/** The fault schema is large, so it is referenced instead of inlined. */
const faultReference: JsonSchema = {
  description: 'The fault to inject.',
  allOf: [{ $ref: '#/definitions/fault' }],
};

function annotateFields(fields: Readonly<Record<string, JsonSchema>>, { parent }: FieldContext): JsonSchema {
  const kind = kindOf(fields);
  return mapValues(fields, (field, name) => {
    if (name === 'fault') return faultReference;
    const choices = name === 'probe' ? probeChoice : name === 'command' ? commandChoice : {};
    const description = field['description'] ?? describeField({ parent, kind, name });
    const annotation = description === null || name === 'kind' ? {} : { description };
    return { ...annotate(field, { parent: name, kind }), ...annotation, ...choices };
  });
}

function kindOf(fields: Readonly<Record<string, JsonSchema>>): string | null {
  return typeof fields['kind']?.['const'] === 'string' ? fields['kind']['const'] : null;
}

const probeChoice: JsonSchema = {
  enum: [...probes.keys()],
  enumDescriptions: [...probes.values()].map(({ description }) => description),
};
const commandChoice: JsonSchema = {
  enum: commandsInDrills.map(([name]) => name),
  enumDescriptions: commandsInDrills.map(([name]) => describeDrillCommand(name)),
};

/** The conditional schema of `with` for one probe or command. */
function argumentsSchema(field: 'probe' | 'command', name: string, type: z.ZodType): JsonSchema {
  const { $schema: _draft, ...input } = annotate(draft7(type), { parent: name, kind: null });
  const { required } = draft7(type);
  const needsInput = Array.isArray(required) && required.length > 0;
  return {
    if: { properties: { [field]: { const: name } }, required: [field] },
    // biome-ignore lint/suspicious/noThenProperty: a JSON Schema keyword
    then: { ...(needsInput ? { required: ['with'] } : {}), properties: { with: allowVariables(input) } },
  };
}

/** Also allows `$name` and `{utf8: TEXT}`, which are resolved at run time. */
function allowVariables(schema: JsonSchema): JsonSchema {
  const inner = mapValues(schema, (value, key) => {
    if (key === 'properties') return mapValues(value as Readonly<Record<string, JsonSchema>>, orVariable);
    if (key === 'items' && isSchema(value)) return orVariable(value);
    return Array.isArray(value) ? value.map((item) => (isSchema(item) ? allowVariables(item) : item)) : value;
  });
  const { properties } = inner;
  if (!isSchema(properties) || properties['base64'] === undefined) return inner;
  const text = {
    type: 'object',
    properties: {
      utf8: { type: 'string' },
      repeat: { type: 'integer', minimum: 1, description: 'Number of times to repeat the text.' },
    },
    required: ['utf8'],
    additionalProperties: false,
  };
  return { anyOf: [text, inner] };
}

function orVariable(schema: JsonSchema): JsonSchema {
  if (schema['const'] !== undefined) return schema;
  const { description, default: defaultValue, ...plain } = schema;
  const value = allowVariables(plain);
  const isText = value['type'] === 'string' && ['pattern', 'enum', 'anyOf'].every((key) => !(key in value));
  return {
    ...(description === undefined ? {} : { description }),
    ...(defaultValue === undefined ? {} : { default: defaultValue }),
    ...(isText ? value : { anyOf: [value, variableReference] }),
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
