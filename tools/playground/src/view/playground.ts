import {
  defineComponent,
  h,
  onBeforeUpdate,
  onMounted,
  onUnmounted,
  onUpdated,
  type Ref,
  ref,
  type VNode,
  type VNodeChild,
  watch,
} from 'vue';
import type { Frame } from '../model.js';
import { useLocationHash } from '../player/location.js';
import { Player } from '../player/player.js';
import { caption, sentence } from './caption.js';
import { ClientForm, describeRequest, requestList } from './client.js';
import { button, formatTime } from './elements.js';
import { inspector, selectionSummary } from './inspector.js';
import { Legend } from './legend.js';
import { Logs } from './logs.js';
import { ring } from './ring.js';
import { handleShortcut, playButton, timeControls, timeline } from './time-controls.js';
import { embedHeader, sharing, Toolbar } from './toolbar.js';

/**
 * Without props, the full playground, which reads and writes `location.hash`. With `scene` and `href` (the URL of the
 * full playground), one scene for a chapter, which starts its worker when it becomes visible. With `demo` too, the
 * scene plays by itself and has few controls.
 */
export const Playground = defineComponent(
  (props: { scene?: string; href?: string; demo?: boolean }) => {
    const player = new Player({ isDemo: props.demo === true });
    const root = ref<HTMLElement>();
    const wasSeen = ref(false);

    if (props.scene === undefined) useLocationHash(player, () => root.value?.scrollIntoView());
    watch([wasSeen, () => props.scene], ([seen, scene]) => {
      if (seen && scene !== undefined) player.open(`scene=${scene}`);
    });
    useVisibility(root, (isVisible) => {
      wasSeen.value ||= isVisible;
      player.setVisible(isVisible);
    });
    useFocusFallback(root);
    onUnmounted(() => player.close());

    return () => {
      const { scene, href = '', demo = false } = props;
      const attributes = {
        ref: root,
        class: [
          'pg',
          scene === undefined ? 'pg-full' : 'pg-embed',
          { 'pg-demo': demo, 'is-busy': player.state.pendingCommands > 0 },
        ],
        tabindex: -1,
        'aria-label': scene === undefined ? 'Playground' : `Scene ${scene}`,
        onKeydown: (event: KeyboardEvent) => handleShortcut(player, event),
      };
      const sceneLayout = demo ? demoLayout : embedLayout;
      const layout = scene === undefined ? fullLayout(player) : sceneLayout(player, scene, href);
      // A demo would interrupt a screen reader without end.
      return h('section', attributes, [...layout, !demo && announcements(player)]);
    };
  },
  { props: ['scene', 'href', 'demo'] },
);

function fullLayout(player: Player): VNodeChild[] {
  const { frame } = player.state;
  const toolbar = h(Toolbar, { player, current: frame?.scene?.id });
  if (frame === undefined) return [toolbar, placeholder(player), h('div', { class: 'pg-bar' }, sharing(player))];
  const isReplay = frame.mode === 'replay';
  const isGuided = frame.scene !== undefined && player.state.selected === undefined;
  return [
    toolbar,
    caption(player, frame),
    h('div', { class: ['pg-stage', { 'is-replay': isReplay, 'is-guided': isGuided }], onClick: revealActions }, [
      ring(player, frame),
      h(Logs, { nodes: frame.nodes }),
      isReplay && inspector(player, frame),
      h(
        'div',
        { class: 'pg-activity' },
        isReplay ? eventList(frame) : [h(ClientForm, { player, frame }), requestList(frame)],
      ),
      !isReplay && inspector(player, frame),
    ]),
    h('div', { class: 'pg-bar' }, [timeControls(player, frame), sharing(player), notice(player)]),
    h('div', { class: 'pg-footer' }, [h(Legend), !isReplay && eventList(frame)]),
  ];
}

/** On a phone, the actions are below the ring. Selecting something in the ring brings both onto the screen. */
function revealActions({ target, currentTarget }: MouseEvent): void {
  const stage = currentTarget as HTMLElement;
  const isOneColumn = getComputedStyle(stage).flexDirection === 'column';
  if (isOneColumn && (target as Element).closest('.pg-node, .pg-message') !== null) stage.scrollIntoView();
}

function embedLayout(player: Player, scene: string, href: string): VNodeChild[] {
  const { frame } = player.state;
  const header = embedHeader(player, scene, href);
  if (frame === undefined) return [header, placeholder(player)];
  return [
    header,
    caption(player, frame),
    h('div', { class: 'pg-stage' }, [
      ring(player, frame),
      h(Logs, { nodes: frame.nodes }),
      h('div', [requestList(frame), selectionSummary(player, frame)]),
    ]),
    h('div', { class: 'pg-bar' }, [timeControls(player, frame), notice(player)]),
    h('details', [h('summary', 'Legend'), h(Legend)]),
  ];
}

function demoLayout(player: Player, scene: string, href: string): VNodeChild[] {
  const { frame } = player.state;
  const header = embedHeader(player, scene, href);
  if (frame?.scene === undefined) return [header, placeholder(player)];
  return [
    header,
    h('div', { class: 'pg-caption' }, sentence(frame, frame.scene)),
    h('div', { class: 'pg-stage', inert: true }, [ring(player, frame), h(Logs, { nodes: frame.nodes })]),
    h('div', { class: 'pg-bar' }, [playButton(player), timeline(player, frame), notice(player)]),
  ];
}

function placeholder(player: Player): VNode {
  return h('div', { class: 'pg-placeholder' }, [notice(player) ?? 'Running the simulator…']);
}

function notice(player: Player): VNode | undefined {
  const { state } = player;
  if (state.notice === undefined) return undefined;
  const { level, text } = state.notice;
  return h('div', { class: ['pg-notice', `is-${level}`] }, [
    h('p', { role: 'alert' }, text),
    level === 'fatal' && button('Try again', () => player.retry()),
    level === 'error' && state.frame === undefined && button('Start a new cluster', () => player.open('')),
    state.frame !== undefined && button('Close', () => (state.notice = undefined)),
  ]);
}

/** Newest first. */
function eventList({ events }: Frame): VNode {
  const items = events
    .toReversed()
    .map(({ at, text }) => h('li', [h('span', { class: 'pg-clock' }, formatTime(at)), text]));
  return h('ol', { class: 'pg-list pg-events', 'aria-label': 'Events', tabindex: 0 }, items);
}

/** What a screen reader says instead of the drawing. */
function announcements({ state: { frame, selected } }: Player): VNode {
  const request = frame?.requests.at(-1);
  return h('div', { key: 'announcements', class: 'pg-offscreen', 'aria-live': 'polite' }, [
    h('p', (frame?.scene?.steps[frame.scene.step] ?? frame?.events.at(-1))?.text),
    h('p', request && describeRequest(request)),
    h('p', frame?.messages.find(({ id }) => id === selected)?.text),
  ]);
}

function useVisibility(root: Ref<HTMLElement | undefined>, onChange: (isVisible: boolean) => void): void {
  let observer: IntersectionObserver | undefined;
  onMounted(() => {
    observer = new IntersectionObserver((entries) => onChange(entries.at(-1)?.isIntersecting === true));
    if (root.value !== undefined) observer.observe(root.value);
  });
  onUnmounted(() => observer?.disconnect());
}

/** Keeps the focus in the playground when its element disappears, as a message does on arrival. */
function useFocusFallback(root: Ref<HTMLElement | undefined>): void {
  const hasFocus = (): boolean => root.value?.contains(document.activeElement) === true;
  let hadFocus = false;
  onBeforeUpdate(() => (hadFocus = hasFocus()));
  onUpdated(() => {
    if (hadFocus && !hasFocus()) root.value?.focus({ preventScroll: true });
  });
}
