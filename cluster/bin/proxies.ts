/** The process that runs the proxies of one ZooKeeper ensemble. It exits when the supervisor disconnects. */

import { noMemberFaults } from '#api/faults/definition/member-faults.ts';
import { assert, unreachable } from '#base/assert.ts';
import { ok } from '#base/result.ts';
import type {
  ProxyMessage,
  ProxyRequest,
  ProxyResponse,
} from '#control/drivers/zookeeper/network/proxy-messages.ts';
import { ServerNetwork } from '#control/drivers/zookeeper/network/server-network.ts';
import { ServerPorts } from '#control/drivers/zookeeper/server-ports.ts';
import { memberExitCodes } from '#engine/member/exit-codes.ts';
import { connectParent } from '#engine/member/protocol/parent.ts';

let network: ServerNetwork | null = null;
const parent = connectParent<ProxyRequest, ProxyMessage>({
  // The supervisor has validated the ports and the faults.
  parse: (value) => ok(value as ProxyRequest),
  message: (message) => void execute(message).then((response): unknown => parent?.send(response)),
  invalidMessage: exitWithError,
  disconnected: () => process.exit(memberExitCodes.stopped),
});
if (parent === null)
  exitWithError('This program is started by a supervisor: run `muster up --engine zookeeper`.');
// Ctrl-C reaches the whole process group; the supervisor coordinates the shutdown.
process.on('SIGINT', () => undefined);
process.on('SIGHUP', () => undefined);

async function execute(message: ProxyRequest): Promise<ProxyResponse> {
  const { request } = message;
  if (message.kind === 'configure') {
    network = new ServerNetwork(message.members, new ServerPorts(message.ports), (traffic): unknown =>
      parent?.send({ traffic }),
    );
    return { request };
  }
  assert(network !== null, 'the proxies are not configured', { kind: message.kind });
  switch (message.kind) {
    case 'serverStarted':
    case 'serverExited':
      network[message.kind](message.id);
      return { request };
    case 'serverReady':
      await network.serverReady(message.id, message.targetPort);
      return { request };
    case 'setFaults':
      network.setFaults((id) => message.faults[id] ?? noMemberFaults);
      return { request };
    case 'readLinks':
      return { request, links: network.linksOf(message.id) };
    default:
      return unreachable(message);
  }
}

function exitWithError(problem: string): never {
  process.stderr.write(`${problem}\n`);
  process.exit(memberExitCodes.misused);
}
