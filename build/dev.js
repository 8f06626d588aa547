// `npm run dev`: runs `muster up` from the development build, and serves its consoles with hot reload.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer as createHttpServer } from 'node:http';
import { join } from 'node:path';
import { createServer } from 'vite';
import { buildFolders, make, rendererConfig, repositoryRoot } from './make.js';
import { checkoutCommand } from './run.js';

await make({ only: ['node'], mode: 'development' });

// Pages come through the console servers, but connect to this port directly for updates.
const http = createHttpServer().listen(0, '127.0.0.1');
await once(http, 'listening');
const { port } = /** @type {import('node:net').AddressInfo} */ (http.address());
const vite = await createServer({
  ...(await rendererConfig(join(buildFolders.development, 'renderer'))),
  configFile: false,
  clearScreen: false,
  logLevel: 'warn',
  cacheDir: join(repositoryRoot, '.cache/vite'),
  server: {
    middlewareMode: true,
    hmr: { server: http, clientPort: port },
    fs: {
      allow: ['renderer', 'cluster', 'electron', 'node_modules', '.cache/vite'].map((name) =>
        join(repositoryRoot, name),
      ),
    },
  },
});
http.on('request', vite.middlewares);

// The instance has its own process, so that compiling never delays the traffic in its proxies.
const program = join(buildFolders.development, 'node/muster.js');
const instance = spawn(process.execPath, [program, 'up', ...process.argv.slice(2)], {
  stdio: 'inherit',
  env: {
    MUSTER_COMMAND: checkoutCommand(program),
    ...process.env,
    MUSTER_VITE_PORT: String(port),
    NODE_OPTIONS: `${process.env['NODE_OPTIONS'] ?? ''} --enable-source-maps`,
  },
});
for (const signal of /** @type {const} */ (['SIGINT', 'SIGTERM', 'SIGHUP']))
  process.on(signal, () => instance.kill(signal));
process.on('exit', () => instance.kill());
const [code] = await once(instance, 'exit');
await vite.close();
process.exit(code ?? 1);
