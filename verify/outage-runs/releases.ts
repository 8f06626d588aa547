/** The ZooKeeper releases that the scenarios run on, each with a logging back end and a layout. */
import type { JarSet } from '#control/drivers/java/maven.ts';

interface Logging {
  readonly artifacts: readonly string[];
  /** The system property that names the configuration file, and the file's name. */
  readonly property: string;
  readonly file: string;
  readonly configuration: (pattern: string) => string;
}

const log4j: Logging = {
  artifacts: ['org.slf4j:slf4j-log4j12:1.7.25', 'log4j:log4j:1.2.17'],
  property: 'log4j.configuration',
  file: 'log4j.properties',
  configuration: (pattern) => `log4j.rootLogger=INFO, out
log4j.appender.out=org.apache.log4j.ConsoleAppender
log4j.appender.out.layout=org.apache.log4j.PatternLayout
log4j.appender.out.layout.ConversionPattern=${pattern}`,
};
const logback: Logging = {
  artifacts: ['classic', 'core'].map((name) => `ch.qos.logback:logback-${name}:1.2.13`),
  property: 'logback.configurationFile',
  file: 'logback.xml',
  configuration: (pattern) => `<configuration>
<appender name="out" class="ch.qos.logback.core.ConsoleAppender"><encoder><pattern>${pattern}</pattern></encoder></appender>
<root level="INFO"><appender-ref ref="out"/></root></configuration>`,
};
const log4j2: Logging = {
  artifacts: ['slf4j-impl', 'core'].map((name) => `org.apache.logging.log4j:log4j-${name}:2.18.0`),
  property: 'log4j.configurationFile',
  file: 'log4j2.xml',
  configuration: (pattern) => `<Configuration>
<Appenders><Console name="out"><PatternLayout pattern="${pattern}"/></Console></Appenders>
<Loggers><Root level="INFO"><AppenderRef ref="out"/></Root></Loggers></Configuration>`,
};

export interface Release {
  readonly name: string;
  readonly version: string;
  readonly logging: Logging;
  readonly pattern: string;
  /** Null for Debian's package. */
  readonly jars: JarSet | null;
}

const apachePattern = '%d{ISO8601} [myid:%X{myid}] - %-5p [%t:%C{1}@%L] - %m%n';
/** ZooKeeper's POM declares these as provided or optional. */
const serverLibraries = [
  'commons-cli:commons-cli:1.5.0',
  'io.dropwizard.metrics:metrics-core:4.1.12.1',
  'org.xerial.snappy:snappy-java:1.1.10.5',
  'org.eclipse.jetty:jetty-servlet:9.4.58.v20250814',
  'com.fasterxml.jackson.core:jackson-databind:2.15.2',
];

function release(name: string, logging: Logging, pattern = apachePattern): Release {
  const version = name.replace(/-.*/, '');
  const jars = {
    name: `zookeeper-${version}`,
    artifacts: [`org.apache.zookeeper:zookeeper:${version}`, ...logging.artifacts, ...serverLibraries],
    exclusions: [
      'ch.qos.logback:*',
      'ch.qos.reload4j:*',
      'org.slf4j:slf4j-reload4j',
      'org.slf4j:slf4j-log4j12',
      'log4j:log4j',
      'jline:jline',
      'io.netty:netty-tcnative-boringssl-static',
    ],
  };
  return { name, version, logging, pattern, jars: name.endsWith('-debian') ? null : jars };
}

export const releases: readonly Release[] = [
  release('3.4.14', log4j),
  release('3.5.9', log4j),
  release('3.6.4', log4j),
  release('3.7.2', log4j),
  release('3.8.4', logback),
  release('3.9.3', logback),
  release('3.8.0-debian', log4j, '%d{ISO8601} - %-5p [%t:%C{1}@%L] - %m%n'),
  release('3.6.4-kafka', log4j, '[%d] %p %m (%c)%n'),
  release('3.8.4-strimzi', log4j, '%d{ISO8601} %p %m (%c) [%t]%n'),
  release('3.9.3-pulsar', log4j2, '%d{ISO8601_OFFSET_DATE_TIME_HHMM} [%t] %-5level %logger{36} - %msg%n'),
];

/** The recovery from files is also tested on this one. */
export const latestRelease = release('3.10.0', logback);

export const isAtLeast = ({ version }: Release, oldest: string): boolean =>
  version.localeCompare(oldest, 'en', { numeric: true }) >= 0;
