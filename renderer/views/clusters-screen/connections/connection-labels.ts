/** Labels and colours for environments, write protection levels and connection errors. */
import type { Environment, Protection } from '#api/remote/connections.ts';
import type { UnreachableReason } from '#api/remote/remote-status.ts';
import type { LabelKey } from '#renderer/i18n/translate.ts';

interface EnvironmentStyle {
  readonly label: LabelKey;
  readonly colors: string;
  /** Colour class for an icon without a background. */
  readonly ink: string;
}

export const environmentStyles: Readonly<Record<Environment, EnvironmentStyle>> = {
  development: { label: 'environment.development', colors: 'bg-ok-soft text-ok', ink: 'text-ok' },
  staging: { label: 'environment.staging', colors: 'bg-warn-soft text-warn', ink: 'text-warn' },
  production: { label: 'environment.production', colors: 'bg-bad text-on-bad', ink: 'text-bad' },
};

interface Level {
  readonly label: LabelKey;
  readonly help: LabelKey;
}

/** Ordered from least to most restrictive. */
export const protectionLevels: Readonly<Record<Protection, Level>> = {
  off: { label: 'protection.off', help: 'protection.offHelp' },
  confirm: { label: 'protection.confirm', help: 'protection.confirmHelp' },
  readOnly: { label: 'protection.readOnly', help: 'protection.readOnlyHelp' },
};

export const connectErrorLabels: Readonly<Record<UnreachableReason, LabelKey>> = {
  refused: 'connectError.refused',
  noHost: 'connectError.noHost',
  silent: 'connectError.timeout',
  closed: 'connectError.closed',
  noTls: 'connectError.noTls',
  untrusted: 'connectError.untrusted',
  otherHost: 'connectError.hostMismatch',
  noCertificate: 'connectError.noCertificate',
  other: 'connectError.other',
};
