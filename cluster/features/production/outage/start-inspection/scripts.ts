/** Assembles the scripts that report facts from a host, and the one that runs a trial. */
import { shellQuote } from '#base/command-text.ts';
import { collectionFunctions } from '../collection/script.ts';
import { asUser } from '../repair-plan/steps/shell-script.ts';
import facts from './facts.sh?raw';
import { contentBytesMax } from './host-files.ts';
import trialServer from './trial-server.sh?raw';

type Variables = Readonly<Record<string, string>>;

const shared = collectionFunctions([
  'have',
  'ask',
  'is_absent',
  'bounded',
  'prepare_time_limits',
  'mount_answers',
  'path_parts',
  'answers',
  'drop_silent_program_folders',
  'group_memory_kib',
  'memory_kib',
]);

/** The shell reads the script from standard input, which no command may consume. */
const script = (variables: Variables, definitions: string, statements: readonly string[]) =>
  [
    'set +aefuC; unset CDPATH BASH_ENV POSIXLY_CORRECT QUOTING_STYLE CLICOLOR_FORCE; export LC_ALL=C SYSTEMD_COLORS=0',
    ...Object.entries({ ...variables, newline: '\n' }).map(([name, value]) => `${name}=${shellQuote(value)}`),
    shared,
    definitions,
    `{\nprepare_time_limits\ndrop_silent_program_folders\nread_ids\n${statements.join('\n')}\n} </dev/null 9>&2 2>/dev/null; :\n`,
  ].join('\n');

export interface FactsRequest {
  readonly pid: string;
  /** With these, the process is described too. `loginUser` is the user as whom Muster would run the start script. */
  readonly process: { readonly unit: string; readonly loginUser: string } | null;
  /** The questions for the host, as `HostFacts` defines them. */
  readonly questions: readonly string[];
}

export function factsScript({ pid, process, questions }: FactsRequest): string {
  const parsed = questions.map((question) => {
    const kind = question.slice(0, question.indexOf(' '));
    return { question, kind, subject: shellQuote(question.slice(kind.length + 1)) };
  });
  const paths = parsed.flatMap(({ kind, subject }) => (kind === 'parts' ? subject : []));
  const variables = {
    pid,
    unit: process?.unit ?? '',
    login_user: process?.loginUser ?? '',
    as_user: asUser,
    content_bytes_max: String(contentBytesMax),
  };
  return script(variables, facts, [
    ...(process === null ? [] : ['describe_process']),
    // The content comes first, so that its status shows an edit during the reading.
    ...parsed.flatMap(({ question, kind, subject }) =>
      kind === 'parts' ? [] : `record ${shellQuote(question)} ${kind} ${subject}`,
    ),
    ...(paths.length === 0 ? [] : [`describe_paths ${paths.join(' ')}`]),
  ]);
}

export const trialScript = (variables: Variables): string =>
  script(variables, `${facts}\n${trialServer}`, ['run_trial']);
