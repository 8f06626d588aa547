/** Removes the secrets from a drill's report, which users share. */
import { z } from 'zod';
import type { DrillReport } from '#api/drills/drill-report.ts';
import type { OperatorAction } from '#api/drills/drills.ts';
import { removed } from '#base/secrets.ts';
import { withoutSecrets } from '#base/without-secrets.ts';

type Json = OperatorAction['input'];

/** No pattern recognizes the encoded value of a znode, or the key of a SASL user. */
const opaqueFields = ['base64', 'key', 'latin1Key'];
const fields = z.record(z.string(), z.json());

export function shareableReport(report: DrillReport): DrillReport {
  const actions = report.actions.map((action) => ({ ...action, input: withoutOpaqueFields(action.input) }));
  // The texts of the drill's author are public.
  return withoutSecrets({ ...report, actions }, ['drill', 'hints']);
}

function withoutOpaqueFields(input: Json): Json {
  if (Array.isArray(input)) return input.map(withoutOpaqueFields);
  const object = fields.safeParse(input).data;
  if (object === undefined) return input;
  return Object.fromEntries(
    Object.entries(object).map(([name, value]) => [
      name,
      opaqueFields.includes(name) ? removed : withoutOpaqueFields(value),
    ]),
  );
}
