import { mutantsOf, type Mutant } from '../../mutant.js';

const cli = mutantsOf('apps/lock/src/cli');
const CODE = 'lock run: the exit code is that of the command';
const SIGNALS = 'lock run: signals are forwarded to the command';
const LOST = 'lock run: the command ends when the lock is lost';
const DESCENDANTS = 'lock run: the lock outlasts the processes of the command';

/** Faults of `lock run` and `lock elect`. */
export const LOCK_RUN: readonly Mutant[] = [
  cli(
    'an-exit-code-is-not-passed-through',
    CODE,
    'run-holding',
    'return child.ended;',
    'return (await child.ended) === 0 ? 0 : 1;',
  ),
  cli(
    'command-killed-by-a-signal-succeeds',
    CODE,
    'child',
    'resolve(signal === null ? (code ?? 1) : exitCodeOf(signal));',
    'resolve(code ?? 0);',
  ),
  cli(
    'signal-is-not-forwarded',
    SIGNALS,
    'interruptions',
    "    this.#child.signal(signal, signal === 'SIGINT' || signal === 'SIGQUIT');\n",
    '',
  ),
  cli(
    'a-signal-is-forgotten-while-the-command-begins',
    SIGNALS,
    'interruptions',
    '    if (this.#first !== undefined) child.signal(this.#first);\n',
    '',
  ),
  cli('a-command-begins-after-its-signal', SIGNALS, 'run-holding', '  interruptions.signal.throwIfAborted();\n', ''),
  cli('a-command-goes-on-without-its-lock', LOST, 'run-holding', '      child.terminate();\n', ''),
  cli('a-stubborn-command-goes-on-without-its-lock', LOST, 'process-tree', "this.signal('SIGKILL')", 'this.signal()'),
  cli(
    'command-succeeds-after-losing-its-lock-in-a-pause',
    LOST,
    'run-holding',
    'const isLost = !lock.isHeld;',
    'const isLost = lock.signal.aborted;',
  ),
  cli(
    'lock-is-not-released-after-the-command',
    'lock run: the lock is free when the command has ended',
    'run-holding',
    'await lock.release({ signal: interruptions.signal })',
    'await Promise.resolve()',
  ),
  cli('lock-is-released-before-the-descendants-end', DESCENDANTS, 'child', '    await this.#ending;\n', ''),
  cli('an-orphan-outlives-its-lock', DESCENDANTS, 'process-tree', 'isMarked || pid', 'pid'),
  cli('a-command-outlives-lock-run', DESCENDANTS, 'watcher', 'detached: true', 'detached: false'),
];
