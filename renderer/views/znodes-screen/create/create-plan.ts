/** Validates the create form and derives the path, intermediate parents and create mode. */
import { createMode, type ZnodeCreateMode } from '#api/tree/znode.ts';
import { ancestry, childPath } from '#renderer/format/znode-path.ts';

export const kinds = ['persistent', 'ephemeral', 'container', 'ttl'] as const;
export type Kind = (typeof kinds)[number];

export const units = { s: 1_000, min: 60_000, h: 3_600_000, d: 86_400_000 } as const;
export type Unit = keyof typeof units;

export interface CreateForm {
  readonly parent: string;
  /** Relative to `parent`; may contain slashes. */
  readonly name: string;
  readonly kind: Kind;
  readonly isSequential: boolean;
  readonly ttl: string;
  readonly unit: Unit;
}

export type NameProblem = 'missing' | 'slashes' | 'reserved';

export function nameProblem({ name, isSequential }: CreateForm): NameProblem | null {
  if (name === '') return isSequential ? null : 'missing';
  const parts = name.split('/');
  if (parts.some((part, index) => part === '' && !(isSequential && index === parts.length - 1)))
    return 'slashes';
  return parts.some((part) => part === '.' || part === '..') ? 'reserved' : null;
}

/** Excludes the 10-digit suffix that the server appends to a sequential znode. */
export function targetPath({ parent, name }: CreateForm): string {
  return childPath(parent, name);
}

/** Paths between `parent` and the new znode, which may need to be created first. */
export function intermediateParents(form: CreateForm): readonly string[] {
  const { parent } = form;
  return ancestry(targetPath(form)).filter(
    (path, index, all) => path.length > parent.length && index < all.length - 1,
  );
}

/** Returns null if the TTL is invalid. */
export function toCreateMode({ kind, isSequential, ttl, unit }: CreateForm): ZnodeCreateMode | null {
  if (kind === 'container') return kind;
  if (kind !== 'ttl') return isSequential ? `${kind}Sequential` : kind;
  const parsed = createMode.safeParse({ ttlMs: Math.round(Number(ttl) * units[unit]), isSequential });
  return parsed.success ? parsed.data : null;
}
