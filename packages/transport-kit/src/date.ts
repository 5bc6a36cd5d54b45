// The one reader of dates. It is not beside that of durations, because raft-core may not use `Date`.
import { butNot, InvalidArgumentError, quoted } from '@lolraft/raft-core/client/internal';

const DAY = /(?<year>\d{4}|[+-]\d{6})-(?<month>\d\d)-(?<day>\d\d)/.source;
const TIME = /(?<time>\d\d:\d\d(?::\d\d(?:[.,]\d+)?)?)/.source;
/** Go prints the name of the zone after its offset. */
const ZONE = /(?<zone>Z|UTC|GMT|(?:UTC|GMT)?(?<hours>[+-]\d\d)(?::?(?<minutes>\d\d))?(?: [A-Z]{3,5})?)/.source;
const ISO = new RegExp(`^${DAY}(?:[T ]${TIME} ?${ZONE}?)?$`, 'i');

const MONTHS = 'January February March April May June July August September October November December'.split(' ');
const MONTH = `(?<month>${MONTHS.map((name) => name.slice(0, 3)).join('|')})[a-z]*`;
/** Other forms in which `Date.parse` finds the day that was written. It also finds one in "order 7". */
const OTHER_FORMS = [
  /^(?<year>\d{4})(?:-(?<month>\d\d))?$/,
  /^(?<year>\d{4})[-/.](?<month>\d\d?)[-/.](?<day>\d\d?)(?!\d)/,
  /^(?<month>\d\d?)[-/](?<day>\d\d?)[-/](?<year>\d{4}|\d\d)\b/,
  new RegExp(`^${MONTH},? (?<year>\\d{4})$`, 'i'),
  new RegExp(`^(?:[a-z]+,? )?(?<day>\\d\\d?)\\W*${MONTH}\\W*(?<year>\\d{4}|\\d\\d)\\b(?!:)`, 'i'),
  new RegExp(`^(?<year>\\d{4})\\W*${MONTH}\\W*(?<day>\\d\\d?)\\b`, 'i'),
  new RegExp(`^(?:[a-z]+,? )?${MONTH}\\W+(?<day>\\d\\d?)\\b.*?[ ,/-](?<year>\\d{4})\\b`, 'i'),
];
const MAX_LENGTH = 100;

/** The result of `readDate`. */
export interface ReadDate {
  /** Milliseconds since 1970; NaN if the text is no date. */
  readonly value: number;
  /** Why it is no date, or why `value` may not be what was meant. It does not quote the text. */
  readonly problem?: string;
  /** Whether the text has no time of day, so that `value` is midnight in UTC. */
  readonly isDayOnly?: boolean;
}

/** Reads ISO 8601 with the usual forms of a time zone. Any other text has a `problem`. */
export function readDate(input: string): ReadDate {
  const invalid = (problem: string): ReadDate => ({ value: NaN, problem });
  const text = input.trim().replace(/\s+/g, ' ');
  if (text.length > MAX_LENGTH) return invalid('it is too long');
  const iso = ISO.exec(text)?.groups;
  const fields = iso ?? OTHER_FORMS.map((form) => form.exec(text)?.groups).find((groups) => groups !== undefined);
  const otherForm = /^\d\d?[-/.] ?\d\d?[-/.]/.test(text)
    ? 'the order of its day and month is ambiguous'
    : 'it is not in the form of ISO 8601';
  if (fields === undefined) return invalid(otherForm);
  const { year = '', month = '1', day = '1', time, zone, hours = '+00', minutes = '00' } = fields;
  const wrongDay = dayProblem(Number(year), month, Number(day));
  if (wrongDay !== undefined) return invalid(wrongDay);
  if (iso === undefined) return { value: Date.parse(text), problem: otherForm };
  const offset = zone === undefined && time !== undefined ? '' : `${hours}:${minutes}`;
  const value = Date.parse(`${year}-${month}-${day}T${time?.replace(',', '.') ?? '00:00'}${offset}`);
  if (Number.isNaN(value)) return invalid('its time or its offset is out of range');
  return offset === '' ? { value, problem: 'it has no time zone' } : { value, isDayOnly: time === undefined };
}

/** `Date.parse` would continue in the next month. */
function dayProblem(year: number, month: string, day: number): string | undefined {
  const name = MONTHS[Number(month) - 1] ?? MONTHS.find((each) => each.toLowerCase().startsWith(month.toLowerCase()));
  if (name === undefined) return `there is no month ${month}`;
  // The calendar repeats every 400 years, and day 0 is the last one of the month before.
  const days = new Date(Date.UTC(2000 + (year % 400), MONTHS.indexOf(name) + 1, 0)).getUTCDate();
  return day >= 1 && day <= days ? undefined : `${name} ${year} has no day ${day}`;
}

/**
 * Returns milliseconds since 1970.
 * @param name Names the value in messages.
 * @param warn Also allows a day alone and, with a warning, a date without a zone or in another form.
 * @throws {InvalidArgumentError}
 */
export function parseDate(date: unknown, name: string, warn?: (text: string) => void): number {
  const expected = `${name} must be a date with a time zone, such as 2030-01-31T12:00:00Z`;
  if (date instanceof Date && !Number.isNaN(date.getTime())) return date.getTime();
  if (typeof date !== 'string')
    throw new InvalidArgumentError(expected + (date instanceof Date ? ', not an invalid Date' : butNot(date)));
  const { value, problem, isDayOnly = false } = readDate(date);
  if (problem === undefined && (!isDayOnly || warn !== undefined)) return value;
  const message = `${expected}, not ${quoted(date)}: ${problem ?? 'it has no time of day'}`;
  if (warn === undefined || Number.isNaN(value)) throw new InvalidArgumentError(message);
  warn(`${message}. It counts as ${new Date(value).toISOString()}`);
  return value;
}
