// biome-ignore-all lint/suspicious/noTemplateCurlyInString: These strings are shell scripts.
// @module-tag slow-file
import { describe, expect, it } from 'vitest';
import { StartInspector } from './inspect-start.ts';
import { installedHost, mainClass, release } from './testing/model-host.ts';

const env = '/opt/zk-1/conf/java.env';
const unknown = 'untestedFiles=/opt/zk/conf/java.env';
const script = (number: number) => release(number)[`/opt/zk-${number}/bin/zkServer.sh`] ?? '';

describe('a start by a script', () => {
  it('needs no trial if nothing has changed', async () => {
    const host = installedHost({ [env]: 'rotate-logs; ulimit -n 9999' });
    expect([await host.outcome(), host.trials]).toEqual(['yes -Xmx64m', []]);
  });

  it.each([
    [false, '/opt/zk/conf/java.env'],
    [true, ''],
  ])(
    'finds an edited script that may have lost a command (checked before: %s)',
    async (wasChecked, expected) => {
      const host = installedHost({ [env]: 'HEAP=64' });
      if (wasChecked) await host.inspect();
      host.write(env, 'HEAP=512');
      expect((await host.inspect())['unseenScripts']).toBe(expected);
    },
  );

  it.each([
    ['HEAP=512', 'yes -Xmx512m'],
    ['# A comment\nA=-Xss1m\nexport FLAGS="$A ${B:--Xms8m}"', 'yes -Xmx64m -Xss1m -Xms8m'],
    ['if [ "$(hostname)" = zk-1 ]; then HEAP=1; else HEAP=2; fi', unknown],
    ['IS_BIG=0; (( IS_BIG )) && HEAP=9; (( HEAP )) && HEAP=8', unknown],
    ['echo a-test.jar | grep -E "(b|-t.*\\.jar)$" && HEAP=7', unknown],
    ['. /etc/site/$SITE*.env', unknown],
    [
      'export JAVA_TOOL_OPTIONS=-Xss2m\nexport JAVA_HOME=/jdk\nexport PATH=/jdk/bin:$PATH',
      'yes -Xss2m -Xmx64m',
    ],
    [
      'FLAGS=-Dzookeeper.ssl.keyStore.password=hunter22',
      'yes -Xmx64m -Dzookeeper.ssl.keyStore.password=[removed]',
    ],
    ['JAVA_HOME=/absent', 'unusableFiles=/absent/bin/java'],
    ['LOGS=/readonly', `unusableFiles=/readonly ${unknown}`],
    ['FLAGS=-Xlog:gc:file=/absent/gc.log', 'unusableFiles=/absent'],
    ['FLAGS=-javaagent:/etc/site/a.env=9', 'untriedFlags=-javaagent:/etc/site/a.env'],
    ['echo No licence; exit 1', `startFailure=No licence ${unknown}`],
    ['set -e\ntest -d /absent', expect.stringMatching(/^startFailure/)],
    ['FLAGS="-Xss1m \\\n  -Xms8m" # Two flags', 'yes -Xmx64m -Xss1m -Xms8m'],
    [
      'install -d /absent\nFLAGS=-Xlog:gc:file=/absent/gc.log',
      expect.stringMatching(/^untestedFiles=[^=]*$/),
    ],
    ['exit 0', unknown],
    ['ulimit -n 8', unknown],
    ['HEAP=$(cat /etc/site/a.env)', unknown],
    ['HEAP="512', unknown],
    ['HEAP=512\r\n\r\n', unknown],
    ['PIDFILE=/readonly/zk.pid', unknown],
    ['export LD_PRELOAD=/lib/a.so', unknown],
    ['PATH=/jdk/bin', unknown],
    ['while is-busy; do sleep 1; done', unknown],
    ['while (: </dev/tcp/localhost/2181); do sleep 1; done', unknown],
    ['. /etc/site/limits', unknown],
    ['HEAP=64; ulimit -v 9', unknown],
    ['if is-busy; then HEAP=1; fi', unknown],
    ['if [ $RANDOM -gt 9 ]; then HEAP=1; fi', unknown],
    ['touch() { HEAP=1; }', unknown],
    ['{ echo a; } 2>&1 >/etc/a', unknown],
    ['. "$(find-settings)"', expect.stringContaining('unfollowedFiles=/opt/zk/conf/java.env')],
  ])('judges the new text %j as %s', async (text, expected) => {
    const host = installedHost({ '/etc/site/a.env': 'HEAP=99', '/etc/site/limits': 'ulimit -n 8' }).write(
      '/readonly',
      '/',
      'rx',
    );
    expect(await host.write(env, text).outcome()).toEqual(expected);
  });

  it.each(['FLAGS=(-Xss1m -Xms8m)', 'local FLAGS=-Xss1m', 'FLAGS=-Xss1m true', 'eval FLAGS=-Xss1m'])(
    'does not accept %j in any changed script',
    async (line) => {
      expect(await installedHost().write(env, line).outcome()).toBe(unknown);
      const host = installedHost().write(
        '/opt/zk-1/bin/zkServer.sh',
        script(1).replace('case', `${line}\ncase`),
      );
      expect(await host.outcome()).toBe('untestedFiles=/opt/zk/bin/zkServer.sh');
    },
  );

  it.each([
    ['if [ "$(hostname)" = zk-1 ]; then HEAP=1; else HEAP=2; fi', 1],
    ['IS_BIG=0; (( IS_BIG )) && HEAP=9; (( HEAP )) && HEAP=8', 8],
    ['echo a-test.jar | grep -E "(b|-t.*\\.jar)$" && HEAP=7', 7],
  ])('follows %j in a script that has not changed', async (text, heap) => {
    expect(await installedHost({ [env]: text }).outcome()).toBe(`yes -Xmx${heap}m`);
  });

  it('lists changed log settings, which cannot keep a server from starting', async () => {
    const lines = await installedHost().write('/opt/zk-1/conf/logback.xml', '<a/>').inspect();
    expect(lines).toMatchObject({ editedFiles: '/opt/zk/conf/logback.xml', untestedFiles: '' });
  });

  it('keeps the choice that an unchanged script makes with a command, as Kafka does for its GC log', async () => {
    const choice =
      'if [ "$LOGGED" ]; then if [ "$(java -version)" -ge 9 ]; then GC=-Dnew; else GC=-Dold; fi; fi';
    const host = installedHost({
      '/opt/zk-1/bin/zkServer.sh': script(1).replace(
        /^if \[ -f .*then (.*) fi$/m,
        `$1\n${choice}\nFLAGS=$GC`,
      ),
      [env]: 'LOGGED=1',
    });
    host.words.splice(2, 0, '-Dnew');
    expect(await host.write(env, 'LOGGED=1\nHEAP=80').outcome()).toBe('yes -Xmx80m -Dnew');
  });

  it('sees the flags of a file that was removed', async () => {
    const host = installedHost({ [env]: 'FLAGS=-Xss1m' });
    host.words.splice(2, 0, '-Xss1m');
    expect(await host.write(env, null).outcome()).toBe('yes -Xmx64m');
  });

  it('accepts a command in a changed file only if an earlier check has seen it', async () => {
    const host = installedHost({ [env]: 'ulimit -n 9999; umask 027\n' });
    await host.inspect();
    expect(await host.write(env, 'ulimit -n 9999; umask 027\nHEAP=80').outcome()).toBe('yes -Xmx80m');
    for (const text of ['ulimit -n 8; umask 027', 'HEAP=80'])
      expect(await host.write(env, text).outcome()).toBe(unknown);
  });

  it.each([
    'cp /etc/site/a.tpl /x',
    'NAME=$(pick); render </etc/site/$NAME.tpl',
    'su -c "/wrapper now"',
    'run-parts /etc/site',
  ])('notices a change of a file that %j may read, unless only its time has changed', async (command) => {
    const host = installedHost({
      [env]: command,
      '/etc/site/a.tpl': 'a',
      '/wrapper': '#!/usr/bin/python3\nopen("/etc/site/a.tpl")',
    });
    expect(await host.outcome()).toBe('yes -Xmx64m');
    expect(await host.write('/etc/site/a.tpl', 'a').outcome()).toBe('yes -Xmx64m');
    expect(await host.write('/etc/site/a.tpl', 'b').outcome()).toBe('untestedFiles=/etc/site/a.tpl');
  });

  it('follows a switched link, if the new release does what the old one did', async () => {
    const upgraded = (text: string) =>
      installedHost({ '/opt/zk-2/bin/zkServer.sh': text }).write('/opt/zk', '->zk-2');
    const host = upgraded(script(2).replace('HEAP=64', 'HEAP=128'));
    expect(await host.outcome()).toBe('yes -Xmx128m');
    expect(host.trials).toMatchObject(['announced', { flags: expect.stringContaining('zookeeper-2.jar') }]);
    expect(await upgraded(script(2).replace('touch', 'migrate; touch')).outcome()).toBe(
      'untestedFiles=/opt/zk/bin/zkServer.sh',
    );
  });

  it('uses the login profile if the running flags come from there', async () => {
    const host = installedHost({ '/home/zk/.profile': 'export FLAGS=-Xss1m' });
    host.words.splice(2, 0, '-Xss1m');
    expect(await host.inspect()).toMatchObject({ launcher: 'with_profile', nextFlags: '-Xmx64m -Xss1m' });
  });
});

describe('a start that is not followed', () => {
  it.each([
    [env, 'HEAP=512', unknown],
    ['/opt/zk-1/lib/other.jar', '', 'untestedFiles=/opt/zk/lib/'],
    ['/etc/supervisord.conf', '', 'untestedFiles=/etc/supervisord.conf'],
    ['/run-zk', '', 'untestedFiles=/run-zk'],
    ['/opt/zk-1/conf/logback.xml', '', 'yes -Xmx64m'],
  ])('lets no other script stand in for it after a change of %s', async (path, text, expected) => {
    const host = installedHost({ '/etc/supervisord.conf': 'command=/run-zk', '/run-zk': '#!/bin/sh\n' });
    host.values = { supervisor: 'supervisord', supervisorFile: '/etc/supervisord.conf' };
    expect([await host.write(path, text).outcome(), host.trials]).toEqual([expected, []]);
  });

  it('takes a mounted file as the host has it', async () => {
    const host = installedHost();
    host.supervisor = 'other';
    const next = { text: '', mode: 0o600, uid: 0, gid: 0 };
    host.mounted = [
      { path: '/a', next: null, isSame: false },
      { path: '/b', next, isSame: true },
    ];
    expect(await host.outcome()).toBe('unusableFiles=/b untestedFiles=/a');
  });
});

describe('a start by systemd', () => {
  const file = '/etc/systemd/system/zk.service';
  const unit = (...lines: string[]) =>
    [
      '[Service]',
      'User=zk',
      'EnvironmentFile=/etc/zk.env',
      'ExecStart=/opt/zk/bin/zkServer.sh start-foreground',
      ...lines,
    ].join('\n');
  function unitHost(files: Readonly<Record<string, string>> = {}) {
    const host = installedHost({
      [file]: unit(),
      '/etc/zk.env': '',
      '/prepare': '#!/bin/sh\n',
      '/wrapper': '#!/bin/sh\nulimit -n 8\nexec /opt/zk/bin/zkServer.sh "$1"',
      ...files,
    });
    [host.values, host.records] = [{ unit: 'zk' }, { unit: `FragmentPath=${file}` }];
    return host;
  }

  it.each([
    ['/etc/zk.env', '# The heap\nFLAGS="-Xms8m -Xmx2g"', 'yes -Xmx64m -Xms8m -Xmx2g'],
    [
      file,
      unit('Environment="FLAGS=-Xss1m -Dh=%H" HEAP=1', 'LimitNOFILE=65536'),
      'yes -Xmx64m -Xss1m -Dh=[removed]',
    ],
    ['/etc/zk.env', null, 'unusableFiles=/etc/zk.env'],
    ['/etc/zk.env', 'LD_LIBRARY_PATH=/x', 'untestedFiles=/etc/zk.env'],
    [file, unit('ProtectSystem=strict'), `untestedFiles=${file}`],
    [file, unit('Type=forking'), `untestedFiles=${file}`],
    [
      file,
      unit('Type=forking', 'Environment=FLAGS=-Xss1m').replace('-foreground', ' /opt/zk/conf/zoo.cfg'),
      'yes -Xmx64m -Xss1m',
    ],
    [file, unit().replace('/opt/zk/bin/zkServer.sh', '/wrapper'), `untestedFiles=${file}`],
    [file, unit().replace('User=zk', ''), `untestedFiles=${file}`],
    [file, unit('[Install]', 'Environment=FLAGS=-Xss1m'), `untestedFiles=${file}`],
    [file, unit('WorkingDirectory=/absent'), 'unusableFiles=/absent'],
    [file, unit('WorkingDirectory=/prepare'), 'unusableFiles=/prepare'],
    [file, unit('WorkingDirectory=-/absent', 'Type=exec', 'Environment=FLAGS=-Xss1m'), 'yes -Xmx64m -Xss1m'],
    [file, unit('ExecStart=/opt/zk/bin/zkServer.sh start-foreground'), `untestedFiles=${file}`],
    [file, unit().replace('ExecStart=', 'ExecStart=+'), `untestedFiles=${file}`],
    [file, unit().replace('User=zk', 'User=nobody'), `untestedFiles=${file}`],
    [file, unit('Group=nobody'), `untestedFiles=${file}`],
    [file, unit('PIDFile=/etc/zk.env'), `untestedFiles=${file}`],
    [file, unit('Type=oneshot').replace('-foreground', ' /opt/zk/conf/zoo.cfg'), `untestedFiles=${file}`],
    [
      file,
      unit('Type=oneshot', 'RemainAfterExit=yes', 'Environment=FLAGS=-Xss1m').replace(
        '-foreground',
        ' /opt/zk/conf/zoo.cfg',
      ),
      'yes -Xmx64m -Xss1m',
    ],
    [file, unit('ExecStartPre=/absent'), expect.stringMatching(/^unusableFiles=\/absent/)],
    [`${file}.d/a.conf`, '[Service]\nEnvironment=FLAGS=-Xss1m', 'reloadPending=zk.service'],
  ])('judges a change of %s to %j', async (path, text, expected) => {
    expect(await unitHost().write(path, text).outcome()).toEqual(expected);
  });

  it.each([
    ['ActiveState=active', false],
    ['ActiveState=failed', true],
  ])('names a required unit with %s: %s', async (state, isNamed) => {
    const host = unitHost({ [file]: `[Unit]\nRequires=data.mount\n${unit()}` });
    host.records = { ...host.records, 'unit_state data.mount': `${state}\n` };
    expect((await host.outcome()).includes('data.mount')).toBe(isNamed);
  });

  it.each([
    ['NeedDaemonReload=yes', 'loaded', { reloadPending: 'zk.service', rejectedUnits: '' }],
    ['LoadState=bad-setting', 'loaded', { rejectedUnits: 'zk.service (bad-setting)' }],
    ['LoadState=loaded', 'not-found', { rejectedUnits: 'other.target (not-found)' }],
    ['LoadState=loaded', 'loaded', { reloadPending: undefined, rejectedUnits: '', untestedFiles: '' }],
  ])('believes systemd about %s and a required target that is %s', async (own, state, expected) => {
    const host = unitHost().write(file, `[Unit]\nRequires=other.target\n${unit('LimitNOFILE=65536')}`);
    host.records = {
      unit: `FragmentPath=${file}\n${own}`,
      'unit_state other.target': `ActiveState=inactive\nLoadState=${state}\n`,
    };
    expect(await host.inspect()).toMatchObject(expected);
  });

  it('names a changed script that prepares the start, and a variable that was removed', async () => {
    const prepared = unitHost({ [file]: unit('ExecStartPre=/prepare') });
    expect(await prepared.write('/prepare', '#!/bin/sh\nA=1').outcome()).toBe('untestedFiles=/prepare');
    const host = unitHost({ '/etc/zk.env': 'SITE=a' });
    host.environment = { SITE: 'a' };
    expect(await host.write('/etc/zk.env', '').outcome()).toBe('untestedFiles=/etc/zk.env');
  });

  it.each([
    ['its generated unit', 'OPTIONS=-Xmx1g', 'yes -Xmx1g'],
    ['its generated unit', 'NAME=nobody', 'untestedFiles=/etc/default/zk'],
    ['Muster', 'OPTIONS=-Xmx1g', 'yes -Xmx1g'],
  ])('follows an init script that %s runs as root to %s in its defaults', async (starter, line, expected) => {
    const generated = '/run/systemd/generator.late/zk.service';
    const text =
      '[Unit]\nSourcePath=/etc/init.d/zk\n[Service]\nType=forking\nKillMode=process\nExecStart=/etc/init.d/zk start';
    const host = unitHost({
      '/etc/default/zk': '',
      '/etc/init.d/zk': `#!/bin/sh
NAME=zk OPTIONS=-Xmx64m
[ -r /etc/default/$NAME ] && . /etc/default/$NAME
. /lib/lsb/init-functions
launch() { start-stop-daemon --start --background --chuid $NAME --exec /usr/bin/java -- $OPTIONS -cp /opt/zk/bin/../lib/zookeeper-1.jar ${mainClass} /opt/zk/conf/zoo.cfg || return 2; }
case "$1" in start) launch ;; esac`,
    });
    host.records = { unit: `FragmentPath=${generated}` };
    if (starter === 'Muster') host.values = { initScript: '/etc/init.d/zk' };
    expect(await host.write(generated, text).write('/etc/default/zk', line).outcome()).toBe(expected);
  });
});

it('gives the same answer for a large agent in each check of a rolling restart', async () => {
  const host = installedHost({ '/agent.jar': 'x'.repeat(2 ** 19), [env]: 'FLAGS=-javaagent:/agent.jar' });
  host.words.splice(2, 0, '-javaagent:/agent.jar');
  const inspector = new StartInspector();
  const first = await host.inspect({ inspector });
  const second = await host.inspect({ inspector });
  expect([first['unreadFiles'], second['unreadFiles']]).toEqual(['', '']);
});

describe('the questions that a check keeps for the next one', () => {
  it('save rounds, and hide no change', async () => {
    const host = installedHost({ [env]: '. /etc/a.env', '/etc/a.env': 'HEAP=64' });
    const earlierQuestions = (await host.inspect())['fileQuestions'] ?? '';
    const firstRounds = host.rounds;
    host.write('/etc/a.env', 'HEAP=80').rounds = 0;
    expect((await host.inspect({ earlierQuestions }))['nextFlags']).toBe('-Xmx80m');
    expect(host.rounds).toBeLessThan(firstRounds);
  });

  it('omit a value that only looks like a path', async () => {
    const host = installedHost({ [env]: 'PASSWORD=/hunter22; [ -f "$PASSWORD" ] && HEAP=1' });
    const { fileQuestions } = await host.inspect();
    expect(fileQuestions).toContain('content /opt/zk/bin/zkServer.sh');
    expect(fileQuestions).not.toContain('hunter22');
  });
});

describe('the trial', () => {
  it('is announced, and gets no file, port, agent, peer or credential of the server', async () => {
    const outside =
      '-javaagent:/agent.jar -Dcom.sun.management.jmxremote.port=9010 -Dzookeeper.ssl.password=a -Da=/data';
    const host = installedHost({
      '/agent.jar': '',
      [env]: `FLAGS="${outside} -Xloggc:/opt/gc.log -XX:+AlwaysPreTouch"`,
    });
    host.words.splice(2, 0, ...outside.split(' '));
    host.values = { editedConfig: 'yes' };
    host.settings = {
      tickTime: '9',
      dataDir: 'data',
      clientPort: '2181',
      'server.2': 'zk-2:1:2',
      sslQuorum: 'true',
      'metricsProvider.className': 'A',
    };
    await host.inspect();
    const [notice, trial] = host.trials;
    expect([notice, host.trials.length]).toEqual(['announced', 2]);
    expect(JSON.stringify(trial)).not.toMatch(
      /agent|9010|password|data|\/gc\.log|2181\\|zk-2|sslQuorum|metrics/,
    );
    expect(trial).toMatchObject({
      flags: expect.stringMatching(/\+AlwaysPreTouch.*-Xmx128m.*-AlwaysPreTouch/s),
      size_flags: expect.stringMatching(/-Xmx64m.*-AlwaysPreTouch/s),
      configuration: expect.stringMatching(
        /^tickTime=9.*clientPortAddress=127.0.0.1.*serverAddress=127.0.0.1.*server.1=127.0.0.1/s,
      ),
    });
  });

  it('does not start if it is left out, or if memory is short', async () => {
    const host = installedHost().write(env, 'HEAP=512');
    expect(await host.outcome({ withTrial: false })).toBe('trial=skipped');
    host.records = { availableKiB: '200000' };
    expect([await host.outcome(), host.trials]).toEqual(['trial=noMemory', []]);
  });

  it.each([
    ['-XX:+Nothing', 'trial=failed'],
    ['-Xmx128m', 'trial=inconclusive'],
  ])('that fails with %s gives %s', async (flag, expected) => {
    const host = installedHost().write(env, 'FLAGS=-XX:+Nothing');
    host.trialFailure = ({ flags }) => (flags?.includes(flag) ? 'Error' : null);
    expect(await host.outcome()).toBe(expected);
  });
});
