// The changes of a state in memory as JSON. Each can only be decoded on the state from which it was encoded.
import { CorruptionError } from '@lolraft/raft-core';
import type { RowChange, StateChanges, TableChanges } from '../state/changes.js';
import { hashKeyOrder, hashText } from '../state/digest.js';
import { Fields, Part } from '../state/fields.js';
import type { StoredState } from '../state/stored-state.js';
import { newRow } from '../state/tree.js';

/** A new text, or the characters to keep at both ends of the old one, and what replaces those between. */
type Edit = string | readonly [head: number, middle: string, tail: number];

/** By the first name of a part: its new text, or null if it is gone. Joined fields are one part without a name. */
type EncodedParts = readonly (readonly [string, Edit | null])[];

/** A key alone deletes its row. The number saves a follower from decoding the row: see `decodeChange`. */
type EncodedRow = readonly [key: string, text?: string, digests?: number];

export interface EncodedState {
  /** The JSON text of `Fields.names`, if split fields have other names now. */
  readonly names?: Edit | undefined;
  readonly parts?: EncodedParts | undefined;
  readonly tables?:
    | readonly (readonly [name: string, rows: readonly EncodedRow[], source?: string | null])[]
    | undefined;
  readonly isComplete?: true | undefined;
}

/** Characters from which a text is logged as an edit. */
const EDIT_LENGTH = 128;

function editOf(old: string | undefined, text: string): Edit {
  if (old === undefined || text.length < EDIT_LENGTH) return text;
  const most = Math.min(old.length, text.length);
  let [head, tail] = [0, 0];
  while (head < most && old.charCodeAt(head) === text.charCodeAt(head)) head++;
  while (head + tail < most && old.charCodeAt(old.length - 1 - tail) === text.charCodeAt(text.length - 1 - tail))
    tail++;
  // JSON escapes half of a surrogate pair, so an edit may begin or end within one.
  return [head, text.slice(head, text.length - tail), tail];
}

function applyEdit(old: string | undefined, edit: Edit): string {
  if (typeof edit === 'string') return edit;
  if (old === undefined) throw new CorruptionError('an entry changes a field that the state of this node lacks');
  const [head, middle, tail] = edit;
  return old.slice(0, head) + middle + old.slice(old.length - tail);
}

function partsByName({ parts, isSplit }: Fields, from = 0): Map<string, Part> {
  const byName = new Map<string, Part>();
  for (const part of parts.slice(from)) byName.set(isSplit ? (part.names[0] as string) : '', part);
  return byName;
}

function encodeParts(before: Fields, after: Fields): EncodedParts | undefined {
  // A changed part moves to the end.
  const from = Math.max(
    0,
    before.parts.findIndex((part, at) => part !== after.parts[at]),
  );
  const old = partsByName(before, from);
  const parts = partsByName(after, from);
  const edits: [string, Edit | null][] = [];
  for (const name of old.keys()) if (!parts.has(name)) edits.push([name, null]);
  for (const [name, { text }] of parts)
    if (old.get(name)?.text !== text) edits.push([name, editOf(old.get(name)?.text, text)]);
  return edits.length === 0 ? undefined : edits;
}

function encodeNames(before: Fields, after: Fields): Edit | undefined {
  if (!after.isSplit || before.names === after.names) return undefined;
  const [old, names] = [JSON.stringify(before.names), JSON.stringify(after.names)];
  return old === names ? undefined : editOf(old, names);
}

function decodeFields(before: Fields, { names, parts: edits }: EncodedState): Fields | undefined {
  if (names === undefined && edits === undefined) return undefined;
  const parts = partsByName(before);
  for (const [name, edit] of edits ?? []) {
    if (edit === null) parts.delete(name);
    else parts.set(name, new Part(applyEdit(parts.get(name)?.text, edit)));
  }
  const all = [...parts.values()];
  if (!before.isSplit) return new Fields((all[0] as Part).names, all, false);
  const changed = names && (JSON.parse(applyEdit(JSON.stringify(before.names), names)) as string[]);
  return new Fields(changed || before.names, all, true);
}

function encodeChange([key, row]: RowChange): EncodedRow {
  if (row === undefined) return [key];
  return row.keyOrder === 0 ? [key, row.text] : [key, row.text, row.digest ^ row.keyOrder];
}

/** The follower hashes the text itself. So it gets the leader's digest only for the leader's text. */
function decodeChange([key, text, digests]: EncodedRow): RowChange {
  if (text === undefined) return [key, undefined];
  if (digests === undefined) return [key, newRow(key, text)];
  const keyOrder = hashKeyOrder(text, hashText(key));
  return [key, { text, digest: digests ^ keyOrder, keyOrder }];
}

function hasSameTables({ tables: stored }: StoredState, tables: readonly TableChanges[]): boolean {
  return stored.size === tables.length && [...stored.keys()].every((name, at) => name === tables[at]?.name);
}

export function encodeState(before: StoredState, changes: StateChanges): EncodedState {
  const { fields = before.fields } = changes;
  const isComplete = (changes.isComplete === true && !hasSameTables(before, changes.tables)) || undefined;
  const tables: NonNullable<EncodedState['tables']>[number][] = [];
  for (const { name, source, rows } of changes.tables) {
    if (source !== name) tables.push([name, rows.map(encodeChange), source]);
    else if (rows.length > 0 || isComplete) tables.push([name, rows.map(encodeChange)]);
  }
  return {
    names: encodeNames(before.fields, fields),
    parts: fields === before.fields ? undefined : encodeParts(before.fields, fields),
    tables: tables.length === 0 ? undefined : tables,
    isComplete,
  };
}

/** @throws {CorruptionError} if the changes do not fit the state. */
export function decodeState(before: StoredState, encoded: EncodedState): StateChanges {
  const tables = (encoded.tables ?? []).map(([name, rows, source = name]) => {
    if (source !== null && !before.tables.has(source))
      throw new CorruptionError(`an entry changes the table ${source}, which the state of this node lacks`);
    return { name, source, rows: rows.map(decodeChange) };
  });
  return { fields: decodeFields(before.fields, encoded), tables, isComplete: encoded.isComplete };
}
