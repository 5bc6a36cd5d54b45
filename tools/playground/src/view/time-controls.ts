import { h, type VNode } from 'vue';
import type { Frame } from '../model.js';
import { DEFAULT_SLOWDOWN, type Player, SLOWDOWNS } from '../player/player.js';
import { button, formatTime, row } from './elements.js';

const ICONS = {
  'Step back': 'M3 3h2v10H3zM13 3v10L6 8z',
  Play: 'M4 2v12l10-6z',
  Pause: 'M3 3h4v10H3zM9 3h4v10H9z',
  'Step forward': 'M11 3h2v10h-2zM3 3v10l7-5z',
};

export function timeControls(player: Player, frame: Frame): VNode {
  return row(
    'Time',
    [
      iconButton('Step back', '←', () => player.step(-1), frame.now <= frame.start),
      playButton(player),
      iconButton('Step forward', '→', () => player.step(1), frame.halted !== undefined),
      timeline(player, frame),
      h('span', { class: 'pg-clock' }, formatTime(player.position)),
      speed(player),
    ],
    'pg-time',
  );
}

export function playButton(player: Player): VNode {
  const label = player.state.playback === 'paused' ? 'Play' : 'Pause';
  return iconButton(label, 'P', () => player.togglePlay(), !player.canPlay);
}

/** Handles the shortcuts while the focus is in the playground. Inputs and the scrolling logs keep their own keys. */
export function handleShortcut(player: Player, event: KeyboardEvent): void {
  if (event.altKey || event.ctrlKey || event.metaKey || player.state.frame === undefined) return;
  const target = event.target as Element;
  const usesArrows = target.matches('input, .pg-logs');
  if (event.key.toLowerCase() === 'p') player.togglePlay();
  else if (event.key === 'ArrowLeft' && !usesArrows) player.step(-1);
  else if (event.key === 'ArrowRight' && !usesArrows) player.step(1);
  else return;
  event.preventDefault();
}

function iconButton(label: keyof typeof ICONS, key: string, press: () => void, disabled: boolean): VNode {
  const icon = h('svg', { viewBox: '0 0 16 16', 'aria-hidden': true }, h('path', { d: ICONS[label] }));
  return button(icon, press, {
    disabled,
    class: { 'is-primary': label === 'Play' },
    'aria-label': label,
    title: `${label} (${key})`,
  });
}

export function timeline(player: Player, { start, end }: Frame): VNode {
  return h('input', {
    type: 'range',
    class: 'pg-timeline',
    min: Math.floor(start),
    max: Math.ceil(end),
    value: Math.ceil(player.position),
    'aria-label': 'Timeline',
    'aria-valuetext': formatTime(player.position),
    onInput: (event: Event) => player.seek(Math.min(end, Math.max(start, valueOf(event)))),
  });
}

function speed({ state }: Player): VNode {
  const text = state.slowdown === 1 ? 'real time' : `${state.slowdown}× slower`;
  return h('label', { class: 'pg-speed' }, [
    h('input', {
      type: 'range',
      max: SLOWDOWNS.length - 1,
      value: SLOWDOWNS.indexOf(state.slowdown),
      'aria-label': 'Speed',
      'aria-valuetext': text,
      onInput: (event: Event) => (state.slowdown = SLOWDOWNS[valueOf(event)] ?? DEFAULT_SLOWDOWN),
    }),
    h('span', text),
  ]);
}

function valueOf(event: Event): number {
  return (event.target as HTMLInputElement).valueAsNumber;
}
