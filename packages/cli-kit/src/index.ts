export { addConnectionOptions, connectionOf, type Connection, type ConnectionOptions } from './connection.js';
export { AnyClientTransport, isGrpcAddress, SCHEMES } from './client-transport.js';
export { fromEnvironment } from './environment.js';
export { callProgram, commandProcess, type CommandProcess, type CommandResult } from './command-process.js';
export { commaList } from './comma-list.js';
export { completionCommand } from './completion/command.js';
export { EXIT, runToExit } from './exit.js';
export { runCommand } from './run-command.js';
export { milliseconds, missingUnitNote, wholeNumber } from './numbers.js';
export { addCommands, appProgram, isCalled, type ProgramText, runIfCalled } from './program.js';
export { describeFailure, isUserFacing, type UserFacingError } from './failure.js';
export { table } from './table.js';
export { exitOnOutputError, print, processTerminal, type Terminal } from './terminal.js';
export { isHealthy, responseToJson, statusTable } from './status-table.js';
export { survey, type NodeResponse, type StatusClient, type Survey } from './survey.js';
export { Fields } from './fields.js';
export { bytesFromJson, bytesToJson, type JsonBytes } from './json-bytes.js';
export { LocalFileError } from './local-file-error.js';
export { appendLine, decodeText, fileNamed, parseJson, readPemFile, readTextFile, readTokenFile } from './text-file.js';
export { withWaitReports, waitingFor, type WaitingClient } from './waits.js';
/** @internal */
export { serviceStatus } from './service-status.js';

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
} from './status-table.js';
export type {
  /** @deprecated Use `NodeResponse`. */
  NodeResponse as NodeAnswer,
} from './survey.js';
export {
  /** @deprecated Use `exitOnOutputError`. */
  exitOnOutputError as endWithReader,
} from './terminal.js';
export {
  /** @deprecated Use `withWaitReports`. */
  withWaitReports as tellingWaits,
} from './waits.js';
