/** Adapts the evidence and the repairs of a local server to the proxies through which it reaches its peers. */
import type { HealthReason } from '#api/findings/health.ts';
import { replacePorts } from '#control/drivers/zookeeper/configuration.ts';
import { ServerDirectory, writeServerFile } from '#control/drivers/zookeeper/server-directory.ts';
import { peerChannels, readPorts, type ServerPorts } from '#control/drivers/zookeeper/server-ports.ts';
import type { CommandResult } from '../hosts/host.ts';

/** Runs a script, and corrects the ports of any server list that it has written. */
export async function keepingOwnPorts(
  dataFolder: string,
  member: number,
  run: () => Promise<CommandResult>,
): Promise<CommandResult> {
  const ports = readPorts(dataFolder);
  if (!ports.ok) return { exitCode: 1, output: String(ports.error.what) };
  const directory = new ServerDirectory(dataFolder, member);
  const before = directory.readConfigurationText();
  const result = await run();
  const after = directory.readConfigurationText();
  if (after !== null && after !== before)
    writeServerFile(
      directory.configurationFile,
      Buffer.from(withOwnPorts(after, member, ports.value), 'latin1'),
    );
  return result;
}

/** A repair copies the server list of a peer, which has the ports of that peer's proxies. */
export function withOwnPorts(configuration: string, member: number, ports: ServerPorts): string {
  const { ids } = ports;
  const replaced = ids.flatMap((from) =>
    ids.flatMap((to) =>
      peerChannels.map(
        (channel) => [ports.link(from, to, channel), ports.link(member, to, channel)] as const,
      ),
    ),
  );
  return replacePorts(configuration, new Map(replaced));
}

/**
 * Corrects the port probes in the result of a collection. A proxy accepts a connection even if its link is cut, whereas
 * on a real network the probe would time out.
 */
export function withCutLinks(result: string, member: number, findings: readonly HealthReason[]): string {
  return result.replace(/\b((\d+):(?:quorum|election):\d+):open\b/g, (probe, target, peer) =>
    findings.some((finding) => separates(finding, [member, Number(peer)])) ? `${target}:timeout` : probe,
  );
}

function separates(finding: HealthReason, pair: readonly number[]): boolean {
  const hasBoth = (ids: readonly number[]) => pair.every((id) => ids.includes(id));
  if (finding.kind === 'partitioned') return hasBoth(finding.groups.flat()) && !finding.groups.some(hasBoth);
  if (finding.kind === 'linkCut') return hasBoth([finding.from, finding.to]);
  return finding.kind === 'linkDown' && hasBoth(finding.members);
}
