/** What every part of the form of a connection is given. */
import type { ConnectionSettings } from '../../../cluster/api/connections.ts';

export interface ConnectionFieldProps {
  readonly wish: ConnectionSettings;
  readonly onChange: (change: Partial<ConnectionSettings>) => void;
}
