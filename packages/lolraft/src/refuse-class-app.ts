import { InvalidArgumentError } from '@lolraft/raft-core/client/internal';

/** Whether the value has the shape that releases before 0.5.0 ran as a class app. Every function inherits `apply`. */
function isClassApp(value: unknown): value is object {
  const { apply } = Object(value) as { readonly apply?: unknown };
  return typeof apply === 'function' && apply !== Function.prototype.apply;
}

/**
 * The refusal of a class app, with the declaration that keeps its data.
 * @param creation the expression that creates the app, such as `new Bank()`.
 * @param ifRaftApp what to do instead for a `RaftApp`, if the caller may have meant one.
 */
export function classAppError(caller: string, creation: string, ifRaftApp?: string): InvalidArgumentError {
  const lines = [
    `${caller} takes no class app. Declare the app, and keep the class unchanged to read its data:`,
    '  const app = defineApp({',
    "    name: 'my-app',",
    `    previous: classApp(() => ${creation}),`,
    '    migrate: (old) => ({ data: old }),',
    `    state: () => ({ data: ${creation}.state }),`,
    '    commands: { /* a function (state, input) for each kind of command */ },',
    '    queries: { /* a function (state, input) for each kind of query */ },',
    '  });',
    'Start the nodes with the same cluster, members and folder. Then deploy clients with connect(app, addresses).',
    'Once migrate has run, old clients are refused, and there is no way back: read docs/reference/old-data.md first.',
  ];
  if (ifRaftApp !== undefined) lines.push(`For a RaftApp, ${ifRaftApp}`);
  return new InvalidArgumentError(lines.join('\n'));
}

/**
 * Refuses an instance of a class app. Any other value passes.
 * @param caller the public function that got the app, such as `start`.
 * @throws {InvalidArgumentError}
 */
export function refuseClassApp(caller: string, app: unknown): void {
  if (!isClassApp(app)) return;
  const name = (app.constructor as { readonly name?: string } | undefined)?.name ?? '';
  const creation = ['', 'Object', 'Function'].includes(name) ? 'createApp()' : `new ${name}()`;
  // A `RaftApp` has the same methods as a class app with its own snapshots.
  const ifRaftApp = 'install' in app ? `pass a function that makes it to start: app: () => ${creation}` : undefined;
  throw classAppError(caller, creation, ifRaftApp);
}
