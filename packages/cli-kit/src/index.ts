// Runs a command-line program.
export { runToExit, EXIT } from './exit.js';
export { callProgram, type CommandResult } from './command-process.js';
export { completionCommand } from './completion/command.js';
export type { Terminal } from './terminal.js';

// The options that locate a cluster.
export { addConnectionOptions, connectionOf, type Connection, type ConnectionOptions } from './connection.js';

// Reads files and JSON.
export { readTextFile, parseJson, readPemFile, readTokenFile } from './input/text-file.js';
export { Fields } from './input/fields.js';
export { bytesToJson, type JsonBytes } from './json-bytes.js';
export { LocalFileError } from './local-file-error.js';

// For lol's own packages, tools and tests.
/** @internal */
export { AnyClientTransport, isGrpcAddress, SCHEMES } from './client-transport.js';
/** @internal */
export { fromEnvironment } from './input/environment.js';
/** @internal */
export { commandProcess, type CommandProcess } from './command-process.js';
/** @internal */
export { commaList } from './input/comma-list.js';
/** @internal */
export { runCommand } from './run-command.js';
/** @internal */
export { milliseconds, missingUnitNote, wholeNumber } from './input/numbers.js';
/** @internal */
export { addCommands, appProgram, isCalled, runIfCalled, type ProgramText } from './program.js';
/** @internal */
export { describeFailure, isUserFacing, type UserFacingError } from './failure.js';
/** @internal */
export { table } from './table.js';
/** @internal */
export { exitOnOutputError, print, processTerminal } from './terminal.js';
/** @internal */
export { isHealthy, responseToJson, statusTable } from './status/status-table.js';
/** @internal */
export { survey, type NodeResponse, type StatusClient, type Survey } from '@lolraft/raft-core/internal';
/** @internal */
export { bytesFromJson } from './json-bytes.js';
/** @internal */
export { appendLine, decodeText, fileNamed } from './input/text-file.js';
/** @internal */
export { withWaitReports, waitingFor, type WaitingClient } from './waits.js';
/** @internal */
export { serviceStatus } from './status/service-status.js';

// Former names.
export {
  /** @deprecated Use `UserFacingError`. */
  type UserFacingError as ToldError,
  /** @deprecated Use `isUserFacing`. */
  isUserFacing as isTold,
} from './failure.js';
export {
  /** @deprecated Use `responseToJson`. */
  responseToJson as plainAnswer,
} from './status/status-table.js';
export type {
  /** @deprecated Use `NodeResponse`. */
  NodeResponse as NodeAnswer,
} from '@lolraft/raft-core/internal';
export {
  /** @deprecated Use `exitOnOutputError`. */
  exitOnOutputError as endWithReader,
} from './terminal.js';
export {
  /** @deprecated Use `withWaitReports`. */
  withWaitReports as tellingWaits,
} from './waits.js';
