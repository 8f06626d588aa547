interface LocalizedMessage {
  readonly key: string;
}

declare const inserted: LocalizedMessage;
declare const converted: LocalizedMessage | null;
declare const joined: readonly LocalizedMessage[];
declare const mapped: readonly LocalizedMessage[];
declare function muster(): string;

export const lines = [`Warning: ${inserted}`, String(converted), joined.join(' '), ...mapped.map(String)];
export const failure = { todo: `Run ${muster()} up.` };
