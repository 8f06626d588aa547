/** Vite bundles these imports as text. */
declare module '*.java?raw' {
  const source: string;
  // biome-ignore lint/style/noDefaultExport: Vite defines the shape of this module.
  export default source;
}

declare module '*.sh?raw' {
  const source: string;
  // biome-ignore lint/style/noDefaultExport: Vite defines the shape of this module.
  export default source;
}

declare module '*.py?raw' {
  const source: string;
  // biome-ignore lint/style/noDefaultExport: Vite defines the shape of this module.
  export default source;
}
