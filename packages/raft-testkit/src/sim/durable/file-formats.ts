import { type AppliedState, CorruptionError } from '@lolraft/raft-core';
import type { SimState } from '../workload/sim-state.js';
import type { FileAccess, SimFile, StoredCommand } from './sim-files.js';

/** How the simulated app keeps its state in files. No method syncs. */
export interface FileFormat {
  readonly applied?: AppliedState;
  install(state: SimState): void;
  /** `state` includes the command. */
  append(command: StoredCommand, state: SimState): void;
  /** Returns the text that `open` needs. */
  checkpoint(state: SimState): string;
  recorded(index: number): void;
  /** @throws {CorruptionError} */
  open(checkpoint: string): SimState;
}

const DATABASE = 'database';
/** A checkpoint begins a new segment after this many commands. */
const SEGMENT_COMMANDS = 12;

function existing(files: FileAccess, name: string): SimFile {
  const file = files.read(name);
  if (file === undefined) throw new CorruptionError(`the file ${name} is missing`);
  return file;
}

/** Like a database: one file has the latest state and the recent responses. */
export function inPlaceFormat(files: FileAccess, drawId: () => string): FileFormat {
  const read = (): SimFile => existing(files, DATABASE);
  return {
    applied: {
      position() {
        const { id, commands } = read();
        const { index = 0, term = 0 } = commands.at(-1) ?? {};
        return { id, index, term };
      },
      responses: (commands) =>
        commands.map(({ index }) => {
          const stored = read().commands.find((command) => command.index === index);
          if (stored === undefined) throw new CorruptionError(`the response to entry ${index} is missing`);
          return stored.response;
        }),
    },
    install(state) {
      files.write(DATABASE, { id: drawId(), state: state.copy(), commands: [] });
    },
    append(command, state) {
      const { id, commands } = read();
      files.write(DATABASE, { id, state: state.copy(), commands: [...commands, command] });
    },
    checkpoint: () => '',
    recorded(index) {
      const file = read();
      // The last command is the position.
      const commands = file.commands.filter((command) => command.index > index || command === file.commands.at(-1));
      files.write(DATABASE, { ...file, commands });
    },
    open: () => read().state.copy(),
  };
}

/** Each segment has a state and the commands after it. A checkpoint names a segment and its length. */
export function appendOnlyFormat(files: FileAccess, drawId: () => string): FileFormat {
  let id = '';
  const beginSegment = (state: SimState): void => {
    id = drawId();
    files.write(id, { id, state: state.copy(), commands: [] });
  };
  const deleteOthers = (): void => {
    for (const name of files.copy().keys()) if (name !== id) files.write(name, undefined);
  };
  return {
    install(state) {
      beginSegment(state);
      deleteOthers();
    },
    append(command) {
      const file = existing(files, id);
      files.write(id, { ...file, commands: [...file.commands, command] });
    },
    checkpoint(state) {
      if (existing(files, id).commands.length >= SEGMENT_COMMANDS) beginSegment(state);
      return `${id} ${existing(files, id).commands.length}`;
    },
    recorded: deleteOthers,
    open(checkpoint) {
      const [name = '', length] = checkpoint.split(' ');
      const file = existing(files, name);
      if (file.commands.length < Number(length)) throw new CorruptionError(`the file ${name} is too short`);
      id = name;
      const commands = file.commands.slice(0, Number(length));
      files.write(id, { ...file, commands });
      const state = file.state.copy();
      for (const { index, payload } of commands) state.apply(index, payload);
      return state;
    },
  };
}

export const FILE_FORMATS = { inPlace: inPlaceFormat, appendOnly: appendOnlyFormat };
