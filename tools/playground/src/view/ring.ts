import { h, type VNode } from 'vue';
import { CLIENT, type Endpoint, type Frame, type MessageView, type NodeName, type NodeView } from '../model.js';
import type { Player } from '../player/player.js';
import { hasStarted, nodeState, termStyle } from './elements.js';
import { CENTER, distance, onCircle, type Point, progress, towards, translate } from './geometry.js';
import { messageSymbol } from './message-symbol.js';

const RING_RADIUS = 152;
const NODE_RADIUS = 29;
const TIMER_RADIUS = 35;
const CLIENT_RADIUS = 22;
/** Messages keep to the right of their link, so that the two directions do not overlap. */
const LANE_OFFSET = 7;
const CROWN = 'M-8-16-9-24-4-20 0-26 4-20 9-24 8-16Z';

type Locate = (endpoint: Endpoint) => Point;

/** The nodes around the client, with their links and the messages in flight. */
export function ring(player: Player, frame: Frame): VNode {
  const nodes = frame.nodes.filter(hasStarted);
  const points = new Map(nodes.map(({ id }, index) => [id, onCircle(RING_RADIUS, index / nodes.length)]));
  const locate: Locate = (endpoint) => points.get(endpoint) ?? CENTER;
  const links = nodes.flatMap((a, index) => nodes.slice(index + 1).map((b) => link(frame, a.id, b.id, locate)));
  const height = 278 + Math.max(120, ...[...points.values()].map(({ y }) => y));
  return h('svg', { class: 'pg-ring', viewBox: `-205 -214 410 ${height}`, role: 'group', 'aria-label': 'Cluster' }, [
    h('g', links),
    h('g', { class: 'pg-client' }, [
      h('rect', { x: -26, y: -14, width: 52, height: 28, rx: 9 }),
      h('text', { y: 4 }, CLIENT),
    ]),
    h(
      'g',
      nodes.map((node) => nodeSymbol(player, frame, node, locate(node.id))),
    ),
    h(
      'g',
      frame.messages.map((message) => messageInFlight(player, frame, message, locate)),
    ),
  ]);
}

function link({ cuts }: Frame, a: NodeName, b: NodeName, locate: Locate): VNode {
  const [cut, reverse] = cuts.filter(({ from, to }) => (from === a && to === b) || (from === b && to === a));
  const [from, to] = [locate(cut?.from ?? a), locate(cut?.to ?? b)];
  const length = distance(from, to);
  const mark = reverse === undefined ? 'm-6-5 6 5-6 5m9-11v12' : 'm-4-4 8 8m0-8-8 8';
  return h('g', { class: ['pg-link', { 'is-cut': cut !== undefined }], transform: towards(from, to) }, [
    h('line', { x1: TIMER_RADIUS, x2: length - TIMER_RADIUS }),
    cut && h('path', { class: 'pg-cross', d: `M${length / 2} 0${mark}` }),
  ]);
}

function nodeSymbol(player: Player, frame: Frame, node: NodeView, at: Point): VNode {
  const { id, term, timer, role } = node;
  const isMentioned = frame.scene?.steps[frame.scene.step]?.nodes.includes(id);
  const attributes = {
    ...selectable(player, id, `${id}: ${nodeState(node)}, term ${term}`),
    class: ['pg-node', `is-${node.status}`, `is-${role}`, `is-${node.membership}`, { 'is-mentioned': isMentioned }],
    style: termStyle(term),
    transform: translate(at),
    tabindex: 0,
  };
  return h('g', attributes, [
    h('circle', { class: 'pg-halo', r: TIMER_RADIUS + 7 }),
    h('circle', { class: 'pg-track', r: TIMER_RADIUS }),
    timer && timerArc(1 - progress(frame.now, timer.from, timer.until)),
    h('circle', { class: 'pg-disc', r: NODE_RADIUS }),
    role === 'leader' && h('path', { d: CROWN }),
    h('text', { class: 'pg-name', y: 2 }, id),
    h('text', { class: 'pg-term', y: 16 }, `term ${term}`),
    h('text', { class: 'pg-role', y: at.y < 0 ? -48 : 57 }, nodeState(node)),
    (role === 'candidate' || role === 'preCandidate') && votes(frame, node),
  ]);
}

function timerArc(remaining: number): VNode {
  const dashes = `${(remaining * 100).toFixed(1)} 100`;
  return h('circle', { class: 'pg-timer', r: TIMER_RADIUS, pathLength: 100, 'stroke-dasharray': dashes });
}

function votes({ nodes }: Frame, candidate: NodeView): VNode {
  const voters = nodes.filter(({ membership }) => membership === 'voter');
  const dots = voters.map(({ id }, index) => {
    const { x, y } = onCircle(NODE_RADIUS - 7, (index - (voters.length - 1) / 2) * 0.06);
    return h('circle', { class: ['pg-vote', { 'is-granted': candidate.votes.includes(id) }], cx: x, cy: y, r: 2.8 });
  });
  return h('g', dots);
}

function messageInFlight(player: Player, { now }: Frame, message: MessageView, locate: Locate): VNode {
  const [from, to] = [locate(message.from), locate(message.to)];
  const margin = (point: Point): number => (point === CENTER ? CLIENT_RADIUS : TIMER_RADIUS) + 10;
  const travelled = (distance(from, to) - margin(from) - margin(to)) * progress(now, message.sentAt, message.arrivesAt);
  const attributes = {
    ...selectable(player, message.id, `${message.from} to ${message.to}: ${message.text}`),
    class: 'pg-message',
    transform: `${towards(from, to)} ${translate({ x: margin(from) + travelled, y: LANE_OFFSET })}`,
    // A moving message has left the pointer before a click is complete.
    onPointerdown: () => player.select(message.id),
    tabindex: player.state.playback === 'paused' ? 0 : -1,
  };
  return h('g', attributes, [
    h('circle', { class: 'pg-halo', r: 16 }),
    h('line', { class: 'pg-trail', x1: -Math.min(26, travelled + 10), style: termStyle(message.term) }),
    messageSymbol(message),
  ]);
}

/** The attributes that make an SVG element a button. */
function selectable(player: Player, id: NodeName | number, label: string): Record<string, unknown> {
  return {
    key: id,
    role: 'button',
    'aria-label': label,
    'aria-pressed': player.state.selected === id,
    onClick: () => player.select(id),
    onKeydown: (event: KeyboardEvent) => {
      if (event.key !== 'Enter' && event.key !== ' ') return;
      event.preventDefault();
      player.select(id);
    },
  };
}
