/**
 * Under `npm run dev`, Vite serves the console's files with hot reload. Every console server forwards to it, so
 * drills and connections keep their own origins and tokens.
 */
import { get, type IncomingMessage, type ServerResponse } from 'node:http';

/** Set by the bundler. A production build ignores the environment variable. */
declare const MUSTER_IS_DEVELOPMENT: boolean | undefined;

export const vitePort =
  typeof MUSTER_IS_DEVELOPMENT === 'boolean' && MUSTER_IS_DEVELOPMENT
    ? process.env['MUSTER_VITE_PORT']
    : undefined;

const timeoutMs = 120_000;

export function forwardToVite({ url: path, headers }: IncomingMessage, response: ServerResponse): void {
  const signal = AbortSignal.timeout(timeoutMs);
  get({ host: '127.0.0.1', port: vitePort, path, headers, signal }, (file) => {
    response.writeHead(file.statusCode ?? 502, file.headers);
    file.on('error', (error) => response.destroy(error)).pipe(response);
  }).on('error', (error) => {
    if (response.headersSent) response.destroy(error);
    else response.writeHead(502).end(`Vite did not respond: ${error.message}. Run \`npm run dev\` again.\n`);
  });
}
