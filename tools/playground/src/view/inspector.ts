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

const MAIN_SLOTS: readonly ActionSlot[] = [['kill'], ['restart'], ['isolate']];
const RARE_SLOTS: readonly ActionSlot[] = [
  ['pause', 'resume'],
  ['timeout'],
  ['snapshot'],
  ['wipe', 'replace'],
  ['add'],
  ['remove'],
];

/** The state of the selected node or message, and what one can do to it. A replay has all details, and no actions. */
export function inspector(player: Player, frame: Frame): VNode {
  const { selected, showsMore } = player.state;
  const node =
    typeof selected === 'number' ? undefined : (frame.nodes.find(({ id }) => id === selected) ?? frame.nodes[0]);
  const message = frame.messages.find(({ id }) => id === selected);
  const isReplay = frame.mode === 'replay';
  const isDetailed = showsMore || isReplay;
  const actions = [
    row(
      'Actions',
      [
        node === undefined ? dropButton(player, message) : mainActions(player, frame, node),
        button('More', () => (player.state.showsMore = !showsMore), { class: 'pg-more', 'aria-expanded': showsMore }),
      ],
      'pg-main',
    ),
    showsMore && node !== undefined && rareActions(player, frame, node),
  ];
  return h('section', { class: 'pg-inspector', 'aria-label': 'Selection' }, [
    tabs(player, frame, node, isDetailed),
    h('p', { class: 'pg-facts' }, node === undefined ? describeMessage(message) : describeNode(node, isDetailed)),
    !isReplay && actions,
  ]);
}

function tabs(player: Player, { nodes, messages }: Frame, current: NodeView | undefined, isDetailed: boolean): VNode {
  const next = messages[(messages.findIndex(({ id }) => id === player.state.selected) + 1) % messages.length];
  const nodeTabs = nodes
    .filter((node) => isDetailed || node === current || hasStarted(node))
    .map((node) =>
      button(node.id, () => player.select(node.id), { 'aria-pressed': node === current, class: `is-${node.status}` }),
    );
  const messageTab = button('Next message', () => next && player.select(next.id), {
    disabled: next === undefined,
    'aria-pressed': current === undefined,
  });
  return row('Select', [nodeTabs, isDetailed && messageTab], 'pg-tabs');
}

/** The state of the selection without its actions, for an embedded scene. */
export function selectionSummary({ state }: Player, frame: Frame): VNodeChild {
  const node = frame.nodes.find(({ id }) => id === state.selected);
  const message = frame.messages.find(({ id }) => id === state.selected);
  return (
    (node ?? message) && h('p', { class: 'pg-facts' }, node ? describeNode(node, false) : describeMessage(message))
  );
}

function describeNode(node: NodeView, isDetailed: boolean): VNodeChild[] {
  const facts = [
    `term ${node.term}`,
    node.votedFor !== undefined && `voted for ${node.votedFor}`,
    node.votes.length > 0 && `votes from ${node.votes.join(', ')}`,
    node.value !== undefined && `x = ${node.value}`,
    node.snapshot !== undefined && `snapshot at ${node.snapshot.index}`,
    isDetailed &&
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
  return button('Drop', drop, { class: 'is-drop', disabled: message?.canDrop !== true });
}

function actionButton(player: Player, node: NodeView, slot: ActionSlot): VNode {
  const type = slot.findLast((each) => node.actions.includes(each)) ?? slot[0];
  const [label, title] = ACTIONS[type];
  return button(label, () => player.act({ type, node: node.id }), {
    title,
    class: `is-${type}`,
    disabled: !node.actions.includes(type),
    'aria-label': `${label} ${node.id}`,
  });
}

function mainActions(player: Player, frame: Frame, node: NodeView): VNode[] {
  return [
    ...MAIN_SLOTS.map((slot) => actionButton(player, node, slot)),
    button('Heal all', () => player.act({ type: 'healAll' }), { disabled: frame.cuts.length === 0 }),
  ];
}

function rareActions(player: Player, frame: Frame, node: NodeView): VNode[] {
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
    row(
      'More actions',
      RARE_SLOTS.map((slot) => actionButton(player, node, slot)),
    ),
    row('Links', [
      hint('Cut link to'),
      frame.nodes.filter((other) => other !== node && hasStarted(other)).map(linkButton),
      actionButton(player, node, ['reconnect']),
    ]),
  ];
}
