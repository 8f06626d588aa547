// Preloaded into Electron's installer: reports the progress of its `fetch` to electron-download.js.

/** @param {object} event @returns {Promise<unknown>} */
const report = (event) => new Promise((resolve) => process.send?.(event, resolve));
const originalFetch = globalThis.fetch;

globalThis.fetch = async (input, init) => {
  await report({ kind: 'request' });
  const response = await originalFetch(input, init).catch(async (error) => {
    // The installer would print only "fetch failed".
    await report({ kind: 'error', reason: error.cause?.message || error.cause?.code || error.message });
    throw error;
  });
  if (!response.ok || response.body === null) return response;
  const totalBytes = Number(response.headers.get('content-length'));
  let bytes = 0;
  const counter = new TransformStream({
    async transform(chunk, controller) {
      bytes += chunk.length;
      controller.enqueue(chunk);
      await report({ kind: 'progress', bytes, totalBytes });
    },
    flush: () => void report({ kind: 'downloaded' }),
  });
  return new Response(response.body.pipeThrough(counter), response);
};
