/** Sorts the flags and the settings of a server by how they can be tried beside a running server. */

const sizeFlag =
  /^-(?:Xm[sxn]|XX:(?:(?:Max|Initial|Min|SoftMax)Heap|(?:Max)?New|Old|G1HeapRegion)Size=)\d+[kKmMgG]?$/;
const logFlag =
  /^-(?:D(?:zookeeper\.log\.|kafka\.logs\.|log4j|logback)|Xlog|XX:(?:HeapDumpPath|ErrorFile|LogFile|On\w*Error)=)/;
/** The check of credentials judges the flags and the settings with these words in their names. */
export const securityName =
  /^[^=]*(?:[Ss]sl|[Ss]asl|SASL|[Aa]uth|kerberos|[Ss]ecure|X509|[Pp]assword|super(?:Digest|User)|portUnification)/;
/** These flags name a file or a port, or run other code. */
const outsideFlag =
  /^(?:@|\/|-javaagent|-agent|-Xrun|-XX:(?:Flags|VMOptionsFile|\w*Archive\w*|\w*Record\w*)(?:=|:|$))|[=:,]\//;
const jmxFlag = /^-Dcom\.sun\.management/;

export function sortFlags(flags: readonly string[]) {
  const kindOf = (flag: string) => {
    if (sizeFlag.test(flag)) return 'size';
    if (logFlag.test(flag)) return 'log';
    if (jmxFlag.test(flag)) return 'outside';
    if (flag.startsWith('-D') && securityName.test(flag)) return 'security';
    return outsideFlag.test(flag) ? 'outside' : 'plain';
  };
  const ofKind = (...kinds: readonly string[]) => flags.filter((flag) => kinds.includes(kindOf(flag)));
  const jvmLogs = ofKind('log').filter((flag) => flag.startsWith('-Xlog'));
  return {
    sizes: ofKind('size'),
    /** The trial gets these flags. Its JVM writes its log to the temporary folder. */
    tried: [...ofKind('plain'), ...jvmLogs.map((flag) => flag.replace(/([=:])[^:=]*\/[^:]*/, '$1gc.log'))],
    outside: ofKind('outside'),
    /** The JVM does not start if it cannot open one of these files. */
    logFiles: jvmLogs.flatMap((flag) => /[=:]"?(\/[^:"]*)/.exec(flag)?.[1] ?? []),
    namingFiles: ofKind('security', 'outside').filter((flag) => !flag.startsWith('-Djava.io.tmpdir=')),
  };
}

export const propertyIn = (flags: readonly string[], name: string): string | undefined =>
  flags.findLast((flag) => flag.startsWith(`-D${name}=`))?.slice(`-D${name}=`.length);

/** The port that a JMX flag opens. */
export const jmxPortOf = (flag: string): string | undefined =>
  /^-Dcom\.sun\.management\.jmxremote(?:\.rmi)?\.port=(\d+)$/.exec(flag)?.[1];

/** JMX without a login and without TLS is the only usual option whose effect is known without trying it. */
export function isPlainJmxFlag(flag: string, flags: readonly string[]): boolean {
  if (/^-Dcom\.sun\.management\.jmxremote(?:=true|\.[\w.]+=false|\.local\.only=true)?$/.test(flag))
    return true;
  const port = Number(jmxPortOf(flag));
  const isOpen = ['authenticate', 'ssl'].every(
    (it) => propertyIn(flags, `com.sun.management.jmxremote.${it}`) === 'false',
  );
  return port > 1023 && port < 65_536 && isOpen;
}

/** These settings name a file, a port or a peer. The metrics provider of some releases cannot be bound to loopback. */
const outsideSetting =
  /^(?:server\.|group\.|weight\.|data|client[Pp]ort|admin\.(?!enableServer)|metricsProvider\.|dynamicConfigFile|peerType|reconfigEnabled|standaloneEnabled|observerMasterPort|oraclePath|quorumListen|version=)/;

/** Whether the trial server gets this line of the configuration. */
export const isTriedSetting = (line: string): boolean =>
  !outsideSetting.test(line) && !securityName.test(line) && !/[/\\\n]|=\[removed\]$/.test(line);
