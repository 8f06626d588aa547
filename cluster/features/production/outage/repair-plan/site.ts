/** Where and how one server runs. */
import type { DeploymentName, SupervisorName } from '#api/outage/repair-plan.ts';
import type { Deployment } from './deployments.ts';

export interface ServerProcess {
  /** The options of its JVM. A value that may be secret is replaced. */
  readonly flags: readonly string[];
  readonly user: string | undefined;
  /** The process's unit or its parent process, if it has either. */
  readonly supervisor: string | undefined;
}

/** What a collection has observed about the next start. */
export interface StartFacts {
  /** The path or the name that each failed check concerns. */
  readonly failed: {
    readonly [Kind in
      | 'volume'
      | 'java'
      | 'user'
      | 'script'
      | 'configuration'
      | 'folder'
      | 'permissions'
      | 'readOnly']?: string | undefined;
  };
  /** The environment in which the check has found the flags of its start script. */
  readonly launcher?: 'env' | 'with_profile' | undefined;
  readonly freeBytes: number | undefined;
  readonly process: ServerProcess | undefined;
  /** How a new process should run: as the first one in the evidence, or else as all running peers do. */
  readonly expected: ServerProcess | undefined;
}

/** An undefined value is unknown. No value can be read as an option or change a terminal, but all need quoting. */
export interface Site {
  readonly id: number | null;
  /** Names its archive. */
  readonly name: string;
  /** In a rehearsal: the server of which it is a copy. */
  readonly original?: { readonly id: number | null; readonly name: string } | undefined;
  readonly host: string | undefined;
  /** What `uname -n` printed on it. */
  readonly hostName: string | undefined;
  readonly pid: string | undefined;
  readonly isLocal: boolean;
  readonly sharesHost: boolean;
  readonly usesSudo: boolean;
  readonly deploymentName: DeploymentName | null;
  readonly deployment: Deployment | undefined;
  readonly supervisor: SupervisorName | 'engine';
  readonly engineFolder: string | undefined;
  readonly home: string | undefined;
  readonly config: string | undefined;
  /** The paths through which it was started, with their links. `home` and `config` are the targets of those. */
  readonly startPaths?: { readonly [Kind in 'script' | 'config' | 'folder']: string | undefined } | undefined;
  /** The init script that starts and stops the server instead of `zkServer.sh`. It runs as root. */
  readonly initScript?: string | undefined;
  readonly dataDir: string | undefined;
  readonly dataLogDir: string | undefined;
  /** Each assignment of these two in `config`, as `name=value`. */
  readonly folderSettings: readonly string[];
  readonly user: string | undefined;
  readonly unit: string | undefined;
  /** The running units that depend on `unit`. */
  readonly dependentUnits?: readonly string[] | undefined;
  /** A supervisor that Muster does not drive: the parent of this server or of a peer, or a file that starts it. */
  readonly otherSupervisor?: string | undefined;
  readonly start?: StartFacts | undefined;
  readonly namespace: string | undefined;
  /** How the operator has reached it, if that differs from `host`. */
  readonly ssh?: { readonly destination: string; readonly port: string | undefined } | undefined;
  /** The Docker or Kubernetes context. */
  readonly context?: string | undefined;
  /** The Docker container if it differs from `name`, or the container within the pod. */
  readonly container?: string | undefined;
  /** The pod, if it differs from `name`. */
  readonly pod?: string | undefined;
  /** Neither a process nor a log shows that its pod exists. */
  readonly mayBeAbsent?: boolean;
  /** The client port as it is reached from its own host. */
  readonly client: {
    readonly host: string;
    readonly port: string;
    readonly isLoopbackOnly: boolean;
    /** With `client.portUnification`, the plaintext port also accepts TLS. */
    readonly mayUseTls?: boolean;
  };
  /** The address of `secureClientPort`. `isOnly` means that the server has no plaintext client port. */
  readonly secureClient?:
    | { readonly host: string; readonly port: string; readonly isOnly: boolean }
    | undefined;
  /** The addresses on which its process listens. */
  readonly listeners?: readonly { readonly address: string; readonly port: number }[] | undefined;
  /** `initLimit` × `tickTime`. */
  readonly initLimitMs?: number | undefined;
}

export const isContainer = ({ supervisor }: Site): boolean =>
  supervisor === 'docker' || supervisor === 'kubernetes';

/** A container's host name resolves only in its own network, so `--connection` names the container itself. */
export function containerSource({
  supervisor,
  name,
  namespace = 'NAMESPACE',
  pod,
  container,
  context,
  client,
}: Site): string {
  const isPod = supervisor === 'kubernetes';
  const parameters = [
    `client=${client.host}:${client.port}`,
    context && `context=${context}`,
    isPod && container && `container=${container}`,
  ];
  const address = isPod ? `k8s://${namespace}/${pod ?? name}` : `docker://${container ?? name}`;
  return `${address}?${parameters.filter(Boolean).join('&')}`;
}
