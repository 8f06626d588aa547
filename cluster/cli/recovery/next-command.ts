/** The whole command with which a person continues after an ending of `recover SOURCES`. */
import { quoteArgument } from '../../control/console-server/invocation.ts';
import type { RecoveryEnd } from '../../features/production/outage/incident/recovery-run.ts';
import type { FormatOptions } from '../shared/outcome.ts';
import type { ConnectionOptions } from '../shared/select-connection.ts';

/** The options that the next command keeps. */
export interface KeptOptions extends FormatOptions, ConnectionOptions {
  readonly yes?: boolean;
  readonly sudo?: boolean;
  readonly dryRun?: boolean;
  readonly ignoreBackups?: boolean;
  readonly confirm?: string;
  readonly survivor?: string;
  readonly without?: readonly number[];
  readonly verify?: readonly string[];
}

export interface NextCommand {
  readonly heading: string;
  readonly command: string;
}

function headingOf({ outcome, confirm, choices = [], next }: RecoveryEnd): string {
  if (choices.length > 0 || next?.survivor !== undefined) return 'To take the recommended choice, run:';
  if (next?.avoidsLoss) return 'To continue without the loss, run:';
  if (confirm !== undefined) return 'To accept this, run:';
  if (outcome === 'planned') return 'To carry out this plan, run:';
  return outcome === 'declined' || outcome === 'interrupted' ? 'To continue, run:' : 'Then run:';
}

/**
 * The command continues the incident, so it omits `--new`. It keeps `--dry-run` until a plan has been shown. Without a
 * terminal, only `--yes` runs a phase.
 */
export function nextStep(
  ending: RecoveryEnd,
  sources: readonly string[],
  options: KeptOptions,
  hasTerminal: boolean,
): NextCommand | null {
  const { outcome, confirm, next } = ending;
  if (outcome === 'verified' || next === null) return null;
  const confirmed = new Set(
    [options.confirm?.split(',') ?? [], next?.avoidsLoss ? [] : (confirm ?? [])].flat(),
  );
  const flags = {
    yes: options.yes || (outcome === 'declined' && !hasTerminal),
    'dry-run': options.dryRun && outcome !== 'planned',
    sudo: options.sudo || next?.sudo,
    'ignore-backups': options.ignoreBackups,
    json: options.json,
  };
  const values = {
    connection: options.connection,
    'allow-writes': options.allowWrites,
    verify: options.verify,
    without: options.without?.join(','),
    survivor: next?.survivor ?? options.survivor,
    confirm: [...confirmed].join(','),
  };
  const words = [
    ...sources,
    ...Object.entries(flags).flatMap(([name, isSet]) => (isSet ? `--${name}` : [])),
    ...Object.entries(values).flatMap(([name, value]) => (value ? [`--${name}`, value].flat() : [])),
  ];
  return {
    heading: headingOf(ending),
    command: ['muster recover', ...words.map((word) => quoteArgument(word))].join(' '),
  };
}
