/** Installs a no-op canvas in the test DOM. */
export function giveCanvas(): void {
  const paper = new Proxy<Record<string, unknown>>(
    { measureText: () => ({ width: 0 }) },
    { get: (known, name) => (typeof name === 'string' ? known[name] : undefined) ?? (() => undefined) },
  );
  Object.defineProperty(HTMLCanvasElement.prototype, 'getContext', {
    configurable: true,
    value: () => paper,
  });
  Reflect.set(globalThis, 'Path2D', BlankPath);
}

class BlankPath {
  readonly rect = nothing;
  readonly moveTo = nothing;
  readonly lineTo = nothing;
  readonly arc = nothing;
  readonly closePath = nothing;
  readonly addPath = nothing;
}

function nothing(): undefined {
  return undefined;
}
