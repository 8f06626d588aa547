// `npm run gallery`: serves the UI component gallery with hot reload.
import { join } from 'node:path';
import { createServer } from 'vite';
import { rendererConfig, repositoryRoot } from './make.js';

const server = await createServer({
  ...(await rendererConfig(join(repositoryRoot, 'dist/gallery'))),
  configFile: false,
  server: { host: '127.0.0.1', fs: { allow: [repositoryRoot] } },
});
await server.listen();
console.log(`${server.resolvedUrls?.local[0]}gallery/`);
