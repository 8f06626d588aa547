/** Derives the form fields for each kind of fault from its schema. */
import { z } from 'zod';
import { type Fault, type FaultKind, fault } from './faults.ts';

export interface FaultField {
  readonly name: string;
  /** `members` is a `faultTarget` expression. */
  readonly type: 'number' | 'choice' | 'flag' | 'text' | 'members';
  readonly defaultValue: string | number | boolean | null;
  readonly isOptional: boolean;
  readonly choices: readonly string[];
  /** Null if the field is unbounded or not numeric. */
  readonly min: number | null;
  readonly max: number | null;
  readonly isInteger: boolean;
}

/** The relevant subset of the `z.toJSONSchema` output. */
const fieldSchema = z.object({
  type: z.string().optional(),
  default: z.union([z.string(), z.number(), z.boolean(), z.null()]).optional(),
  enum: z.array(z.string()).optional(),
  minimum: z.number().optional(),
  maximum: z.number().optional(),
  exclusiveMinimum: z.number().optional(),
  exclusiveMaximum: z.number().optional(),
});
type FieldSchema = z.infer<typeof fieldSchema>;
const unionSchema = z.object({ anyOf: z.array(fieldSchema) });

/** Returns the fields in schema order. */
export function faultFields(kind: FaultKind): readonly FaultField[] {
  const option = fault.options.find(({ shape }) => shape.kind.value === kind);
  const shape = Object.entries<z.ZodType>(option?.shape ?? {});
  return shape.flatMap(([name, schema]) => (name === 'kind' ? [] : [toField(name, schema)]));
}

export function defaultFault(kind: FaultKind): Fault {
  return fault.parse({ kind });
}

function toField(name: string, schema: z.ZodType): FaultField {
  const json = z.toJSONSchema(schema, { io: 'input' });
  const root = fieldSchema.parse(json);
  const parts = unionSchema.safeParse(json);
  const isOptional = parts.success && parts.data.anyOf.some(({ type }) => type === 'null');
  const value = parts.success ? (parts.data.anyOf.find(({ type }) => type !== 'null') ?? root) : root;
  const finiteLimit = (limit: number | undefined) =>
    limit === undefined || Math.abs(limit) >= Number.MAX_SAFE_INTEGER ? null : limit;
  return {
    name,
    type: name === 'peers' ? 'members' : typeOf(value),
    defaultValue: root.default ?? null,
    isOptional,
    choices: value.enum ?? [],
    min: finiteLimit(value.minimum ?? value.exclusiveMinimum),
    max: finiteLimit(value.maximum ?? value.exclusiveMaximum),
    isInteger: value.type === 'integer',
  };
}

function typeOf({ type, enum: choices }: FieldSchema): FaultField['type'] {
  if (choices !== undefined) return 'choice';
  if (type === 'boolean') return 'flag';
  return type === 'number' || type === 'integer' ? 'number' : 'text';
}
