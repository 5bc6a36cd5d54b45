import { type Connection, type ConnectionOptions, runToExit, type Terminal } from '@lolraft/cli';
import { printableJson, withWaitReports } from '@lolraft/cli/internal';
import { InvalidArgumentError } from '@lolraft/raft-core';
import { printable } from '@lolraft/raft-core/internal';
import { RaftClient } from '@lolraft/raft-client';
import { withRelay } from '@lolraft/sharding/internal';
import type { Command } from 'commander';
import type { Context } from './context.js';
import { atGroupHosts } from './online/shards/group-hosts.js';

/** Options that every command has. */
export interface GlobalOptions extends ConnectionOptions {
  readonly json?: true;
}

/** One call of a command. */
export interface Call<Options = object> {
  readonly terminal: Terminal;
  readonly options: GlobalOptions & Options;
  readonly json: boolean;
  /** The group, if the user set one. */
  readonly namedGroup: string | undefined;
  /** Prints the lines, or the object with --json. */
  show(lines: () => string | readonly string[], object: () => unknown): void;
  /** Prompts for confirmation. @throws {InvalidArgumentError} without a terminal, or with --json. */
  confirm(question: string, flag: string, expected?: string): Promise<boolean>;
}

/** One call of a command that talks to a cluster. */
export interface OnlineCall<Options = object> extends Call<Options> {
  readonly client: RaftClient;
  readonly endpoints: readonly string[];
  /** The settings of the connection, for creating clients of other kinds. */
  readonly connection: Connection;
  /** The timeout, if the user set one. */
  readonly namedTimeout: number | undefined;
}

type Run<Options, Args extends readonly unknown[]> = (call: Call<Options>, ...args: Args) => Promise<number>;

/** Loads a command's action on first use, so that other commands do not load its dependencies. */
export function lazy<C, Args extends readonly unknown[]>(
  load: () => Promise<(call: C, ...args: Args) => Promise<number>>,
): (call: C, ...args: Args) => Promise<number> {
  return async (call, ...args) => (await load())(call, ...args);
}

/** Wraps the actions of one command line, and records the exit code in `code`. */
export class Calls {
  readonly #context: Context;
  code = 0;

  constructor(context: Context) {
    this.#context = context;
  }

  /** Wraps the action of a command that needs no cluster. */
  offline<Options, Args extends readonly unknown[]>(
    run: Run<Options, Args>,
  ): (...actionArgs: unknown[]) => Promise<void> {
    return async (...actionArgs) => {
      const call = this.#call<Options>(actionArgs.at(-1) as Command);
      // Commander gives the arguments, then the options and the command.
      const args = actionArgs.slice(0, -2) as unknown as Args;
      this.code = await runToExit(
        'raftctl',
        call.json,
        (line) => call.terminal.note(line),
        () => run(call, ...args),
      );
    };
  }

  /**
   * Wraps the action of a command that talks to a cluster. Long waits are reported, unless `showsNodes` is set.
   * `anyGroup` is for a command about the entire cluster: it also works after the default group was merged away.
   */
  online<Options, Args extends readonly unknown[]>(
    run: (call: OnlineCall<Options>, ...args: Args) => Promise<number>,
    { showsNodes = false, anyGroup = false }: { readonly showsNodes?: boolean; readonly anyGroup?: boolean } = {},
  ): (...actionArgs: unknown[]) => Promise<void> {
    return (...actionArgs) => {
      const command = actionArgs.at(-1) as Command;
      const isNamed = command.getOptionValueSourceWithGlobals('timeout') !== 'default';
      const action = this.offline<Options, Args>((call, ...args) =>
        atGroupHosts(
          withRelay(this.#context.connect(call.options)),
          async (connection) => {
            await using client = new RaftClient(connection);
            const { endpoints, timeout } = connection;
            const runs = (): Promise<number> =>
              run({ ...call, client, connection, endpoints, namedTimeout: isNamed ? timeout : undefined }, ...args);
            if (showsNodes || call.json) return await runs();
            return await withWaitReports(client, endpoints, (line) => call.terminal.note(`raftctl: ${line}`), runs);
          },
          anyGroup && call.namedGroup === undefined,
        ),
      );
      return action(...actionArgs);
    };
  }

  #call<Options>(command: Command): Call<Options> {
    const terminal = withoutControls(this.#context.terminal);
    const options = command.optsWithGlobals<GlobalOptions & Options>();
    const json = options.json === true;
    const isGroupNamed = command.getOptionValueSourceWithGlobals('group') !== 'default';
    return {
      terminal,
      options,
      json,
      namedGroup: isGroupNamed ? options.group : undefined,
      show(lines, object) {
        const text = json ? toJson(object()) : lines();
        for (const line of typeof text === 'string' ? [text] : text) terminal.print(line);
      },
      async confirm(question, flag, expected) {
        if (json || !terminal.canAsk)
          throw new InvalidArgumentError(`this has to be confirmed: on a terminal, or by ${flag}`);
        const reply = (await terminal.ask(question)).trim();
        return expected === undefined ? /^y(es)?$/i.test(reply) : reply === expected;
      },
    };
  }
}

/** Like `printableJson`, but writes non-finite numbers as strings. */
function toJson(value: unknown): string {
  return printableJson(value, 0, (_key, each) =>
    typeof each === 'number' && !Number.isFinite(each) ? String(each) : each,
  );
}

/** A terminal that prints no escape codes. Line feeds pass, so users' text within a line still needs `printable`. */
function withoutControls(terminal: Terminal): Terminal {
  const lines = (text: string): string => text.split('\n').map(printable).join('\n');
  return {
    print: (text) => terminal.print(lines(text)),
    note: (text) => terminal.note(lines(text)),
    progress: (line) => terminal.progress(line && printable(line)),
    ask: (question) => terminal.ask(lines(question)),
    drained: () => terminal.drained(),
    // These properties are read on demand, because accessing standard input opens it.
    get isWatched() {
      return terminal.isWatched;
    },
    get canAsk() {
      return terminal.canAsk;
    },
    get isAttended() {
      return terminal.isAttended === true;
    },
  };
}
