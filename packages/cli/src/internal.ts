// Only for other packages of lol. These exports are not stable.
export { AnyClientTransport, SCHEMES } from './client/client-transport.js';
export { commandProcess } from './client/command-process.js';
export { commaList } from './client/input/comma-list.js';
export { runCommand } from './client/run-command.js';
export { milliseconds, missingUnitNote, wholeNumber } from './client/input/numbers.js';
export { addCommands, appProgram, isCalled, runIfCalled } from './client/program.js';
export { describeFailure, isUserFacing } from './client/failure.js';
export { findAllGroups, findGroups, isGroupElsewhere, respondingEndpoints } from './client/find-groups.js';
export { table } from './client/table.js';
export { printableJson } from './client/printable-json.js';
export { exitOnOutputError, print, processTerminal } from './client/terminal.js';
export { responseToJson, statusTable } from './client/status/status-table.js';
export { bytesFromJson } from './client/json-bytes.js';
export { decodeText } from './client/input/text-file.js';
export { withWaitReports } from './client/waits.js';
export { healthReport, STATUS_HELP, statusWarnings } from './client/status/health-report.js';
export { groupStatus, serviceStatus } from './client/status/service-status.js';
