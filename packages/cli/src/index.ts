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
