// The record of a history (format 1) is one line with a checksum and JSON. Its name ends with its random id.
import { crc32 } from 'node:zlib';
import { type Archive, UnknownEntryError } from '@lolraft/raft-core';
import type { Point } from './parts.js';
import { isDamage } from './segment.js';

const FORMAT = 1;
const MAX_RECORD_BYTES = 64 * 1024;

/** What stays the same when a cluster is restored. */
export interface ClusterLabel {
  /** The name of the cluster. A node that has only joined does not know it. */
  readonly name?: string | undefined;
  /** The name of the app. A class app has none. */
  readonly app?: string | undefined;
}

export interface ParentLink {
  readonly history: string;
  /** The random id of the parent's record, if it had one. Another cluster may get the name of a deleted history. */
  readonly id: string | undefined;
  /** The parent's last index and date when the child began. */
  readonly end: Point;
}

export interface HistoryFacts extends ClusterLabel {
  /** When the record was written, in milliseconds since 1970. */
  readonly date: number;
  readonly parent?: ParentLink | undefined;
}

export interface HistoryRecord extends HistoryFacts {
  /** The ids of the record's objects. Objects never change, so a member that knew more than the first has added one. */
  readonly ids: readonly string[];
}

export function isSameCluster(a: ClusterLabel | undefined, b: ClusterLabel | undefined): boolean {
  return a?.name !== undefined && a.name === b?.name && (a.app ?? b.app) === (b.app ?? a.app);
}

export async function putRecord(
  archive: Archive,
  history: string,
  id: string,
  facts: HistoryFacts,
  signal: AbortSignal,
): Promise<void> {
  const json = JSON.stringify({ format: FORMAT, ...facts });
  await archive.put(`histories/${history}/${id}`, [Buffer.from(`${crc32(json)} ${json}\n`)], signal);
}

/** Reads a record. Undefined if missing or damaged: the leader then writes another. @throws {UnknownEntryError} */
export async function readRecord(
  archive: Archive,
  history: string,
  ids: readonly string[],
  signal?: AbortSignal,
): Promise<HistoryRecord | undefined> {
  let record: HistoryRecord | undefined;
  for (const id of ids) {
    const facts = await readFacts(archive, `histories/${history}/${id}`, signal);
    if (facts !== undefined) record = { ...facts, ...record, ids };
  }
  return record;
}

async function readFacts(archive: Archive, name: string, signal?: AbortSignal): Promise<HistoryFacts | undefined> {
  let bytes = Buffer.alloc(0);
  try {
    for await (const chunk of archive.get(name, signal))
      if ((bytes = Buffer.concat([bytes, chunk])).length > MAX_RECORD_BYTES) return undefined;
  } catch (error) {
    if (isDamage(error)) return undefined;
    throw error;
  }
  const [, checksum, json = ''] = /^(\d+) (\{.*\})$/s.exec(bytes.toString().trim()) ?? [];
  if (Number(checksum) !== crc32(json)) return undefined;
  const { format, ...facts } = JSON.parse(json) as HistoryFacts & { readonly format: number };
  if (format !== FORMAT) throw new UnknownEntryError(`${name} has format ${format}: run a newer build`);
  return facts;
}
