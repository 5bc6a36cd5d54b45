import { InvalidArgumentError } from '@lolraft/raft-core/client/internal';

/** Whether the value has the shape that releases before 0.5.0 ran as a class app. Every function inherits `apply`. */
function isClassApp(value: unknown): value is object {
  const { apply } = Object(value) as { readonly apply?: unknown };
  return typeof apply === 'function' && apply !== Function.prototype.apply;
}

/** The expression that creates the app, such as `new Bank()`. */
function creationOf(app: object): string {
  const name = (app.constructor as { readonly name?: string } | undefined)?.name ?? '';
  return ['', 'Object', 'Function'].includes(name) ? 'createApp()' : `new ${name}()`;
}

/**
 * Refuses an instance of a class app, with the declaration that keeps its data. Any other value passes.
 * @param caller the public function that got the app, such as `start`.
 * @throws {InvalidArgumentError}
 */
export function refuseClassApp(caller: string, app: unknown): void {
  if (!isClassApp(app)) return;
  const creation = creationOf(app);
  const lines = [
    `${caller} does not run class apps. Declare the app, and keep the class unchanged to read its data:`,
    '  const app = defineApp({',
    "    name: 'my-app',",
    `    previous: classApp(() => ${creation}),`,
    '    migrate: (old) => old,',
    `    state: () => ${creation}.state,`,
    '    commands: { /* a function (state, input) for each kind of command of apply */ },',
    '    queries: { /* a function (state, input) for each kind of query */ },',
    '  });',
  ];
  // A `RaftApp` has the same methods as a class app with its own snapshots.
  if ('install' in app) lines.push(`If it is a RaftApp, pass a function that makes it: app: () => ${creation}`);
  throw new InvalidArgumentError(lines.join('\n'));
}
