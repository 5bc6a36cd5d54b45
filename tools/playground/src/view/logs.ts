import { computed, defineComponent, h, onMounted, onUnmounted, ref, type VNode, watch } from 'vue';
import type { EntryView, NodeView } from '../model.js';
import { hasStarted, termStyle } from './elements.js';

/** Widths in pixels, as in logs.css: a cell, and the columns for name and commit index together. */
const CELL_WIDTH = 42;
const LABELS_WIDTH = 92;
const KIND_LABELS = { command: '', noop: 'no-op', configuration: 'conf', other: '·' };

type Log = Pick<NodeView, 'id' | 'role' | 'status' | 'log' | 'lastIndex' | 'commit' | 'snapshot'>;

/** One row of cells for each log. The table follows the newest entries unless the user has scrolled back. */
export const Logs = defineComponent(
  (props: { nodes: readonly NodeView[] }) => {
    const scroller = ref<HTMLElement>();
    // Most frames change no log. They reuse the table, which has hundreds of cells in a long run.
    const logs = computed<Log[]>((previous) => {
      const next = props.nodes.filter(hasStarted).map(logOf);
      return previous !== undefined && JSON.stringify(previous) === JSON.stringify(next) ? previous : next;
    });
    const minColumns = ref(0);
    const content = computed(() => table(logs.value, minColumns.value));
    let observer: ResizeObserver | undefined;
    let isAtEnd = true;

    function follow(): void {
      if (isAtEnd) scroller.value?.scrollTo({ left: scroller.value.scrollWidth });
    }

    watch(logs, () => {
      const { scrollLeft = 0, clientWidth = 0, scrollWidth = 0 } = scroller.value ?? {};
      isAtEnd = scrollLeft + clientWidth >= scrollWidth - 4;
    });
    watch(logs, follow, { flush: 'post' });
    onMounted(() => {
      observer = new ResizeObserver(() => {
        minColumns.value = Math.floor(((scroller.value?.clientWidth ?? 0) - LABELS_WIDTH) / CELL_WIDTH);
        follow();
      });
      if (scroller.value !== undefined) observer.observe(scroller.value);
    });
    onUnmounted(() => observer?.disconnect());
    return () => h('section', { class: 'pg-logs', ref: scroller, tabindex: 0, 'aria-label': 'Logs' }, [content.value]);
  },
  { props: ['nodes'] },
);

function logOf({ id, role, status, log, lastIndex, commit, snapshot }: NodeView): Log {
  return { id, role, status, log, lastIndex, commit, snapshot };
}

/** The indexes that some node shows. Logs can be thousands of entries apart, so there may be gaps. */
function columnsOf(logs: readonly Log[], minColumns: number): number[] {
  const indexes = logs.flatMap(({ log, snapshot }) => [snapshot?.index ?? 0, ...log.map(({ index }) => index)]);
  const columns = [...new Set(indexes)].filter((index) => index > 0).sort((a, b) => a - b);
  while (columns.length < minColumns) columns.push((columns.at(-1) ?? 0) + 1);
  return columns;
}

function table(logs: readonly Log[], minColumns: number): VNode {
  const columns = columnsOf(logs, minColumns);
  const titles = columns.map((index, at) => (index === (columns[at - 1] ?? 0) + 1 ? `${index}` : `…${index}`));
  return h('table', [
    h(
      'thead',
      h(
        'tr',
        ['Log', ...titles, 'commit'].map((title) => h('th', { scope: 'col' }, title)),
      ),
    ),
    h(
      'tbody',
      logs.map((log) => logRow(log, columns)),
    ),
  ]);
}

function logRow(node: Log, columns: readonly number[]): VNode {
  const { id, log, snapshot, commit } = node;
  const first = log[0]?.index ?? Infinity;
  const compacted = columns.filter((index) => index <= (snapshot?.index ?? 0) && index < first).length;
  const cells = columns.slice(compacted).map((index) => {
    const entry = log[index - first];
    const marks = { 'is-commit': index === commit, 'is-in-snapshot': index <= (snapshot?.index ?? 0) };
    if (entry !== undefined) return h('td', { class: marks }, entryCell(entry, index <= commit));
    return h('td', { class: marks }, h('div', { class: 'pg-cell is-empty' }, index <= node.lastIndex ? '…' : ''));
  });
  return h('tr', { key: id, class: [`is-${node.status}`, `is-${node.role}`] }, [
    h('th', { scope: 'row' }, h('span', id)),
    snapshot !== undefined &&
      compacted > 0 &&
      h(
        'td',
        { colspan: compacted, class: { 'is-commit': columns[compacted - 1] === commit } },
        snapshotCell(snapshot, compacted),
      ),
    ...cells,
    h('td', node.status === 'down' ? 'down' : commit),
  ]);
}

function snapshotCell({ index, term }: NonNullable<Log['snapshot']>, columns: number): VNode {
  const title = `Snapshot up to index ${index}, term ${term}`;
  return h('div', { class: 'pg-cell is-snapshot', style: termStyle(term), title }, columns > 1 ? 'snapshot' : 'snap');
}

function entryCell({ index, term, kind, label, text }: EntryView, isCommitted: boolean): VNode {
  const title = `Index ${index}, term ${term}, ${isCommitted ? 'committed' : 'not known to be committed'}: ${text}`;
  return h('div', { class: ['pg-cell', { 'is-committed': isCommitted }], style: termStyle(term), role: 'img', title }, [
    h('b', term),
    h('small', label === '' ? KIND_LABELS[kind] : `x=${label}`),
  ]);
}
