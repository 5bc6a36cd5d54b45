import { createHash } from 'node:crypto';
import {
  type AppOverview,
  type ClusterReport,
  mayFailText,
  type Problem,
  type Severity,
  backupText,
  mergeProblems,
} from '@lolraft/raft-client/internal';
import { type Chart, POINT_MS, POINTS } from '../activity.js';
import { renderChart } from './chart.js';
import { type Content, Html, html } from './html.js';
import { refresh } from './refresh.js';
import { STYLE } from './style.js';
import { callTable, errorTable, groupTable, memberTable, moveTable, shardTable, taskTable, utcText } from './tables.js';

export interface PageContent {
  readonly node: string;
  /** The status pages of the other members, for a reader who has lost this one. */
  readonly otherPages: readonly { readonly id: string; readonly url: string }[];
  readonly cluster: string | undefined;
  readonly report: ClusterReport;
  readonly charts: readonly Chart[];
  /** Which rows of long tables to show, from 1. */
  readonly page: number;
  readonly time: Date;
}

const ROWS_PER_PAGE = 50;
const MAX_PROBLEMS = 20;
const WORST_FIRST: readonly Severity[] = ['error', 'warning', 'unknown'];

/**
 * A compiler or a coverage tool may make `refresh` call helpers that the page lacks. The page then reloads itself,
 * instead of showing "Healthy" forever. This part is a string so that no such tool changes it.
 */
const RELOAD = '() => setTimeout(() => location.reload(), 5000)';

/** A browser normalizes line ends before it computes the hash. */
const script = (): string =>
  `Promise.resolve(window).then(${refresh.toString().replaceAll('\r', '')}).finally(${RELOAD})`;

/** Allows only the page's own script and style, and requests to its own origin. */
export function pageHeaders(): Record<string, string> {
  const hash = (text: string): string => `'sha256-${createHash('sha256').update(text).digest('base64')}'`;
  return {
    'content-security-policy':
      `default-src 'none'; script-src ${hash(script())}; style-src ${hash(STYLE)}; connect-src 'self'; ` +
      "img-src data:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
    'referrer-policy': 'no-referrer',
  };
}

/** The page names no path, so it works under any prefix. `main` always has the same children, as `refresh` needs. */
export function renderPage({ node, otherPages, cluster, report, charts, page: wanted, time }: PageContent): string {
  const { summary, members, shards = [], groups = [], moves = [], notes = [], app } = report;
  const { calls = [], errors = [], tasks = [] } = app ?? {};
  const merged = mergeProblems(report.problems);
  const problems = WORST_FIRST.flatMap((level) => merged.filter(({ severity }) => severity === level));
  const headline = headlineOf(problems);
  const pages = Math.max(...[members, shards, groups, moves, calls, errors, tasks].map(pageCount));
  const page = Math.min(wanted, pages);
  const counted = `at ${node} since its start; only a leader counts commands and tasks`;
  const ofApp = app === undefined ? [] : appFacts(app);
  const ofBackup = report.backup === undefined ? [] : [['Backup', backupText(report.backup)]];
  const facts = [...ofApp, ...summary, ...ofBackup].map(
    ([label, value]) => html`<div><dt>${label}</dt><dd>${value}</dd></div>`,
  );
  const overview = [facts.length > 0 && html`<dl>${facts}</dl>`, notes.slice(0, MAX_PROBLEMS).map(noteOf)];
  return html`<!doctype html>
<html lang="en">
<head>
  <meta charset="utf-8">
  <meta name="viewport" content="width=device-width, initial-scale=1">
  <title>${headline} | ${node} | lol</title>
  <link rel="icon" href="data:,">
  <style>${new Html(STYLE)}</style>
  <noscript><meta http-equiv="refresh" content="5"></noscript>
</head>
<body>
<main id="lol-status">
  <header>
    <span><b>lol</b> cluster <code>${cluster?.slice(0, 8)}</code> as seen by <b>${node}</b></span>
    <small>updated ${utcText(time)}</small>
  </header>
  <div id="lost" class="banner error" role="alert">
    <h1>No connection to ${node}</h1>
    <p>The data below is out of date. This page keeps trying. Other nodes may still serve their pages.</p>
    ${otherPages.length > 0 && html`<p>Try${otherPages.map(({ id, url }) => html` <a href="${url}">${id}</a>`)}</p>`}
    <small id="reason"></small>
  </div>
  <div id="paused" class="banner unknown"><h1>Updating&hellip;</h1></div>
  <div id="headline" class="banner ${problems[0]?.severity ?? 'ok'}"><h1>${headline}</h1>${tolerance(report)}</div>
  <section id="problems">${problemList(problems)}</section>
  <section id="summary">${overview}</section>
  <section id="members">${memberTable(rowsOf(members, page), node, app)}</section>
  <section id="tasks">${taskTable(rowsOf(tasks, page), report.shards && `of the shards on ${node}`)}</section>
  <section id="failures">${errorTable(rowsOf(errors, page), node)}</section>
  <section id="calls">${callTable(rowsOf(calls, page), counted)}</section>
  <section id="charts">${chartList(charts, node)}</section>
  <section id="moves">${moveTable(rowsOf(moves, page))}</section>
  <section id="shards">${shardTable(rowsOf(shards, page))}${groupTable(rowsOf(groups, page), node)}</section>
  <section>${pages > 1 && pageLinks(page, pages)}</section>
</main>
<script>${new Html(script())}</script>
</body>
</html>`.markup;
}

function appFacts({ name, version, migrations }: AppOverview): (string | number)[][] {
  const code = migrations ? ['Last migration', migrations.at(-1) ?? 'none'] : ['Version in force', version];
  return [['App', name], code];
}

function tolerance({ quorums, problems }: ClusterReport): Content {
  if (quorums === undefined || problems.some(({ severity }) => severity === 'unknown')) return undefined;
  return html`<p>${mayFailText({ quorums, problems })}</p>`;
}

function headlineOf(problems: readonly Problem[]): string {
  if (problems.length === 0) return 'Healthy';
  if (problems.every(({ severity }) => severity === 'unknown')) return 'Health unknown';
  return problems.length === 1 ? '1 problem' : `${problems.length} problems`;
}

function problemList(problems: readonly Problem[]): Content {
  const items = problems.slice(0, MAX_PROBLEMS).map(
    ({ kind, severity, text, detail, advice }) => html`<li data-kind="${kind}">
      <span class="badge ${severity}">${severity}</span>
      <div>
        <b>${text}</b>
        ${detail && html`<p><small>${detail}</small></p>`}
        ${advice && html`<p>What to do: ${withCommands(advice)}.</p>`}
      </div>
    </li>`,
  );
  const more = problems.length - items.length;
  return (
    items.length > 0 && html`<ul>${items}</ul>${more > 0 && noteOf(`"raftctl status" shows more; ${more} are omitted`)}`
  );
}

function noteOf(text: string): Html {
  return html`<p class="note">Note: ${withCommands(text)}.</p>`;
}

/** Messages have their commands in double quotes. */
function withCommands(text: string): Content {
  return text.split(/"(raftctl [^"]*)"/).map((part, i) => (i % 2 === 0 ? part : html`<kbd>${part}</kbd>`));
}

function chartList(charts: readonly Chart[], node: string): Content {
  if (charts.length === 0) return undefined;
  return html`<h2>Activity of ${node} <small>last ${(POINTS * POINT_MS) / 60_000} minutes</small></h2>
    <div>${charts.map(renderChart)}</div>`;
}

function pageCount(rows: readonly unknown[]): number {
  return Math.max(1, Math.ceil(rows.length / ROWS_PER_PAGE));
}

/** A table with fewer pages stays at its last one. */
function rowsOf<Row>(rows: readonly Row[], page: number): Row[] {
  const end = Math.min(page, pageCount(rows)) * ROWS_PER_PAGE;
  return rows.slice(end - ROWS_PER_PAGE, end);
}

function pageLinks(page: number, pages: number): Html {
  return html`<nav aria-label="Pages">
    ${page > 1 && html`<a href="?page=${page - 1}#shards">Previous</a>`}
    <span>Page ${page} of ${pages}</span>
    ${page < pages && html`<a href="?page=${page + 1}#shards">Next</a>`}
  </nav>`;
}
