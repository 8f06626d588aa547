/** State of the WebSocket connection to the console server. */
import type { Action } from './action.ts';

export type ConnectionState =
  | { readonly kind: 'tokenMissing' }
  /** The token is invalid, usually because it belongs to another server instance. */
  | { readonly kind: 'refused' }
  | { readonly kind: 'connecting' }
  | { readonly kind: 'connected'; readonly instance: string; readonly dataFolder: string }
  | {
      readonly kind: 'reconnecting';
      /** The last connected instance; null if there was none. */
      readonly instance: string | null;
      readonly sinceMs: number;
      readonly retryAtMs: number;
      /** The server announced that it is shutting down. */
      readonly closing: boolean;
    };

export const initialConnection: ConnectionState = { kind: 'connecting' };

export function reduceConnection(state: ConnectionState, action: Action): ConnectionState {
  switch (action.kind) {
    case 'connection.tokenMissing':
      return { kind: 'tokenMissing' };
    case 'connection.refused':
      return { kind: 'refused' };
    case 'connection.opened':
      return { kind: 'connected', instance: action.instance, dataFolder: action.dataFolder };
    case 'connection.lost':
      return {
        kind: 'reconnecting',
        instance: lastInstance(state),
        sinceMs: state.kind === 'reconnecting' ? state.sinceMs : action.atMs,
        retryAtMs: action.retryAtMs,
        closing: action.closing || (state.kind === 'reconnecting' && state.closing),
      };
    default:
      return state;
  }
}

export function lastInstance(state: ConnectionState): string | null {
  return state.kind === 'connected' || state.kind === 'reconnecting' ? state.instance : null;
}
