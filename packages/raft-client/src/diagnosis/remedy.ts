import { hostOfReplica } from '@lolraft/raft-core/client/internal';

type Command = `raftctl ${string}`;

/** What to do about a problem. */
export interface Remedy {
  /** Quotes the command, and says when to run it. */
  readonly advice: string;
  /** Undefined if the work is outside lol, as on a disk or a network. */
  readonly command: Command | undefined;
}

export function byCommand(command: Command, before = 'run', after = ''): Remedy {
  return { advice: `${before} "${command}"${after}`.trimStart(), command };
}

export function byHand(advice: string): Remedy {
  return { advice, command: undefined };
}

/** For a text of an app or of another node, which has its own advice. */
export function asStated(text: string): Remedy {
  const [, args] = /"raftctl ([^"]+)"/.exec(text) ?? [];
  return { advice: '', command: args === undefined ? undefined : `raftctl ${args}` };
}

/** A recovery splits the cluster if the nodes are only cut off. So it comes last, and without the flag of consent. */
export function majorityRemedy(down: readonly string[], withoutData: readonly string[], flags = ''): Remedy {
  const steps = [
    ...(down.length === 0 ? [] : [`restart or reconnect ${down.join(', ')}`]),
    ...(withoutData.length === 0 ? [] : [`restart ${withoutData.join(', ')} with the former data, if it still exists`]),
  ];
  return byCommand(
    `raftctl recover ${[...down, ...withoutData].map((id) => `--host ${hostOfReplica(id)}`).join(' ')}${flags}`,
    `${steps.join(', and ')}. Only for ${withoutData.length === 0 ? 'nodes that are' : 'data that is'} lost for good:`,
    // An archive has only the group `main`, which needs no flag.
    ` (unsafe${flags === '' ? ', and restoring an archive may lose less' : ''}: read docs/runbooks/losing-a-majority.md)`,
  );
}
