/** The steps that scenarios share. Unless its name says otherwise, a step acts on the target server. */
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Settings } from '#client/testing/real-server.ts';
import { conf, type Ensemble, peerLine } from './ensemble.ts';
import { address, clientHost, hostFolder, hostName, hostsFile, restrictTraffic, shell } from './sandbox.ts';
import type { Step } from './scenario.ts';

export const form: Step = (zk) => zk.form();
export const start: Step = (zk) => zk.start(zk.target);
/** Starts the server for the first time and gives its election a few seconds. */
export const startElection: Step = async (zk) => {
  zk.start(zk.target);
  await zk.untilLogged(/New election|Exception while listening/, [zk.target]);
  await sleep(7000);
};
export const startAll: Step = (zk) => zk.start(...zk.ids);
export const stop: Step = (zk) => zk.stop(zk.target);
export const restart: Step = (zk) => zk.restart(zk.target);
export const serving: Step = (zk) => zk.untilServing();
export const othersServing: Step = (zk) => zk.untilServing(zk.others);
export const startOthers: Step = (zk) => {
  zk.start(...zk.others);
  return othersServing(zk);
};
export const targetLeader: Step = (zk) => {
  zk.target = zk.leader;
};
export const write: Step = (zk) => zk.write(zk.leader);
export const releaseAll: Step = (zk) => zk.releaseAll();
export const stopClient: Step = (zk) => zk.stop(clientHost);

export const pause =
  (seconds: number): Step =>
  () =>
    sleep(seconds * 1000);
export const logged =
  (pattern: RegExp): Step =>
  (zk) =>
    zk.untilLogged(pattern);
export const signal =
  (name: NodeJS.Signals): Step =>
  (zk) =>
    zk.signal(zk.target, name);
export const inData =
  (script: string): Step =>
  (zk) =>
    zk.inData(zk.target, script);
export const set =
  (settings: Settings): Step =>
  (zk) =>
    zk.configure([zk.target], settings);
export const setAll =
  (settings: Settings): Step =>
  (zk) =>
    zk.configure(zk.ids, settings);
export const flags =
  (...values: string[]): Step =>
  (zk) =>
    zk.setFlags([zk.target], ...values);
export const client =
  (commands = '', port = 2181): Step =>
  (zk) =>
    zk.startClient([zk.target], commands, port);

export const clearData = inData('rm -r version-2');
export const restoreMyid: Step = (zk) => zk.inData(zk.target, `echo ${zk.target} > myid`);
export const resizeDisk = (size: string): Step => inData(`mount -o remount,size=${size} "$PWD"`);
/** `cat` fails when the volume is full. */
export const fillDisk = inData('! cat /dev/zero > backup.tar');

/** Overwrites four bytes in each file that `command` lists. */
export const overwrite =
  (command: string, offset: (bytes: Buffer) => number): Step =>
  (zk) => {
    for (const name of zk.inData(zk.target, command).trim().split('\n')) {
      const path = `${hostFolder(zk.target)}/data/${name}`;
      const bytes = readFileSync(path);
      bytes.write('\x7fBAD', offset(bytes), 'latin1');
      writeFileSync(path, bytes);
    }
  };

export const forgetName = (zk: Ensemble, hosts: readonly number[], forgotten: number | null): void => {
  const lines =
    forgotten === null ? hostsFile : hostsFile.replace(new RegExp(`.* ${hostName(forgotten)}\n`), '');
  for (const host of hosts) zk.writeConf(host, 'hosts', `127.0.0.1 localhost\n${lines}`);
};

/** Drops every packet between the target and a port of its peers, in both roles. */
export const dropPort =
  (port: number): Step =>
  (zk) => {
    for (const side of ['src', 'dst'])
      restrictTraffic([`${side} ${address(zk.target)}`, `dport ${port} 0xffff`]);
  };

/** Moves the server list to a dynamic configuration file. */
export const useDynamicFile = (zk: Ensemble, hosts: readonly number[], members: readonly number[]): void => {
  const lines = members.map((id) => `server.${id}=${peerLine(id)}:participant;${address(id)}:2181\n`);
  for (const host of hosts) {
    zk.writeConf(host, 'zoo.cfg.dynamic', lines.join(''));
    zk.configure([host], {
      ...Object.fromEntries(zk.ids.map((id) => [`server.${id}`, null])),
      reconfigEnabled: 'true',
      standaloneEnabled: 'false',
      dynamicConfigFile: `${conf}/zoo.cfg.dynamic`,
    });
    shell(`chmod -R a+w ${hostFolder(host)}/conf`);
  }
};

interface Certificate {
  readonly authority?: 'ca' | 'other-ca';
  /** The host that the certificate names. */
  readonly subject?: number;
  readonly days?: number;
}

export function issueCertificate(
  host: number,
  { authority = 'ca', subject = host, days = 365 }: Certificate = {},
): void {
  const newKey = '-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes';
  const folder = `${hostFolder(host)}/conf`;
  shell(
    `for ca in ca other-ca; do [ -f $ca.pem ] || openssl req -x509 ${newKey} -subj /CN=$ca -keyout $ca.key -out $ca.pem; done
    openssl req ${newKey} -subj /CN=${hostName(subject)} -keyout key.pem \
      -addext subjectAltName=DNS:${hostName(subject)},IP:${address(subject)} |
      openssl x509 -req -copy_extensions copy -days ${days} -CA ${authority}.pem -CAkey ${authority}.key > cert.pem
    cat key.pem cert.pem > ${folder}/keystore.pem; cat ca.pem > ${folder}/truststore.pem`,
    '/srv',
  );
}

const stores = (prefix: string) => ({
  [`${prefix}.keyStore.location`]: `${conf}/keystore.pem`,
  [`${prefix}.trustStore.location`]: `${conf}/truststore.pem`,
});
const netty = { serverCnxnFactory: 'org.apache.zookeeper.server.NettyServerCnxnFactory' };
export const useNetty = setAll(netty);

export const quorumTls =
  (ofTarget: Certificate): Step =>
  (zk) => {
    for (const id of zk.ids) issueCertificate(id, id === zk.target ? ofTarget : {});
    zk.configure(zk.ids, { sslQuorum: 'true', ...stores('ssl.quorum') });
  };

/** Opens port 2281 for TLS. With null, the client does not use TLS. */
export const clientTls =
  (ofClient: Certificate | null, ofServer: Certificate = {}): Step =>
  (zk) => {
    issueCertificate(zk.target, ofServer);
    zk.configure([zk.target], { secureClientPort: 2281, ...netty, ...stores('ssl') });
    if (ofClient === null) return;
    issueCertificate(clientHost, ofClient);
    const socket = 'org.apache.zookeeper.ClientCnxnSocketNetty';
    const properties = { 'client.secure': 'true', clientCnxnSocket: socket, ...stores('ssl') };
    zk.setFlags(
      [clientHost],
      ...Object.entries(properties).map(([key, value]) => `-Dzookeeper.${key}=${value}`),
    );
  };

function writeJaas(zk: Ensemble, host: number, sections: Readonly<Record<string, string>>): void {
  const module = 'org.apache.zookeeper.server.auth.DigestLoginModule';
  const lines = Object.entries(sections).map(
    ([name, options]) => `${name} { ${module} required ${options}; };\n`,
  );
  zk.writeConf(host, 'jaas.conf', lines.join(''));
  zk.setFlags([host], `-Djava.security.auth.login.config=${conf}/jaas.conf`);
}

/** The other servers' password is `right`. */
export const quorumSasl =
  (ofTarget: string): Step =>
  (zk) => {
    const switches = ['enableSasl', 'learnerRequireSasl', 'serverRequireSasl'];
    zk.configure(zk.ids, Object.fromEntries(switches.map((name) => [`quorum.auth.${name}`, 'true'])));
    for (const id of zk.ids) {
      const password = id === zk.target ? ofTarget : 'right';
      writeJaas(zk, id, {
        QuorumServer: `user_peer="${password}"`,
        QuorumLearner: `username="peer" password="${password}"`,
      });
    }
  };

/** The server accepts the user `app` with the password `right`. */
export const clientSasl =
  (user: string, password: string): Step =>
  (zk) => {
    zk.configure(zk.ids, { 'authProvider.1': 'org.apache.zookeeper.server.auth.SASLAuthenticationProvider' });
    for (const id of zk.ids) writeJaas(zk, id, { Server: 'user_app="right"' });
    writeJaas(zk, clientHost, { Client: `username="${user}" password="${password}"` });
  };

/** Connects to a port of every server, sends `text` and closes the connection. */
export const probe =
  (port: number, text = ''): Step =>
  async (zk) => {
    for (const id of [...zk.ids, ...zk.ids]) {
      const socket = connect(port, address(id));
      await once(socket, 'connect');
      // The server may reset the connection.
      socket
        .on('error', () => socket.destroy())
        .resume()
        .end(text);
      await sleep(200);
    }
  };
