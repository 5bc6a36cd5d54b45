import type { MemberRow, MoveRow, ShardRow } from '@lolraft/raft-client/internal';
import { type Content, type Html, html } from './html.js';

type State = MemberRow['state'] | ShardRow['state'];
/** A `wide` column gets twice the width on a phone. */
type Column<Row> = readonly [title: string, cell: (row: Row) => Content, style?: 'number' | 'wide'];

const TONES: Readonly<Record<State, string>> = {
  up: 'ok',
  healthy: 'ok',
  unknown: 'unknown',
  'under-replicated': 'warning',
  unavailable: 'error',
  waiting: 'error',
  down: 'error',
  stopped: 'error',
  refused: 'error',
  disconnected: 'error',
  differs: 'error',
  'disk full': 'error',
};

const badge = ({ state }: { readonly state: State }): Html => html`<span class="badge ${TONES[state]}">${state}</span>`;
const code = (text: string | undefined): Content => text && html`<code>${text}</code>`;

/** Omits the columns that are undefined in all rows. */
function table<Row>(title: string, rows: readonly Row[], all: readonly Column<Row>[]): Content {
  if (rows.length === 0) return undefined;
  const columns = all.filter(([, cell]) => rows.some((row) => cell(row) !== undefined));
  const cells = (row: Row): Html[] =>
    columns.map(([name, cell, style]) => html`<td data-label="${name}" class="${style}">${cell(row) ?? '–'}</td>`);
  return html`<h2>${title}</h2><table aria-label="${title}">
    <thead><tr>${columns.map(([name, , style]) => html`<th scope="col" class="${style}">${name}</th>`)}</tr></thead>
    <tbody>${rows.map((row) => html`<tr>${cells(row)}</tr>`)}</tbody>
  </table>`;
}

export function memberTable(rows: readonly MemberRow[], self: string): Content {
  return table('Members', rows, [
    ['Node', ({ id }) => html`<b>${id}</b>${id === self && html` <small>this node</small>`}`],
    ['State', badge],
    ['Group', ({ group }) => group],
    ['Role', ({ role }) => (role === 'leader' ? html`<b>leader</b>` : role)],
    ['Lag (entries)', ({ lag }) => lag?.toLocaleString('en-US') ?? 'unknown', 'number'],
    ['Applied', ({ applied }) => applied?.toLocaleString('en-US'), 'number'],
    ['Quota', ({ quota }) => quota],
    ['Zone', ({ zone }) => zone],
    ['Address', ({ address }) => code(address), 'wide'],
    ['Version', ({ version }) => version],
  ]);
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
