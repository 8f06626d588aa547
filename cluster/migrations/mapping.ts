/** Changes JSON whose shape no schema has checked yet. A value of another shape is returned as it is. */

export type Mapping = Readonly<Record<string, unknown>>;

/** False for a list and for a message. */
export function isMapping(value: unknown): value is Mapping {
  return typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype;
}

export function changeMapping(value: unknown, change: (fields: Mapping) => unknown): unknown {
  return isMapping(value) ? change(value) : value;
}

export function changeItems(value: unknown, change: (fields: Mapping) => unknown): unknown {
  return Array.isArray(value) ? value.map((item) => changeMapping(item, change)) : value;
}

/** Adds the fields that are absent. */
export function withDefaults(value: unknown, defaults: Mapping): unknown {
  return changeMapping(value, (fields) => ({ ...defaults, ...fields }));
}
