/*
 * Puts the segments and backups of one history together. They form one line, unless clones have written there.
 *
 * The log is cut wherever a part begins or ends. A *node* is what one log has between two cuts. The rules:
 *
 * 1. Segments share a node if they have the same bytes there, and do not follow different nodes.
 * 2. A backup belongs to the node that ends with its entry. So does the link of a segment.
 * 3. A segment of an older build has no link. It follows the only node that can precede it. It follows none if there
 *    are several, because a guess could join two logs.
 * 4. Two nodes at one cut are a fork.
 */
import { crc32 } from 'node:zlib';
import type { Archive } from '@lolraft/raft-core';
import { readResourceHeader } from '@lolraft/raft-core/internal';
import { type EntryId, idIn, isSameEntry, mayPrecede } from './entry-id.js';
import type { Backup, Parts, Segment } from './parts.js';
import { type DatedBatch, entriesIn, isDamage, readSegments } from './segment.js';

export interface LogNode {
  readonly last: EntryId;
  /** The checksum of the node's bytes. Undefined if no segment has them. */
  readonly digest: number | undefined;
  readonly parent: LogNode | undefined;
  readonly segments: Segment[];
  readonly backups: Backup[];
}

/** The entries of a segment between two cuts. */
interface Piece {
  readonly segment: Segment;
  readonly link: EntryId | undefined;
  readonly first: EntryId;
  readonly last: EntryId;
  readonly digest: number;
}

function pieceOf(
  segment: Segment,
  read: readonly DatedBatch[],
  link: EntryId | undefined,
  from: number,
  to: number,
): Piece {
  const batches = entriesIn(read, from, to);
  return {
    segment,
    link,
    first: idIn((batches[0] as DatedBatch).batch, from),
    last: idIn((batches.at(-1) as DatedBatch).batch, to),
    digest: batches.reduce((sum, { bytes }) => crc32(bytes, sum), 0),
  };
}

/** What a tree needs of segments that were read for another purpose, so that it does not download them again. */
export class SeenSegments {
  readonly pieces = new Map<string, Piece>();

  add(segment: Segment, read: readonly DatedBatch[], link: EntryId | undefined): void {
    this.pieces.set(segment.name, pieceOf(segment, read, link, segment.first, segment.index));
  }
}

interface Cut {
  readonly pieces: Piece[];
  readonly backups: (readonly [Backup, EntryId])[];
}

/** The nodes that end at each cut, in the order of the log. */
export type Levels = readonly (readonly LogNode[])[];

/** Arranges the parts of a history as nodes. It keeps no entries, so a log of any size fits. */
export class LogTree {
  readonly #indexes: readonly number[];
  readonly #cuts: ReadonlyMap<number, Cut>;

  /** @param parts all that may be added. @param extra a further cut. */
  constructor({ backups, segments }: Parts, extra?: number) {
    const ends = [...backups, ...segments].map(({ index }) => index);
    const all = new Set([...ends, ...segments.map(({ first }) => first - 1), ...(extra === undefined ? [] : [extra])]);
    this.#indexes = [...all].sort((a, b) => a - b);
    this.#cuts = new Map(this.#indexes.map((index) => [index, { pieces: [], backups: [] }]));
  }

  addBackup(backup: Backup, { term, time }: EntryId): void {
    this.#cuts.get(backup.index)?.backups.push([backup, { index: backup.index, term, time }]);
  }

  addSegment(segment: Segment, read: readonly DatedBatch[], link: EntryId | undefined): void {
    for (let [from, at] = [segment.first, this.#positionOf(segment.first)]; from <= segment.index; at++) {
      const to = this.#indexes[at] as number;
      this.#cuts.get(to)?.pieces.push(pieceOf(segment, read, link, from, to));
      from = to + 1;
    }
  }

  /** @returns false if the segment must be read, because it was not seen, or has a cut inside. */
  addSeen({ name, first, index }: Segment, seen: SeenSegments | undefined): boolean {
    const piece = seen?.pieces.get(name);
    if (piece === undefined || this.#indexes[this.#positionOf(first)] !== index) return false;
    this.#cuts.get(index)?.pieces.push(piece);
    return true;
  }

  /** The position of the first cut at or after an index. */
  #positionOf(index: number): number {
    let [low, high] = [0, this.#indexes.length - 1];
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.#indexes[middle] as number) < index) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  get hasFork(): boolean {
    return this.levels().some((nodes) => nodes.length > 1);
  }

  levels(): Levels {
    const levels: LogNode[][] = [];
    for (const { pieces, backups } of this.#cuts.values()) {
      const [previous = [], nodes] = [levels.at(-1), [] as LogNode[]];
      const placed = pieces.map((piece) => [piece, knownParent(piece, previous)] as const);
      for (const [piece, parent] of placed.sort(([, a], [, b]) => Number(a === undefined) - Number(b === undefined))) {
        const { last, digest, segment } = piece;
        const same = nodes.find((node) => node.digest === digest && (parent ?? node.parent) === node.parent);
        if (same !== undefined) same.segments.push(segment);
        else
          nodes.push({ last, digest, parent: parent ?? onlyParent(piece, previous), segments: [segment], backups: [] });
      }
      for (const [backup, id] of backups) nodeOf(id, nodes)?.backups.push(backup);
      levels.push(nodes);
    }
    return levels;
  }
}

const sole = <T>(items: readonly T[]): T | undefined => (items.length === 1 ? items[0] : undefined);

/** Rule 2. The node that ends with an entry, which is added if there is none. Undefined if several fit. */
function nodeOf(last: EntryId, nodes: LogNode[]): LogNode | undefined {
  const fitting = nodes.filter((node) => isSameEntry(node.last, last));
  if (fitting.length > 0) return sole(fitting);
  nodes.push({ last, digest: undefined, parent: undefined, segments: [], backups: [] });
  return nodes.at(-1);
}

function knownParent({ segment, link, first }: Piece, previous: LogNode[]): LogNode | undefined {
  if (first.index > segment.first) return previous.find(({ segments }) => segments.includes(segment));
  return link && nodeOf(link, previous);
}

/** Rule 3. The only node that can precede a piece. An upload begins where a segment or a backup ends. */
function onlyParent({ first }: Piece, previous: LogNode[]): LogNode | undefined {
  const fitting = previous.filter(({ last }) => mayPrecede(last, first));
  // The entry before the piece is unknown, but ends none of the previous nodes.
  if (fitting.length === 0 && previous.length > 0) return nodeOf({ ...first, index: first.index - 1 }, previous);
  const isEnd = ({ last, segments, backups }: LogNode): boolean =>
    backups.length > 0 || segments.some(({ index }) => index === last.index);
  return sole(fitting) ?? sole(fitting.filter(isEnd));
}

/** The last entry of a backup. Undefined if it is damaged or deleted. */
export async function readBackupId(
  archive: Archive,
  { name }: Backup,
  signal?: AbortSignal,
): Promise<EntryId | undefined> {
  try {
    const { index, term, time } = await readResourceHeader(archive.get(name, signal));
    return { index, term, time };
  } catch (error) {
    if (isDamage(error)) return undefined;
    throw error;
  }
}

/** Reads the parts into a tree, and leaves out damaged ones. For `extra`, see the constructor. */
export async function readTree(
  archive: Archive,
  parts: Parts,
  signal?: AbortSignal,
  { extra, seen }: { readonly extra?: number; readonly seen?: SeenSegments | undefined } = {},
): Promise<LogTree> {
  const tree = new LogTree(parts, extra);
  for (const backup of parts.backups) {
    const id = await readBackupId(archive, backup, signal);
    if (id !== undefined) tree.addBackup(backup, id);
  }
  const unread = parts.segments.filter((segment) => !tree.addSeen(segment, seen));
  for await (const [segment, read, link] of readSegments(archive, unread, signal))
    if (!(read instanceof Error)) tree.addSegment(segment, read, link);
  return tree;
}
