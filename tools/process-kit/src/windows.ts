import { ChildProcess } from 'node:child_process';
import process from 'node:process';

/**
 * Until it is disposed, this process reports Windows as its platform, and has its rules for signals: there are no
 * process groups, a few signals kill at once, and the others are errors.
 */
export function imitateWindows(): Disposable {
  const { platform } = process;
  const kill = process.kill.bind(process);
  const killChild: unknown = Reflect.get(ChildProcess.prototype, 'kill');
  if (platform !== 'win32') {
    Object.defineProperty(process, 'platform', { value: 'win32' });
    process.kill = (pid, signal = 'SIGTERM') => {
      if (pid < 0) throw Object.assign(new Error('kill ESRCH'), { code: 'ESRCH' });
      if (![0, 'SIGINT', 'SIGQUIT', 'SIGTERM', 'SIGKILL'].includes(signal)) throw new Error(`unknown signal ${signal}`);
      return kill(pid, signal === 0 ? 0 : 'SIGKILL');
    };
    ChildProcess.prototype.kill = function (this: ChildProcess, signal) {
      return this.pid !== undefined && (this.exitCode ?? this.signalCode) === null && process.kill(this.pid, signal);
    };
  }
  return {
    [Symbol.dispose]() {
      Object.defineProperty(process, 'platform', { value: platform });
      process.kill = kill;
      Reflect.set(ChildProcess.prototype, 'kill', killChild);
    },
  };
}
