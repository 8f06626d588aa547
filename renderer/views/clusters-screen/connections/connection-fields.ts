/** Props shared by the sections of the connection form. */
import type { ConnectionSettings } from '#api/remote/connections.ts';

export interface ConnectionFieldProps {
  readonly settings: ConnectionSettings;
  readonly onChange: (change: Partial<ConnectionSettings>) => void;
}
