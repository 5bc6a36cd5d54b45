import { once } from 'node:events';
import path from 'node:path';
import process from 'node:process';
import { withAdvice } from '@lolraft/raft-client/internal';
import { commandProcess } from './command-process.js';
import { EXIT } from './exit.js';

/** A command's input and output: the real terminal, or a test double. */
export interface Terminal {
  /** A line of the result, to standard output. */
  print(line: string): void;
  /** Waits while standard output has backpressure. */
  drained(): Promise<void>;
  /** A diagnostic line, to standard error. */
  note(line: string): void;
  /** Whether standard error is a TTY. */
  readonly isWatched: boolean;
  /** Replaces the progress line, on a TTY only. Undefined clears it. */
  progress(line: string | undefined): void;
  /** Whether the user can be prompted. */
  readonly canAsk: boolean;
  /** Whether standard input and output are both TTYs, so that a prompt cannot block a script. */
  readonly isAttended?: boolean;
  /** Prompts the user, and returns the reply without its line ending. */
  ask(question: string): Promise<string>;
}

const START_OF_LINE = '\r\x1b[K';

export function print(line: string): void {
  commandProcess().stdout.write(`${line}\n`);
}

export const processTerminal: Terminal = {
  print,
  async drained() {
    const { stdout } = commandProcess();
    if (stdout.writableNeedDrain) await once(stdout, 'drain');
  },
  note(line) {
    commandProcess().stderr.write(`${withAdvice(line)}\n`);
  },
  get isWatched() {
    return commandProcess().stderr.isTTY === true;
  },
  progress(line) {
    const { stderr } = commandProcess();
    if (stderr.isTTY === true) stderr.write(`${START_OF_LINE}${line ?? ''}`);
  },
  get canAsk() {
    const { stdin, stderr } = commandProcess();
    return stdin.isTTY === true && stderr.isTTY === true;
  },
  get isAttended() {
    const { stdin, stdout } = commandProcess();
    return stdin.isTTY === true && stdout.isTTY === true;
  },
  async ask(question) {
    const { createInterface } = await import('node:readline/promises');
    const { stdin, stderr } = commandProcess();
    const reader = createInterface({ input: stdin, output: stderr });
    try {
      return await reader.question(question);
    } finally {
      reader.close();
    }
  },
};

/**
 * Exits if standard output cannot be written: silently if the reader has closed the pipe, as `head` does, and
 * otherwise (a full disk, for example) with a message and exit code 1.
 * @param program The prefix of the message.
 */
export function exitOnOutputError(program = path.parse(process.argv[1] ?? '').name): void {
  process.stdout.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code === 'EPIPE') process.exit();
    process.stderr.write(`${program}: standard output cannot be written: ${error.message}\n`);
    process.exit(EXIT.failed);
  });
  // An error on stderr cannot be reported anywhere, so the command continues.
  process.stderr.on('error', () => undefined);
}
