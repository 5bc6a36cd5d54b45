import { durationText } from '@lolraft/raft-core/internal';
import type {
  AppOverview,
  CallRow,
  ErrorRow,
  GroupRow,
  MemberRow,
  MoveRow,
  ShardRow,
  TaskRow,
} from '@lolraft/raft-client/internal';
import { type Content, type Html, html } from './html.js';

type State = MemberRow['state'] | ShardRow['state'] | GroupRow['state'];
/** A `wide` column gets twice the width on a phone. */
type Column<Row> = readonly [title: string, cell: (row: Row) => Content, style?: 'number' | 'wide'];

const TONES: Readonly<Record<State, string>> = {
  up: 'ok',
  healthy: 'ok',
  unknown: 'unknown',
  'under-replicated': 'warning',
  degraded: 'warning',
  leftover: 'warning',
  unavailable: 'error',
  waiting: 'error',
  down: 'error',
  stopped: 'error',
  refused: 'error',
  disconnected: 'error',
  differs: 'error',
  'not serving': 'error',
  'disk full': 'error',
};

const badge = ({ state }: { readonly state: State }): Html => html`<span class="badge ${TONES[state]}">${state}</span>`;
const count = (value: number): string => value.toLocaleString('en-US');
const failures = (value: number): Content => (value === 0 ? 0 : html`<b class="failed">${count(value)}</b>`);
const code = (text: string | undefined): Content => text && html`<code>${text}</code>`;

export const utcText = (date: Date): string => `${date.toISOString().slice(0, 19).replace('T', ' ')} UTC`;

/** Omits the columns that are undefined in all rows. */
function table<Row>(title: string, rows: readonly Row[], all: readonly Column<Row>[], remark?: string): Content {
  if (rows.length === 0) return undefined;
  const columns = all.filter(([, cell]) => rows.some((row) => cell(row) !== undefined));
  const cells = (row: Row): Html[] =>
    columns.map(([name, cell, style]) => html`<td data-label="${name}" class="${style}">${cell(row) ?? '–'}</td>`);
  return html`<h2>${title}${remark !== undefined && html` <small>${remark}</small>`}</h2><table aria-label="${title}">
    <thead><tr>${columns.map(([name, , style]) => html`<th scope="col" class="${style}">${name}</th>`)}</tr></thead>
    <tbody>${rows.map((row) => html`<tr>${cells(row)}</tr>`)}</tbody>
  </table>`;
}

export function memberTable(rows: readonly MemberRow[], self: string, app?: AppOverview): Content {
  const appVersions = new Map(Object.entries(app?.members ?? {}));
  return table('Members', rows, [
    ['Node', ({ id }) => html`<b>${id}</b>${id === self && html` <small>this node</small>`}`],
    ['State', badge],
    ['Group', ({ group }) => group],
    ['Role', ({ role }) => (role === 'leader' ? html`<b>leader</b>` : role)],
    ['Lag (entries)', ({ lag }) => lag?.toLocaleString('en-US') ?? 'unknown', 'number'],
    ['Applied', ({ applied }) => applied?.toLocaleString('en-US'), 'number'],
    ['Ready', ({ ready }) => (ready === 'no' ? html`<b class="failed">no</b>` : ready)],
    ['Last migration', ({ lastMigration }) => code(lastMigration), 'wide'],
    ['Quota', ({ quota }) => quota],
    ['Zone', ({ zone }) => zone],
    ['Address', ({ address }) => code(address), 'wide'],
    ['App version', ({ id }) => appVersions.get(id), 'number'],
    app === undefined ? ['Version', ({ version }) => version] : ['lol version', ({ version }) => version, 'wide'],
  ]);
}

export function groupTable(rows: readonly GroupRow[], node: string): Content {
  const columns: Column<GroupRow>[] = [
    ['Group', ({ group }) => html`<b>${group}</b>`],
    ['State', badge],
    ['Leader', ({ leader }) => leader ?? 'none'],
    ['Members', ({ members }) => members.map(({ id }) => id).join(', '), 'wide'],
  ];
  return table('Groups', rows, columns, `that ${node} stores`);
}

export function shardTable(rows: readonly ShardRow[]): Content {
  return table('Shards', rows, [
    ['Group', ({ group }) => html`<b>${group}</b>`],
    ['State', badge],
    ['First key', ({ from }) => code(from), 'wide'],
    ['Leader', ({ leader }) => leader ?? 'none'],
    ['Hosts', ({ hosts }) => hosts],
    ['Live replicas', ({ replicas }) => replicas, 'number'],
    ['Size', ({ size }) => size, 'number'],
  ]);
}

export function moveTable(rows: readonly MoveRow[]): Content {
  return table('Moves', rows, [
    ['What', ({ what }) => what],
    ['Progress', ({ progress }) => progress],
    ['From', ({ source }) => source],
    ['To', ({ target }) => target],
  ]);
}

/** @param remark Which calls the rows cover. */
export function callTable(rows: readonly CallRow[], remark: string): Content {
  const columns: Column<CallRow>[] = [
    ['Name', ({ name }) => html`<b>${name}</b>`],
    ['Kind', ({ kind }) => kind],
    ['Calls', ({ calls }) => count(calls), 'number'],
    ['Failures', (row) => failures(row.failures), 'number'],
  ];
  return table('Calls', rows, columns, remark);
}

/** @param remark Which tasks the rows cover. */
export function taskTable(rows: readonly TaskRow[], remark: string | undefined): Content {
  const columns: Column<TaskRow>[] = [
    ['Name', ({ name }) => html`<b>${name}</b>`],
    ['Kind', ({ kind }) => kind],
    ['Pending', ({ pending }) => count(pending), 'number'],
    ['Failed', ({ failed }) => failures(failed), 'number'],
    ['Oldest due for', ({ lag }) => (lag > 0 ? durationText(lag) : '–'), 'number'],
  ];
  return table('Tasks', rows, columns, remark);
}

export function errorTable(rows: readonly ErrorRow[], node: string): Content {
  const columns: Column<ErrorRow>[] = [
    ['Name', ({ name }) => html`<b>${name}</b>`],
    ['Kind', ({ kind }) => kind],
    ['Code', (row) => code(row.code), 'wide'],
    ['Count', (row) => failures(row.count), 'number'],
    ['Last', ({ date }) => utcText(new Date(date)), 'wide'],
  ];
  return table('Failures', rows, columns, `that ${node} has run or applied since its start`);
}
