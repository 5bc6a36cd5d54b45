// The script of the flame graph's page.
import flamegraph from 'd3-flame-graph';
import { select } from 'd3-selection';
import type { Category, FlameData, Frame, ProcessGraph } from '../model.js';
import { functionTimes, labelOf, matchedTime, matches, selfTime } from './times.js';

const LEGEND: readonly (readonly [Category, string])[] = [
  ['app', 'app'],
  ['lol', 'lol'],
  ['dependency', 'other packages'],
  ['node', 'Node'],
  ['gc', 'garbage collection'],
];
const HINT = 'Width is time. Each function is below its caller. Click one to zoom.';
const TABLE_ROWS = 25;

const data = JSON.parse(select('#data').text()) as FlameData;
const graph = select('#graph');
const search = select('#search');
const runs = select('#runs');

function percent(part: number, total: number): string {
  return `${(total === 0 ? 0 : (100 * part) / total).toFixed(1)}%`;
}

function milliseconds(microseconds: number): string {
  return `${Math.round(microseconds / 1000).toLocaleString('en')} ms`;
}

function graphWidth(): number {
  return Number(graph.property('clientWidth'));
}

const chart = flamegraph<Frame>()
  .inverted(true)
  .minFrameSize(1)
  .transitionDuration(0)
  .resetHeightOnZoom(true)
  .setColorMapper((cell) => `var(--${cell.highlight === true ? 'match' : cell.data.category})`)
  .setSearchMatch((cell, text) => matches(cell.data, text))
  .setDetailsHandler((label) => select('#details').text(label ?? HINT));

function showLegend({ root, idle }: ProcessGraph): void {
  const legend = select('#legend').text('');
  const total = root.value + idle;
  legend
    .append('li')
    .append('b')
    .text(`busy ${percent(root.value, total)} of ${milliseconds(total)}`);
  const times = functionTimes(root);
  // A slow command spends most of its time in lol's tables, so its self time alone would mislead.
  const inApp = matchedTime(root, ({ category }) => category === 'app');
  for (const [category, label] of LEGEND) {
    const time = times.reduce((sum, { frame, self }) => sum + (frame.category === category ? self : 0), 0);
    const item = legend.append('li').attr('class', 'swatch').style('--colour', `var(--${category})`);
    const note = category === 'app' ? ` (total ${percent(inApp, root.value)})` : '';
    item.text(`${label} ${percent(time, root.value)}${note}`);
  }
}

/** Highlights the frames that match the search, and lists their functions. An empty search lists all functions. */
function showSearch(root: Frame): void {
  const text = String(search.property('value')).trim();
  chart.search(text);
  const time = matchedTime(root, (frame) => matches(frame, text));
  const result = time === 0 ? 'No match' : `${percent(time, root.value)} of busy time`;
  select('#matches').text(text === '' ? '' : result);
  const body = select('#functions').text('');
  const listed = functionTimes(root).filter(({ frame }) => text === '' || matches(frame, text));
  for (const { frame, self, total } of listed.slice(0, TABLE_ROWS)) {
    const row = body.append('tr');
    row.append('td').text(percent(self, root.value));
    row.append('td').text(percent(total, root.value));
    const button = row.append('td').append('button').attr('class', 'function swatch').text(frame.name);
    button.style('--colour', `var(--${frame.category})`).on('click', () => {
      search.property('value', labelOf(frame)).dispatch('input');
      document.getElementById('search')?.focus();
      window.scrollTo(0, 0);
    });
    row.append('td').text(frame.location);
  }
}

function showProcess(shown: ProcessGraph): void {
  const { root } = shown;
  select('#processes')
    .selectAll('button')
    .attr('aria-pressed', (each) => each === shown);
  select('#details').text(root.value === 0 ? 'This process was idle in every sample.' : HINT);
  showLegend(shown);
  chart.destroy().width(graphWidth());
  chart.setLabelHandler(({ data: frame }) => {
    const total = `${percent(frame.value, root.value)} (${milliseconds(frame.value)})`;
    return `${labelOf(frame)}: total ${total}, self ${percent(selfTime(frame), root.value)}`;
  });
  // The chart keeps its zoom in the frames, so it gets a copy.
  chart(graph.datum(structuredClone(root)));
  search.on('input', () => showSearch(root)).dispatch('input');
}

function showRun(): void {
  const run = data.runs[Number(runs.property('selectedIndex'))];
  if (run?.processes[0] === undefined) return;
  select('#summary').text(run.summary);
  const buttons = select('#processes').selectAll('button').data(run.processes).join('button');
  buttons.text(({ name }) => name).on('click', (_, each) => showProcess(each));
  showProcess(run.processes[0]);
}

document.title = `Flame graph of ${data.title}`;
select('#title').text(document.title);
for (const { name } of data.runs) runs.append('option').text(name);
runs
  .property('selectedIndex', data.runs.length - 1)
  .property('hidden', data.runs.length === 1)
  .on('change', showRun);
select('#reset').on('click', () => chart.resetZoom());
window.addEventListener('keydown', ({ key }) => {
  if (key === 'Escape') chart.resetZoom();
});
window.addEventListener('resize', () => chart.width(graphWidth()).update());
showRun();
