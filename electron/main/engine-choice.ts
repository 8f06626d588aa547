/** The engine, ZooKeeper and Java that the user chose in the app, and the options that follow from them. */

import { join } from 'node:path';
import { z } from 'zod';
import { engineName } from '#api/engine/engine-schemas.ts';
import { defaultEngine, type EngineName } from '#api/engine/engines.ts';
import type { UpOptions } from '#cli/ensemble/up.ts';
import { JsonFile } from '#control/console-server/preferences/json-file.ts';
import {
  defaultDataFolder,
  type HostContext,
  namedDataFolder,
  stateFolder,
} from '#control/console-server/state-folder.ts';
import { engineChoiceKind } from '#migrations/home.ts';

const storedChoice = z.object({
  engine: engineName.default(defaultEngine),
  zookeeperHome: z.string().optional(),
  fetch: z.boolean().optional(),
  javaHome: z.string().optional(),
});

/** Empty to search for an installation. */
export type InstallationChoice = Pick<UpOptions, 'zookeeperHome' | 'fetch'>;

export class EngineChoice {
  readonly #launch: UpOptions;
  readonly #context: HostContext;
  readonly #file: JsonFile<z.infer<typeof storedChoice>>;
  /** Chosen since the start. It takes precedence over the command line. */
  #installation: InstallationChoice | null = null;
  #updateJavaHome: (() => void) | undefined;

  /** `launch` holds the options on the command line. */
  constructor(launch: UpOptions, context: HostContext) {
    this.#launch = launch;
    this.#context = context;
    this.#file = new JsonFile(join(stateFolder(context), 'engine.json'), {
      ...engineChoiceKind,
      schema: storedChoice,
    });
  }

  /** Whether the window shows the default data folder of either engine, rather than a named one. */
  get usesDefaultFolders(): boolean {
    return this.#launch.data === undefined && namedDataFolder(this.#context) === null;
  }

  /** The engine of the last switch, unless the command line names an engine or a data folder. */
  rememberedEngine(): EngineName | null {
    return this.usesDefaultFolders && this.#launch.engine === undefined ? this.#file.read().engine : null;
  }

  installation(): InstallationChoice {
    const isNamed = this.#launch.zookeeperHome !== undefined || this.#launch.fetch === true;
    const { zookeeperHome, fetch } = this.#installation ?? (isNamed ? this.#launch : this.#file.read());
    return fetch === true ? { fetch } : zookeeperHome === undefined ? {} : { zookeeperHome };
  }

  /** Without an engine, the data folder determines it. */
  launchOptions(engine: EngineName | null): UpOptions {
    const { zookeeperHome: _home, fetch: _fetch, ...options } = this.#launch;
    return { ...options, ...this.installation(), ...(engine === null ? {} : { engine }) };
  }

  /** The other options describe the ensemble that the app started with, so only the ports carry over. */
  defaultFolderOptions(engine: EngineName): UpOptions {
    const { clientPort, consolePort, open } = this.#launch;
    const env = { ...this.#context.env, MUSTER_DATA: undefined };
    const data = defaultDataFolder({ ...this.#context, env }, engine);
    return {
      ...(clientPort === undefined ? {} : { clientPort }),
      consolePort,
      open,
      data,
      engine,
      ...this.installation(),
    };
  }

  rememberEngine(engine: EngineName): void {
    this.#file.update((stored) => ({ ...stored, engine }));
  }

  rememberInstallation(installation: InstallationChoice): void {
    this.#installation = installation;
    this.#file.update(({ engine, javaHome }) => ({ engine, javaHome, ...installation }));
  }

  get hasChosenJava(): boolean {
    return this.#file.read().javaHome !== undefined;
  }

  /** Keeps `JAVA_HOME` in `env` equal to the chosen Java, or to its present value while there is no choice. */
  applyJava(env: NodeJS.ProcessEnv): void {
    const inherited = env['JAVA_HOME'];
    this.#updateJavaHome = () => {
      const home = this.#file.read().javaHome ?? inherited;
      if (home === undefined) delete env['JAVA_HOME'];
      else env['JAVA_HOME'] = home;
    };
    this.#updateJavaHome();
  }

  /** Undefined removes the choice. */
  rememberJava(javaHome: string | undefined): void {
    this.#file.update((stored) => ({ ...stored, javaHome }));
    this.#updateJavaHome?.();
  }
}
