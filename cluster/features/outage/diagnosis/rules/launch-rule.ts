/** The rule for a start script, an entry point or a JVM that fails before ZooKeeper runs. */

import { diagnosisMessages as messages } from '../../../../i18n/messages/diagnosis.en.ts';
import { statusOf } from '../servers/queries.ts';
import type { CauseRule } from './cause-rule.ts';
import { atStartup, inScript, inShell } from './signatures.ts';
import { step } from './steps.ts';

const fatal = { isGeneric: true, endsProcess: true } as const;
/** `/entrypoint.sh: line 7: `, `cp: `, or the error of a container runtime or systemd. */
const shellError =
  /^\s*(?!.*probe failed)(?:(?:Starting zookeeper \.\.\. )?[^\s:]+: |.*\bexec\b|.*Failed (?:at step|to (?:locate )?execut))/;

export const launchFailed: CauseRule = {
  signatures: [
    ...atStartup(
      [
        'Could not find or load main class',
        'Could not find the main class',
        'Classpath is empty',
        'Unable to initialize main class',
      ],
      {
        ...fatal,
        unless: /ZooKeeperMain|FourLetterWordMain|kafka\.Kafka/,
      },
    ),
    // The launcher translates its message, as in `Fehler: Hauptklasse org.apache.…`.
    ...atStartup(' org.apache.zookeeper.server.quorum.QuorumPeerMain', {
      ...fatal,
      pattern: /^(?:[\p{Lo}\p{Lm}]{2,3}|Fehler|Erreur|Erro|Errore|Error|\ufffd+) ?[:：]/u,
    }),
    ...atStartup(['UnsupportedClassVersionError', 'NoClassDefFoundError', 'NoSuchMethodError'], {
      ...fatal,
      pattern:
        /Exception in thread "main"|main\] died|LinkageError|UnsupportedClassVersion|^\s*java\.lang\.[\s\S]*(?:QuorumPeer|ZooKeeperServer)Main/,
      // ZooKeeper continues without its AdminServer, and Curator is a client.
      unless: /AdminServerFactory|\bat org\.apache\.curator\.framework/,
    }),
    ...atStartup(
      [
        'Could not create the Java',
        'Unrecognized VM option',
        'Unrecognized option: ',
        'Error occurred during initialization of',
        'Invalid maximum heap size',
        'Invalid initial heap size',
        'Error opening zip file or JAR manifest',
        'processing of -javaagent failed',
        'Exception thrown by the agent',
        'library initialization failed',
        "missing `server' JVM",
        'jdk.internal.platform.cgroupv2',
      ],
      fatal,
    ),
    ...inScript(['JAVA_HOME is ', 'Unable to locate a Java Runtime', 'No Java runtime present'], {
      pattern: /is not (?:set|defined)|is incorrect|Java [Rr]untime/,
    }),
    ...inShell(
      [
        'o such file or directory',
        'command not found',
        ': not found',
        'yntax error',
        'bad interpreter',
        'Bad substitution',
        'unbound variable',
        'xec format error',
        'cannot execute',
        'executable file not found',
        'error while loading shared',
      ],
      // The user's own shell reports a mistyped command, and a script usually continues after `cat` or `chown`.
      // `zkServer.sh` runs `grep` on an empty name if there is no dynamic configuration file.
      {
        pattern: shellError,
        unless:
          /Exception|^(?:-?(?:ba|z)?sh: (?!.*(?:zk|zoo|java))|(?:cat|chown|chmod|ls|rm|tail|find|log4j):|grep: : )|\b(?:nc|netstat): /,
      },
    ),
    ...inScript(
      [
        'is not recognized as an internal',
        'The input line is too long',
        'The system cannot find the path',
        'syntax is incorrect',
        'was unexpected at this time',
        'status=203/EXEC',
      ],
      { unless: /Exception/ },
    ),
    // In any language, this is the only reason for which these programs name Java.
    ...inScript('/bin/java', { pattern: /^(?:nohup|env|\S+\.sh): .*\/bin\/java[^\s\w]? ?[:：]/ }),
    ...inScript('already running as process', {
      pattern: /as process (?<pid>\d+)/,
      holds: (server) => server.manifest === undefined && statusOf(server)?.mode === null,
      what: messages.alreadyRunning,
    }),
    ...inScript('ermission denied', { pattern: /(?:\.sh|\/java)[\\"]*: [Pp]ermission denied/ }),
  ],
  what: messages.launchFailed,
  steps: ({ fix }) => [step(fix)],
  drill: null,
};
