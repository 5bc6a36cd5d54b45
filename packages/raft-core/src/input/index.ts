// Reads what users type: options and durations.
export { isBareNumber, mayLackUnit, parseDuration, toMilliseconds } from './duration.js';
export { aLog, type LineLog, readLog } from './log-option.js';
export * from './option-rules.js';
export * from './port-rules.js';
export { butNot, quoted } from './value-text.js';
