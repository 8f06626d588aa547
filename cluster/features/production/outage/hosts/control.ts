/** The functions of a host that can change its server. The layer check lets only the runner use them. */
import { assert } from '#base/assert.ts';
import type { CommandResult, Host, HostContainer } from './host.ts';

export interface ScriptRequest {
  /** The script for a POSIX shell. */
  readonly script: string;
  /** A script for `files` also runs while a container is stopped. A script for `server` needs the running container. */
  readonly place: 'files' | 'server';
  /** On a host: the user that must run it, with sudo if that is not the login. By default, the one that collects. */
  readonly user?: string | undefined;
  /** The script changes nothing and transfers no data, so it must end within `probeSecondsMax`. */
  readonly isProbe?: boolean;
  /** Local files that form its standard input. */
  readonly input?: readonly string[] | undefined;
  /** Consumes its standard output, which is then not part of the result. */
  readonly read?: (chunks: AsyncIterable<Buffer>) => Promise<void>;
}

/** Stops and starts a container. On a host, the scripts of the plan do that. Each operation can be repeated. */
export interface ContainerControl extends HostContainer {
  /** Stops the container, and keeps the platform from restarting it. */
  stop(): Promise<CommandResult>;
  start(): Promise<CommandResult>;
}

export interface ControlledHost extends Host {
  readonly container: ContainerControl | null;
  run(request: ScriptRequest): Promise<CommandResult>;
}

export function controlOf(host: Host): ControlledHost {
  assert('run' in host, 'the host can run scripts');
  return host as ControlledHost;
}
