import { fork, type ChildProcess, type ForkOptions } from 'node:child_process';
import { once } from 'node:events';

const started = new Set<ChildProcess>();

/** Starts a program; its lines of output are messages. */
export function startChild(file: string, args: readonly string[], options: ForkOptions = {}): ChildProcess {
  const child = fork(file, args, {
    stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
    ...options,
  });
  started.add(child);
  child.once('exit', () => started.delete(child));
  return child;
}

/** Ends whatever a failed test has left running. */
export async function endChildren(): Promise<void> {
  for (const child of [...started]) {
    child.kill('SIGKILL');
    await ended(child);
  }
}

/** Resolves with how the process ended. */
export async function ended(child: ChildProcess): Promise<{ code: number | null; signal: NodeJS.Signals | null }> {
  if (child.exitCode === null && child.signalCode === null) await once(child, 'exit');
  return { code: child.exitCode, signal: child.signalCode };
}

export async function nextMessage<T>(child: ChildProcess): Promise<T> {
  const gone = once(child, 'exit').then(() => Promise.reject(new Error('the child has ended')));
  const [message] = (await Promise.race([once(child, 'message'), gone])) as [T];
  return message;
}
