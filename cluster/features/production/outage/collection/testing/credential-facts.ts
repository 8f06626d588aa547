/** Runs the part of the collection script that describes credentials, for a process that started long ago. */
import { execFileSync } from 'node:child_process';
import { collectScript } from '../script.ts';

interface Start {
  readonly config: string;
  readonly jaas?: string;
  /** The fingerprints from an earlier check. */
  readonly known?: string;
  /** Whether the script runs through a source. It is false for a script that `muster collect` prints. */
  readonly hasSource?: boolean;
  /** The system properties that its AdminServer lists. */
  readonly adminAnswer?: string;
  /** Shell commands that describe the process further. */
  readonly setup?: string;
}

export function credentialFacts({
  config,
  jaas = '',
  known = '',
  hasSource = true,
  adminAnswer = '',
  setup = '',
}: Start): Record<string, string> {
  const call = `export LC_ALL=C; started=1 pid= process_key=1 jaas_flag=$1 known_inputs=$2 is_config_changed=$3
    listening_ports() { echo '8080 '; }
    ask() { printf '%s\\n' "$is_config_changed"; }
    next_property() { [ "$1" != java.security.auth.login.config ] || printf %s "$jaas_flag"; }
    property() { next_property "$1"; }
    is_readable_file() { [ -f "$1" ]; }
    ${setup}
    { print_credentials; print_other_changes; } 2>/dev/null </dev/null
    echo "fingerprints=$fingerprints"
    echo "fingerprint=$(fingerprint "$jaas_flag" 2>/dev/null </dev/null)"`;
  const input = collectScript({ config, hasSource }).replace(/^main "\$@".*/m, () => call);
  const lines = execFileSync('sh', ['-s', jaas, known, adminAnswer], { input, encoding: 'utf8' })
    .trim()
    .split('\n');
  return Object.fromEntries(lines.map((line) => line.trim().split(/=(.*)/, 2)));
}
