export { createLog, LOG_LEVELS, type LogLevel, type LogOptions } from './logger.js';
export { switchLevelOnSignal } from './level-switch.js';
