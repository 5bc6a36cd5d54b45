// Reads what users type: options, durations and dates.
export { parseDate, readDate } from './date.js';
export { isBareNumber, parseDuration, toMilliseconds } from './duration.js';
export { aLog, type LineLog, readLog } from './log-option.js';
export * from './option-rules.js';
export * from './port-rules.js';
