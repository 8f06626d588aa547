/** WAL safeguards, which only drills disable to demonstrate their purpose (api/faults/safeguards.ts). */
export interface LogGuards {
  /** When off, a directory that needs repair from peers fails to open. */
  readonly logRepair: 'on' | 'off';
  /** When off, the durable positions recorded outside the log are ignored, so truncation goes undetected. */
  readonly truncatedLogs: 'on' | 'off';
}

export const allLogGuards: LogGuards = { logRepair: 'on', truncatedLogs: 'on' };
