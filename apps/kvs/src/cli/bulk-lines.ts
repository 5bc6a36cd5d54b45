// The lines of a dump.
//
// 1. Each line is a key and its value, so that filters such as jq and grep meet no other kind of line.
// 2. Each line has a mark: `"dump":"more"`, or in the last one `"dump":"last of 200"`, which counts the dump's lines.
//    So a filter is noticed whichever lines it keeps, and two dumps of similar stores differ in few lines.
// 3. An input must have as many marked lines as its last lines count. Their order is free, and unmarked ones are extra.
import { bytesToJson } from '@lolraft/cli';
import { bytesFromJson } from '@lolraft/cli/internal';
import { InvalidArgumentError } from '@lolraft/raft-core';
import { type KeyValue, type LeaseTime, MAX_LEASE_TTL } from '@lolraft/kvs-client';
import { errorMessage, printable } from '@lolraft/raft-core/internal';
import { linesOf } from './text-lines.js';

/** Each key in etcd's JSON has these fields, and each response a header. */
const ETCD_FIELDS = ['create_revision', 'mod_revision', 'header'];
const FROM_ETCD =
  'Write each as {"base64": "..."}, or import a file of "etcdctl snapshot save" with "raftctl init --from"';
/** A load warns of at most this many kinds of things, and shows this many characters of a field's name. */
const MAX_WARNINGS = 20;
const SHOWN_NAME_LENGTH = 100;

/** Reports something that a line has, and that is not loaded as it may be meant. */
type Notice = (finding: string) => void;

/** The key and value in one line of a dump. */
export interface Pair extends Pick<KeyValue, 'key' | 'value'> {
  readonly lease?: LeaseTime | undefined;
}

const MORE = 'more';
const LAST = /^last of ([1-9]\d{0,14})$/;

/** A pair, and the number of its line. */
export interface NumberedPair extends Pair {
  readonly line: number;
}

/** Ends a dump that has failed. Every release refuses to load it, so a pipe into `load` fails too. */
export const FAILURE_LINE = Buffer.from('{"incomplete":true}');

/** Encodes pairs as the lines of a dump. It holds each pair back until it knows whether that pair is the last. */
export async function* dumpLines(pairs: AsyncIterable<Pair>): AsyncGenerator<Uint8Array, void, undefined> {
  let held: Pair | undefined;
  let count = 0;
  for await (const pair of pairs) {
    if (held !== undefined) yield lineOf(held, MORE);
    held = pair;
    count++;
  }
  if (held !== undefined) yield lineOf(held, `last of ${count}`);
}

function lineOf({ key, value, lease: time }: Pair, dump: string): Uint8Array {
  const lease = time && { id: time.id, ttl: time.ttl, left: time.left };
  return Buffer.from(JSON.stringify({ key: bytesToJson(key), value: bytesToJson(value), lease, dump }));
}

interface ReadOptions {
  /** Accepts an input that lacks lines. */
  readonly partial?: boolean | undefined;
  /** Called once for each kind of thing that is dropped, at its first line. */
  readonly warn?: (text: string) => void;
}

/**
 * Parses a dump, skipping blank lines.
 * @throws {InvalidArgumentError} with the line number; or at the end, if the dump lacks lines.
 */
export async function* pairsOf(
  source: AsyncIterable<unknown>,
  { partial, warn }: ReadOptions = {},
): AsyncGenerator<NumberedPair, void, undefined> {
  let line = 0;
  const found = new Set<string>();
  const notice: Notice = (finding) => {
    if (found.has(finding) || found.size > MAX_WARNINGS) return;
    found.add(finding);
    warn?.(`from line ${line} on, ${found.size > MAX_WARNINGS ? 'further warnings are left out' : finding}`);
  };
  let [marked, counted] = [0, 0];
  for await (const bytes of linesOf(source)) {
    const parsed = parsePair(bytes, `line ${++line}`, notice);
    if (parsed === undefined) continue;
    if (parsed.counts !== undefined) marked++;
    counted += parsed.counts ?? 0;
    yield { ...parsed.pair, line };
  }
  if (marked !== counted && partial !== true) throw notWhole(marked, counted);
}

function notWhole(marked: number, counted: number): InvalidArgumentError {
  const finding =
    marked < counted
      ? `lacks ${counted - marked} of its ${counted} lines`
      : `lacks at least 1 line: no last line, with "dump":"last of N", counts ${marked - counted} of its lines`;
  return new InvalidArgumentError(
    `the dump ${finding}. Copy or dump it again. If you have left out or repeated lines on purpose, add --partial`,
  );
}

interface ParsedLine {
  readonly pair: Pair;
  /** The number of lines that its mark counts: 0 unless it is a last line, and undefined without a mark. */
  readonly counts: number | undefined;
}

const utf8 = new TextDecoder('utf-8', { fatal: true });

/** Parses one line of a dump. Returns undefined for a blank line. */
function parsePair(line: Buffer, where: string, notice: Notice): ParsedLine | undefined {
  let parsed: unknown;
  try {
    const text = utf8.decode(line);
    if (text.trim() === '') return undefined;
    parsed = JSON.parse(text);
  } catch (error) {
    throw new InvalidArgumentError(`${where} is no JSON: ${errorMessage(error)}`);
  }
  const { key, value, ...others } = fieldsOf(parsed);
  const mayBeBase64 = typeof key !== 'object' || typeof value === 'string';
  if (mayBeBase64 && ETCD_FIELDS.some((name) => name in others))
    throw new InvalidArgumentError(`${where} is JSON of etcd, which has keys and values in base64. ${FROM_ETCD}`);
  if (key === undefined && others['incomplete'] === true)
    throw new InvalidArgumentError(`${where} says that the dump has failed there, so it lacks keys: dump again`);
  if (key === undefined || value === undefined) throw new InvalidArgumentError(`${where} has no "key" and "value"`);
  const lease = leaseOf(others['lease'], where);
  const pair = { key: bytesOf(key, `the key of ${where}`), value: bytesOf(value, `the value of ${where}`), lease };
  const inner = [key, value].flatMap((each) => Object.keys(fieldsOf(each)).filter((name) => name !== 'base64'));
  const counts = countOf(others['dump']);
  const used = [lease && 'lease', counts !== undefined && 'dump'];
  const dropped = Object.keys(others).filter((name) => !used.includes(name));
  for (const name of [...dropped, ...inner]) {
    const effect = lease === undefined && (name === 'lease' || name === 'ttl') ? ', so the keys never expire' : '';
    notice(`the field ${printable(JSON.stringify(name.slice(0, SHOWN_NAME_LENGTH)))} is dropped${effect}`);
  }
  if (looksLikeBase64(key, value)) notice(`keys and values that look like base64 are stored as text. ${FROM_ETCD}`);
  return { pair, counts };
}

function countOf(mark: unknown): number | undefined {
  if (mark === MORE) return 0;
  const digits = typeof mark === 'string' ? LAST.exec(mark)?.[1] : undefined;
  return digits === undefined ? undefined : Number(digits);
}

/** Parses a line's lease, if it is an object: other JSON, such as that of `kvs range`, has only the id, and no time. */
function leaseOf(json: unknown, where: string): LeaseTime | undefined {
  if (typeof json !== 'object' || json === null) return undefined;
  const { id, ttl, left } = fieldsOf(json);
  if (
    isInteger(id, 1, Number.MAX_SAFE_INTEGER) &&
    isInteger(ttl, 0, MAX_LEASE_TTL) &&
    isInteger(left, 0, Number.MAX_SAFE_INTEGER)
  )
    return { id, ttl, left: Math.min(left, MAX_LEASE_TTL) };
  throw new InvalidArgumentError(
    `the lease of ${where} must have an "id" above 0, and "ttl" and "left" in whole milliseconds`,
  );
}

function isInteger(value: unknown, least: number, most: number): value is number {
  return typeof value === 'number' && Number.isInteger(value) && value >= least && value <= most;
}

function fieldsOf(json: unknown): Readonly<Record<string, unknown>> {
  return typeof json === 'object' && json !== null ? (json as Record<string, unknown>) : {};
}

/** Without its other fields, a key of etcd's JSON differs from one of a dump only in that it decodes to text. */
function looksLikeBase64(key: unknown, value: unknown): boolean {
  const decoded = bytesFromJson({ base64: key });
  const isText = decoded !== undefined && /^[ -~]+$/.test(Buffer.from(decoded).toString('latin1'));
  return isText && bytesFromJson({ base64: value }) !== undefined;
}

function bytesOf(json: unknown, what: string): Uint8Array {
  const bytes = bytesFromJson(json);
  if (bytes === undefined) throw new InvalidArgumentError(`${what} must be a string, or {"base64": "..."}`);
  return bytes;
}
