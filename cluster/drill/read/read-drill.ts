/** Parses and validates a drill file, reporting problems by line and column. */

import { drillLengthMax } from '../../api/drill-authoring.ts';
import { textIn } from '../../api/drills.ts';
import { drillMessages } from '../../base/i18n/messages/drill.en.ts';
import { fail, ok, type Result } from '../../base/result.ts';
import { type Drill, drillFile } from '../drill-file.ts';
import type { Path } from '../every-check.ts';
import { acrossFields } from './across-fields.ts';
import { fieldsOf } from './fields.ts';
import { type DrillProblem, type PathProblem, pathText, problemsMax } from './problem.ts';
import { schemaProblems, unknownField } from './schema-problems.ts';
import { readSource } from './source.ts';

/** `origin` is the file name shown in problems. The id must differ from those of `others`. */
export function readDrill(
  text: string,
  origin: string,
  others: readonly Drill[] = [],
): Result<Drill, readonly DrillProblem[]> {
  const atTop = { origin, line: 1, column: 1, path: '', possible: [] };
  if (text.length > drillLengthMax)
    return fail([{ ...atTop, reason: drillMessages.fileTooLong({ limit: drillLengthMax }) }]);
  const source = readSource(text);
  if (!source.ok)
    return fail(source.error.slice(0, problemsMax).map((problem) => ({ ...atTop, ...problem })));
  const { value, placeOf } = source.value;
  const drill = checkDrill(value, others);
  if (drill.ok) return drill;
  const problems = drill.error.map(({ path, reason, possible = [] }) => {
    return { origin, ...placeOf(path), path: pathText(path), reason, possible };
  });
  return fail(
    problems.sort((a, b) => a.line - b.line || a.column - b.column).slice(0, problemsMax),
  );
}

function checkDrill(value: unknown, others: readonly Drill[]): Result<Drill, readonly PathProblem[]> {
  const fields = fieldsOf(drillFile, value);
  const parsed = drillFile.safeParse(value);
  if (!parsed.success) return fail(schemaProblems(parsed.error, { value, fields }));
  const problems = [
    ...ignoredFields(value, parsed.data, [])
      .slice(0, problemsMax)
      .map((path) => unknownField(path, fields)),
    ...acrossFields(parsed.data),
    ...idProblems(parsed.data, others),
  ];
  return problems.length === 0 ? ok(parsed.data) : fail(problems);
}

/** Drills with the same id would share their history, and only one could be selected. */
function idProblems({ id }: Drill, others: readonly Drill[]): readonly PathProblem[] {
  const other = others.find((one) => one.id.toLowerCase() === id.toLowerCase());
  if (other === undefined) return [];
  const reason = drillMessages.duplicateId({ title: textIn(other.title, 'en'), id });
  return [{ path: ['id'], reason }];
}

/** Input fields that a non-strict schema dropped silently. */
function ignoredFields(written: unknown, read: unknown, path: Path): readonly Path[] {
  if (typeof written !== 'object' || written === null || typeof read !== 'object' || read === null) return [];
  return Object.entries(written).flatMap(([name, value]) => {
    const place = [...path, Array.isArray(written) ? Number(name) : name];
    if (!Object.hasOwn(read, name)) return [place];
    return ignoredFields(value, (read as Readonly<Record<string, unknown>>)[name], place);
  });
}
