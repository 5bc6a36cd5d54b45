export { numberIn, parseOptionsOnly, type Range, UsageError } from './arguments.js';
export { blockLoop } from './block-loop.js';
export { diskWarning, makeDataFolder } from './data-folder.js';
export { compileGo } from './go-program.js';
export { freePort, freePortRange, freePorts, privateLoopback } from './ports.js';
export { type Change, changedProgram, quickProgram } from './quick-program.js';
export { Random } from './random.js';
export { ServerProcess } from './server-process.js';
export { ends, until } from './wait.js';
