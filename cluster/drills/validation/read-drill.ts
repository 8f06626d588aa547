/** Parses and validates a drill file, reporting problems by line and column. */

import { drillLengthMax } from '#api/drills/drill-authoring.ts';
import { textIn } from '#api/drills/drills.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { drillMessages } from '#i18n/messages/drill.en.ts';
import { drillFileKind } from '#migrations/drill-file.ts';
import { migrate } from '#migrations/migrate.ts';
import { type Drill, drillFile } from '../drill-file.ts';
import type { Path } from '../list-checks.ts';
import { engineProblems } from './engine-problems.ts';
import { createFieldLookup } from './fields.ts';
import { type DrillProblem, formatPath, type PathProblem, problemsMax } from './problem.ts';
import { listRenames, pathAsWritten } from './renamed-names.ts';
import { schemaProblems, unknownField } from './schema-problems.ts';
import { parseYamlSource } from './yaml-source.ts';

interface DrillSource {
  readonly written: unknown;
  /** In the current format. */
  readonly migrated: unknown;
  /** Takes the paths as they are written. */
  locate(problems: readonly PathProblem[]): readonly DrillProblem[];
}

/** `origin` is the file name shown in problems. The id must differ from those of `others`. */
export function readDrill(
  text: string,
  origin: string,
  others: readonly Drill[] = [],
): Result<Drill, readonly DrillProblem[]> {
  const source = readSource(text, origin);
  if (!source.ok) return source;
  const { written, migrated, locate } = source.value;
  const drill = validateDrill(migrated, others);
  if (drill.ok) return drill;
  const problems = drill.error.map((it) => ({ ...it, path: pathAsWritten(written, migrated, it.path) }));
  return fail(locate(problems).slice(0, problemsMax));
}

/** The names in a file of an earlier format that have changed since. It is empty for a file that cannot be parsed. */
export function renamesInDrill(text: string, origin: string): readonly DrillProblem[] {
  const source = readSource(text, origin);
  return source.ok ? source.value.locate(listRenames(source.value.written, source.value.migrated)) : [];
}

function readSource(text: string, origin: string): Result<DrillSource, readonly DrillProblem[]> {
  const fileStart = { origin, line: 1, column: 1, path: '', possible: [] };
  if (text.length > drillLengthMax)
    return fail([{ ...fileStart, reason: drillMessages.fileTooLong({ limit: drillLengthMax }) }]);
  const source = parseYamlSource(text);
  if (!source.ok)
    return fail(source.error.slice(0, problemsMax).map((problem) => ({ ...fileStart, ...problem })));
  const { value: written, positionOf } = source.value;
  const locate = (problems: readonly PathProblem[]) =>
    problems
      .map(({ path, reason, possible = [] }) => ({
        origin,
        ...positionOf(path),
        path: formatPath(path),
        reason,
        possible,
      }))
      .sort((a, b) => a.line - b.line || a.column - b.column);
  const migrated = migrate(drillFileKind, written);
  if (migrated.ok) return ok({ written, migrated: migrated.value, locate });
  return fail(
    locate([
      { path: ['format'], reason: drillMessages.unsupportedFormat({ problem: migrated.error.problem }) },
    ]),
  );
}

/** Skips the checks beyond the schema, which are slow and which tests apply to built-in drills. Null if it is invalid. */
export function readBuiltInDrill(value: unknown): Drill | null {
  return drillFile.safeParse(value).data ?? null;
}

function validateDrill(value: unknown, others: readonly Drill[]): Result<Drill, readonly PathProblem[]> {
  const fields = createFieldLookup(drillFile, value);
  const parsed = drillFile.safeParse(value);
  if (!parsed.success) return fail(schemaProblems(parsed.error, { value, fields }));
  const problems = [
    ...ignoredFields(value, parsed.data, [])
      .slice(0, problemsMax)
      .map((path) => unknownField(path, fields)),
    ...engineProblems(parsed.data),
    ...idProblems(parsed.data, others),
  ];
  return problems.length === 0 ? ok(parsed.data) : fail(problems);
}

/** Drills with the same id would share their history, and only one could be selected. */
function idProblems({ id }: Drill, others: readonly Drill[]): readonly PathProblem[] {
  const other = others.find((drill) => drill.id.toLowerCase() === id.toLowerCase());
  if (other === undefined) return [];
  const reason = drillMessages.duplicateId({ title: textIn(other.title, 'en'), id });
  return [{ path: ['id'], reason }];
}

/** Input fields that a non-strict schema dropped silently. */
function ignoredFields(input: unknown, parsed: unknown, path: Path): readonly Path[] {
  if (typeof input !== 'object' || input === null || typeof parsed !== 'object' || parsed === null) return [];
  return Object.entries(input).flatMap(([name, value]) => {
    const childPath = [...path, Array.isArray(input) ? Number(name) : name];
    if (!Object.hasOwn(parsed, name)) return [childPath];
    return ignoredFields(value, (parsed as Readonly<Record<string, unknown>>)[name], childPath);
  });
}
