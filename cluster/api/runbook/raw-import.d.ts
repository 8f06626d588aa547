/** Vite bundles this import as text. */
declare module '*.sh?raw' {
  const source: string;
  // biome-ignore lint/style/noDefaultExport: Vite defines the shape of this module.
  export default source;
}
