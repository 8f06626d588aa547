/** Installs a no-op canvas in the test DOM. */
export function stubCanvas(): void {
  const context = new Proxy<Record<string, unknown>>(
    { measureText: () => ({ width: 0 }) },
    { get: (target, name) => (typeof name === 'string' ? target[name] : undefined) ?? (() => undefined) },
  );
  Object.defineProperty(HTMLCanvasElement.prototype, 'getContext', {
    configurable: true,
    value: () => context,
  });
  Reflect.set(globalThis, 'Path2D', BlankPath);
}

class BlankPath {
  readonly rect = noop;
  readonly moveTo = noop;
  readonly lineTo = noop;
  readonly arc = noop;
  readonly closePath = noop;
  readonly addPath = noop;
}

function noop(): undefined {
  return undefined;
}
