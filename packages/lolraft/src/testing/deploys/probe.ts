import type { Context, DeclaredApp } from '@lolraft/app';
import type { Call } from './used-calls.js';

/** Says how a call of old code fails on migrated data, such as `reads state.fee`. Undefined if it works. */
export type Probe = (call: Call) => Promise<string | undefined>;

type AppFunction = (state: unknown, input: unknown, context: Partial<Context>) => unknown;

export function functionOf(app: DeclaredApp, { kind, name }: Call): AppFunction | undefined {
  const functions = kind === 'command' ? app.commands : app.queries;
  return Object.hasOwn(functions, name) ? (functions[name] as AppFunction) : undefined;
}

/** The app, with `around` in place of the function of a call. */
export function intercept(
  app: DeclaredApp,
  call: Call,
  around: (run: () => unknown, state: unknown) => unknown,
): DeclaredApp {
  const part = call.kind === 'command' ? 'commands' : 'queries';
  const replaced: AppFunction = (state, input, context) => {
    // The codec would refuse an object with `Traps` as the input of a timer or an effect.
    const copying = Object.entries(context).map(([name, value]: [string, unknown]) => [
      name,
      typeof value === 'function'
        ? (...all: unknown[]): unknown => Reflect.apply(value, context, structuredClone(all))
        : value,
    ]);
    return around(() => functionOf(app, call)?.(state, input, Object.fromEntries(copying) as Context), state);
  };
  return { ...app, [part]: { ...app[part], [call.name]: replaced } };
}
