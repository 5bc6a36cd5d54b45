import { defineComponent, h, ref, type VNode, watch } from 'vue';
import { type Frame, MAX_VALUE, type NodeName, type RequestView } from '../model.js';
import type { Player } from '../player/player.js';
import { button, hasStarted } from './elements.js';

const STATUS_SIGNS = { pending: '…', ok: '✓', failed: '✕', unknown: '?' };

/** Sends writes and reads. The value counts up, so that the entries in the logs differ. */
export const ClientForm = defineComponent(
  (props: { player: Player; frame: Frame }) => {
    const value = ref('1');
    const isPinned = ref(false);
    // A scene or a link brings writes of its own.
    watch(() => props.frame.requests.findLast(({ kind }) => kind === 'write')?.value, suggestAfter, {
      immediate: true,
    });

    function suggestAfter(written: number | undefined): void {
      if (written !== undefined) value.value = String((written % MAX_VALUE) + 1);
    }

    function selectedNode(): NodeName | undefined {
      const nodes = props.frame.nodes.filter(hasStarted);
      return (nodes.find(({ id }) => id === props.player.state.selected) ?? nodes[0])?.id;
    }

    function target(): { node?: NodeName } {
      const node = selectedNode();
      return isPinned.value && node !== undefined ? { node } : {};
    }

    function write(event: Event): void {
      event.preventDefault();
      props.player.act({ type: 'write', value: Number(value.value), ...target() });
      suggestAfter(Number(value.value));
    }

    function onInput(event: Event): void {
      value.value = (event.target as HTMLInputElement).value;
    }

    return () =>
      h('form', { class: 'pg-row pg-main', 'aria-label': 'Client', onSubmit: write }, [
        h('label', [
          'x =',
          h('input', { type: 'number', min: 0, max: MAX_VALUE, required: true, value: value.value, onInput }),
        ]),
        h('button', { type: 'submit', class: 'is-primary' }, 'Write'),
        button('Read', () => props.player.act({ type: 'read', ...target() })),
        (props.player.state.showsMore || isPinned.value) &&
          h('label', { title: 'The client can reach only the selected node.' }, [
            h('input', {
              type: 'checkbox',
              checked: isPinned.value,
              onChange: () => (isPinned.value = !isPinned.value),
            }),
            `only at ${selectedNode() ?? ''}`,
          ]),
      ]);
  },
  { props: ['player', 'frame'] },
);

export function describeRequest({ text, status, result }: RequestView): string {
  return `${text} → ${result === '' ? status : result}`;
}

/** Newest first. */
export function requestList({ requests }: Frame): VNode {
  const items = requests
    .toReversed()
    .map((request) =>
      h('li', { key: request.id, class: `is-${request.status}` }, [
        h('b', { role: 'img', title: request.status }, STATUS_SIGNS[request.status]),
        describeRequest(request),
      ]),
    );
  return h(
    'ol',
    { class: 'pg-list pg-requests', 'aria-label': 'Requests', tabindex: items.length > 0 ? 0 : -1 },
    items,
  );
}
