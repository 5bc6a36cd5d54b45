// Runs a command-line program.
export { runToExit, EXIT } from './client/exit.js';
export { callProgram, type CommandResult } from './client/command-process.js';
export { completionCommand } from './client/completion/command.js';
export type { Terminal } from './client/terminal.js';

// The options that locate a cluster.
export { addConnectionOptions, connectionOf, type Connection, type ConnectionOptions } from './client/connection.js';

// Reads files and JSON.
export { readTextFile, parseJson, readPemFile, readTokenFile } from './client/input/text-file.js';
export { Fields } from './client/input/fields.js';
export { bytesToJson, type JsonBytes } from './client/json-bytes.js';
export { LocalFileError } from './client/local-file-error.js';

// For lol's own packages, tools and tests.
/** @internal */
export { AnyClientTransport, isGrpcAddress, SCHEMES } from './client/client-transport.js';
/** @internal */
export { fromEnvironment } from './client/input/environment.js';
/** @internal */
export { commandProcess, type CommandProcess } from './client/command-process.js';
/** @internal */
export { commaList } from './client/input/comma-list.js';
/** @internal */
export { runCommand } from './client/run-command.js';
/** @internal */
export { milliseconds, missingUnitNote, wholeNumber } from './client/input/numbers.js';
/** @internal */
export { addCommands, appProgram, isCalled, runIfCalled, type ProgramText } from './client/program.js';
/** @internal */
export { describeFailure, isUserFacing, type UserFacingError } from './client/failure.js';
/** @internal */
export { table } from './client/table.js';
/** @internal */
export { printableJson } from './client/printable-json.js';
/** @internal */
export { exitOnOutputError, print, processTerminal } from './client/terminal.js';
/** @internal */
export { isHealthy, responseToJson, statusTable } from './client/status/status-table.js';
/** @internal */
export { survey, type NodeResponse, type StatusClient, type Survey } from '@lolraft/raft-client/internal';
/** @internal */
export { bytesFromJson } from './client/json-bytes.js';
/** @internal */
export { appendLine, decodeText, fileNamed } from './client/input/text-file.js';
/** @internal */
export { withWaitReports, waitingFor, type WaitingClient } from './client/waits.js';
/** @internal */
export { healthReport, STATUS_HELP, statusWarnings } from './client/status/health-report.js';
/** @internal */
export { groupStatus, serviceStatus } from './client/status/service-status.js';
