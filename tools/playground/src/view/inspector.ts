import { h, type VNode, type VNodeChild } from 'vue';
import type { Frame, MessageView, NodeActionType, NodeView } from '../model.js';
import type { Player } from '../player/player.js';
import { button, formatTime, hasStarted, hint, nodeState, row } from './elements.js';

const ACTIONS: Record<NodeActionType, readonly [label: string, help: string]> = {
  kill: ['Kill', 'End the process. Its disk stays.'],
  restart: ['Restart', 'Start the process again from its disk.'],
  pause: ['Pause', 'Freeze the process, as a long garbage collection does.'],
  resume: ['Resume', 'Let the frozen process continue.'],
  timeout: ['Time out', 'Let the election timer expire now.'],
  snapshot: ['Snapshot', 'Take a snapshot and compact the log.'],
  isolate: ['Isolate', 'Cut the links to all other nodes.'],
  reconnect: ['Reconnect', 'Heal the links to all other nodes.'],
  wipe: ['Wipe disk', 'Restart with an empty disk.'],
  replace: ['Replace', 'Make the cluster accept the new disk.'],
  add: ['Add', 'Make this node a voter.'],
  remove: ['Remove', 'Remove this member from the cluster.'],
};

/** A button offers the last of its actions that is possible, so an action and its reverse share place and focus. */
type ActionSlot = readonly [NodeActionType, ...NodeActionType[]];

const SLOTS: readonly ActionSlot[] = [
  ['kill'],
  ['restart'],
  ['pause', 'resume'],
  ['timeout'],
  ['snapshot'],
  ['wipe', 'replace'],
  ['add'],
  ['remove'],
];

/** The state of the selected node or message, and what one can do to it. */
export function inspector(player: Player, frame: Frame): VNode {
  const { selected } = player.state;
  const node =
    typeof selected === 'number' ? undefined : (frame.nodes.find(({ id }) => id === selected) ?? frame.nodes[0]);
  const position = frame.messages.findIndex(({ id }) => id === selected);
  const message = frame.messages[position];
  const next = frame.messages[(position + 1) % frame.messages.length];
  const tabs = frame.nodes.map((each) =>
    button(each.id, () => player.select(each.id), { 'aria-pressed': each === node, class: `is-${each.status}` }),
  );
  return h('section', { class: 'pg-inspector', 'aria-label': 'Selection' }, [
    row(
      'Select',
      [
        ...tabs,
        button('Next message', () => next && player.select(next.id), {
          disabled: next === undefined,
          'aria-pressed': node === undefined,
        }),
      ],
      'pg-tabs',
    ),
    h('p', { class: 'pg-facts' }, node === undefined ? describeMessage(message) : describeNode(node)),
    frame.mode !== 'replay' && (node === undefined ? dropButton(player, message) : nodeActions(player, frame, node)),
  ]);
}

/** The state of the selection without its actions, for an embedded scene. */
export function selectionSummary({ state }: Player, frame: Frame): VNodeChild {
  const node = frame.nodes.find(({ id }) => id === state.selected);
  const message = frame.messages.find(({ id }) => id === state.selected);
  return (node ?? message) && h('p', { class: 'pg-facts' }, node ? describeNode(node) : describeMessage(message));
}

function describeNode(node: NodeView): VNodeChild[] {
  const facts = [
    `term ${node.term}`,
    node.votedFor !== undefined && `voted for ${node.votedFor}`,
    node.votes.length > 0 && `votes from ${node.votes.join(', ')}`,
    node.value !== undefined && `x = ${node.value}`,
    node.snapshot !== undefined && `snapshot at ${node.snapshot.index}`,
    node.peers.length > 0 &&
      `match/next ${node.peers.map(({ id, match, next }) => `${id} ${match}/${next}`).join(', ')}`,
  ];
  const shown = [...(hasStarted(node) ? facts : []), node.note].filter((fact) => typeof fact === 'string');
  return [h('b', `${node.id}: ${nodeState(node)}`), shown.map((fact) => ` · ${fact}`).join('')];
}

function describeMessage(message: MessageView | undefined): VNodeChild[] {
  if (message === undefined) return ['The message is no longer in flight.'];
  return [
    h('b', `${message.from} → ${message.to}`),
    ` · ${message.text} · arrives at ${formatTime(message.arrivesAt)}`,
  ];
}

function dropButton(player: Player, message: MessageView | undefined): VNode {
  const drop = (): void => message && player.act({ type: 'drop', message: message.id });
  return row('Message actions', [button('Drop', drop, { disabled: message?.canDrop !== true })]);
}

function nodeActions(player: Player, frame: Frame, node: NodeView): VNode[] {
  function actionButton(slot: ActionSlot): VNode {
    const type = slot.findLast((each) => node.actions.includes(each)) ?? slot[0];
    const [label, title] = ACTIONS[type];
    const options = { title, disabled: !node.actions.includes(type), 'aria-label': `${label} ${node.id}` };
    return button(label, () => player.act({ type, node: node.id }), options);
  }

  function linkButton({ id }: NodeView): VNode {
    const isCut = frame.cuts.some(({ from, to }) => from === node.id && to === id);
    const options = {
      class: 'pg-cut',
      disabled: !hasStarted(node),
      'aria-pressed': isCut,
      'aria-label': `Cut link to ${id}`,
    };
    return button(id, () => player.act({ type: isCut ? 'heal' : 'cut', a: node.id, b: id }), options);
  }

  return [
    row('Node actions', SLOTS.map(actionButton)),
    row('Links', [
      hint('Cut link to'),
      frame.nodes.filter((other) => other !== node && hasStarted(other)).map(linkButton),
      actionButton(['isolate']),
      actionButton(['reconnect']),
      button('Heal all', () => player.act({ type: 'healAll' }), { disabled: frame.cuts.length === 0 }),
    ]),
  ];
}
