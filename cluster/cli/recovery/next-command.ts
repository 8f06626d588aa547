/** The whole command with which a person continues after an ending of `recover SOURCES` or `restart SOURCES`. */

import { resolve } from 'node:path';
import { quoteArgument } from '#control/console-server/invocation.ts';
import type { RecoveryEnd } from '#features/production/outage/incident/recovery-environment.ts';
import type { FormatOptions } from '../shared/outcome.ts';
import type { ConnectionOptions } from '../shared/select-connection.ts';
import type { NextCommand } from '../shared/service-text.ts';
import { cliMessage } from '../shared/wording.ts';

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
  readonly only?: readonly string[];
  readonly pending?: boolean;
  readonly trial?: boolean;
  readonly acceptLosses?: boolean;
}

function headingOf({ outcome, confirm, choices = [], next, without }: RecoveryEnd): string {
  if (choices.length > 0 || next?.survivor !== undefined) return 'To take the recommended choice, run:';
  if (next?.isForeign) return 'To leave it out, run:';
  if (next?.without !== undefined) return 'Only if those servers are lost for good, run:';
  if (next?.avoidsLoss) return 'After you have done that, run:';
  if (without !== undefined) return 'The others keep a quorum. To restart only them, run:';
  if (confirm !== undefined) return 'To accept this, run:';
  if (outcome === 'planned') return 'To carry out this plan, run:';
  return outcome === 'declined' || outcome === 'interrupted' ? 'To continue, run:' : 'Then run:';
}

/**
 * The command continues the incident, so it omits `--new`. It keeps `--dry-run` until a plan has been shown. Without a
 * terminal, only `--yes` runs a phase. Its paths are absolute, so that it works from any folder.
 */
export function nextStep(
  ending: RecoveryEnd,
  sources: readonly string[],
  options: KeptOptions,
  { name, hasTerminal }: { readonly name: 'recover' | 'restart'; readonly hasTerminal: boolean },
): NextCommand | null {
  const { outcome, confirm, next } = ending;
  if (outcome === 'verified' || next === null) return null;
  const { yes = false, sudo = false, connection, allowWrites } = options;
  const kept = { yes, sudo, ...(connection && { connection }), ...(allowWrites && { allowWrites }) };
  if (ending.needsRecovery) {
    // The approval of a restart is none of a repair, so `--yes` is kept only where nobody can be asked.
    const recover = { name: 'recover', hasTerminal } as const;
    const step = nextStep({ outcome, texts: [] }, sources, { ...kept, yes: yes && !hasTerminal }, recover);
    return step && { ...step, heading: 'To repair the ensemble, run:' };
  }
  if (next?.restart !== undefined) {
    const restart = { name: 'restart', hasTerminal } as const;
    const step = nextStep({ outcome, texts: [] }, sources, { ...kept, only: next.restart }, restart);
    return step && { ...step, heading: `To restart ${next.restart.length > 1 ? 'them' : 'it'}, run:` };
  }
  const confirmed = new Set(
    [options.confirm?.split(',') ?? [], next?.avoidsLoss ? [] : (confirm ?? [])].flat(),
  );
  const flags = {
    yes: options.yes || (outcome === 'declined' && !hasTerminal),
    'dry-run': options.dryRun && outcome !== 'planned',
    sudo: options.sudo || next?.sudo,
    'ignore-backups': options.ignoreBackups,
    pending: options.pending,
    'no-trial': options.trial === false,
    'accept-losses': options.acceptLosses,
    json: options.json,
  };
  const values = {
    connection: options.connection,
    'allow-writes': options.allowWrites,
    verify: options.verify?.map((path) => resolve(path)),
    only: options.only && [...new Set([...options.only, ...(ending.undoOn ?? [])])].join(','),
    without: (ending.without ?? next?.without ?? options.without)?.join(','),
    survivor: next?.survivor ?? options.survivor,
    confirm: [...confirmed].join(','),
  };
  const words = [
    ...sources,
    ...Object.entries(flags).flatMap(([flag, isSet]) => (isSet ? `--${flag}` : [])),
    ...Object.entries(values).flatMap(([flag, value]) => (value ? [`--${flag}`, value].flat() : [])),
  ];
  return {
    heading: headingOf(ending),
    command: cliMessage`muster ${[name, ...words.map((word) => quoteArgument(word))].join(' ')}`,
  };
}
