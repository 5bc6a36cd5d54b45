// The histories of an archive, and how they continue each other.
import type { Archive } from '@lolraft/raft-core';
import { printable } from '@lolraft/raft-core/internal';
import { type HistoryRecord, isSameCluster, readRecord } from './history-record.js';
import { type Backup, endOf, lastSegments, listBackups, listByHistory, type Point, pointText } from './parts.js';

/** A history, without a look at its log. */
export interface ListedHistory {
  readonly id: string;
  /** Older builds write none. */
  readonly record: HistoryRecord | undefined;
  /** The newest first. Without one, the history only links its parent to its children. */
  readonly backups: readonly Backup[];
  readonly parent: ListedHistory | undefined;
  readonly children: readonly ListedHistory[];
}

/** A history that can be restored. */
export interface History extends ListedHistory {
  /** Its newest entry. */
  readonly end: Point;
  /** False if a child continues the same cluster, and this history has got nothing since that began. */
  readonly isEnd: boolean;
}

/** Sorted by id. */
export async function listRecords(archive: Archive, signal?: AbortSignal): Promise<ListedHistory[]> {
  // A record is written before the first backup, so it is listed after it.
  const allBackups = await listBackups(archive, undefined, signal);
  const records = await listByHistory(archive, 'histories/', signal);
  const all: (Omit<ListedHistory, 'parent'> & { parent: ListedHistory | undefined; children: ListedHistory[] })[] = [];
  for (const id of [...new Set([...allBackups.map(({ history }) => history), ...records.keys()])].sort()) {
    const record = await readRecord(archive, id, records.get(id) ?? [], signal);
    const backups = allBackups.filter(({ history }) => history === id);
    all.push({ id, record, backups, parent: undefined, children: [] });
  }
  for (const child of all) {
    const link = child.record?.parent;
    const parent = all.find(({ id }) => id === link?.history);
    if (parent === undefined || chainOf(parent).includes(child)) continue;
    if (link?.id !== undefined && parent.record?.ids.includes(link.id) === false) continue;
    child.parent = parent;
    parent.children.push(child);
  }
  return all;
}

/** A history and its ancestors, the newest first. */
export function chainOf(history: ListedHistory): ListedHistory[] {
  return history.parent === undefined ? [history] : [history, ...chainOf(history.parent)];
}

export function rootOf(history: ListedHistory): ListedHistory {
  return history.parent === undefined ? history : rootOf(history.parent);
}

/** Whether the history or a descendant has a backup. */
export function hasData({ backups, children }: ListedHistory): boolean {
  return backups.length > 0 || children.some(hasData);
}

/** The last index, and the latest date, which an idle cluster still raises with each backup. */
export function lastWriteOf(backups: readonly Backup[], end: Point): Point {
  return { index: end.index, date: Math.max(end.date, backups[0]?.date ?? 0) };
}

/** Lists the logs of those that have a backup. The result is sorted by the dates of their ends. */
export async function withEnds(
  archive: Archive,
  listed: readonly ListedHistory[],
  signal?: AbortSignal,
): Promise<History[]> {
  const histories: History[] = [];
  for (const history of listed) {
    const { id, record, backups, children } = history;
    if (backups[0] === undefined) continue;
    const end = endOf(backups[0], (await lastSegments(archive, id, 1, signal))[0]);
    const { index, date } = lastWriteOf(backups, end);
    const isContinued = children.filter(hasData).some(({ record: child }) => {
      const seen = child?.parent?.end ?? { index: -1, date: 0 };
      return (record?.name === undefined || isSameCluster(record, child)) && index <= seen.index && date <= seen.date;
    });
    histories.push({ ...history, end, isEnd: !isContinued });
  }
  return histories.sort((a, b) => a.end.date - b.end.date);
}

/** Such as `ID ("production", app shop)`. */
export function historyText({ id, record }: Pick<ListedHistory, 'id' | 'record'>): string {
  if (record?.name === undefined) return id;
  return printable(`${id} ("${record.name}"${record.app === undefined ? '' : `, app ${record.app}`})`);
}

export function endsText(histories: readonly History[]): string {
  return histories.map((history) => `${historyText(history)}, up to ${pointText(history.end)}`).join('; ');
}
