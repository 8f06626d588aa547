/** Flattens the API's schemas and the command line into lines, so that two versions can be compared as sets. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import type { Command } from 'commander';
import { z } from 'zod';
import { commands } from '#api/commands.ts';
import { diagnosisEvent, uploadManifest } from '#api/outage/diagnosis-upload.ts';
import { createProgram } from '#cli/program.ts';

type Schema = z.core.JSONSchema.JSONSchema;

export async function publicSurface(): Promise<readonly string[]> {
  const diagnosis = { input: uploadManifest, output: diagnosisEvent };
  const schemas = Object.entries({ ...commands, '/diagnosis': diagnosis }).flatMap(([name, command]) =>
    (['input', 'output'] as const).flatMap((io) =>
      schemaLines(`${name} ${io}`, z.toJSONSchema(command[io], { io, unrepresentable: 'any' })),
    ),
  );
  return [
    ...new Set([...schemas, ...commandLines('muster', await createProgram(async () => undefined))]),
  ].sort();
}

/** The flags in the help of the programs that npm scripts run. `folder` holds the built programs. */
export function programFlags(folder: string): readonly string[] {
  return ['sim', 'chaos', 'drills', 'bench', 'outages'].flatMap((name) => {
    const help = execFileSync(process.execPath, [join(folder, `${name}.js`), '--help'], { timeout: 30_000 });
    const flags = String(help).match(/(?<=^ {2}(?:-[\w-]+, )?)-[\w-]+/gm) ?? [];
    return flags.map((flag) => `${name} ${flag}`);
  });
}

/** The path of every field and the type of every value, for JSON output that has no schema. */
export function jsonFields(value: unknown, path = ''): readonly string[] {
  if (value === null) return [path];
  if (typeof value !== 'object') return [path, `${path}: ${typeof value}`];
  const fields = Object.entries(value).flatMap(([name, field]) =>
    jsonFields(field, Array.isArray(value) ? `${path}[]` : `${path}.${name}`),
  );
  return [...new Set([path, ...fields])];
}

function schemaLines(path: string, schema: Schema | boolean | undefined): readonly string[] {
  if (typeof schema !== 'object') return [];
  const {
    type,
    properties = {},
    required = [],
    items,
    prefixItems = [],
    additionalProperties,
    anyOf = [],
    oneOf = [],
  } = schema;
  const values = schema.const === undefined ? (schema.enum ?? []) : [schema.const];
  return [
    ...[type ?? []].flat().map((name) => `${path}: ${name}`),
    ...values.map((value) => `${path} = ${value}`),
    ...required.map((name) => `${path} requires ${name}`),
    ...Object.entries(properties).flatMap(([name, field]) => schemaLines(`${path}.${name}`, field)),
    ...[items, prefixItems, additionalProperties].flat().flatMap((item) => schemaLines(`${path}[]`, item)),
    ...[...anyOf, ...oneOf].flatMap((variant) => schemaLines(path, variant)),
  ];
}

function commandLines(path: string, command: Command): readonly string[] {
  return [
    path,
    ...command.options.flatMap(({ long, short }) =>
      [long ?? [], short ?? []].flat().map((flag) => `${path} ${flag}`),
    ),
    ...command.commands.flatMap((child) =>
      [child.name(), ...child.aliases()].flatMap((name) => commandLines(`${path} ${name}`, child)),
    ),
  ];
}
