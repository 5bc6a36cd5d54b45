import { h, type VNode, type VNodeChild } from 'vue';
import type { Frame, SceneView } from '../model.js';
import type { Player } from '../player/player.js';
import { adviceFor } from './advice.js';
import { button, hint, row } from './elements.js';

/** Says what the drawing shows: the step of a scene, a replay, or a violation. */
export function caption(player: Player, frame: Frame): VNode {
  const { scene, violation } = frame;
  const content =
    scene !== undefined && violation === undefined ? sceneCaption(player, frame, scene) : runCaption(player, frame);
  return h('div', { class: ['pg-caption', { 'is-violation': violation !== undefined }] }, content);
}

/** All sentences share one grid cell, so the longest sets the height and nothing around them moves. */
export function sentence({ now }: Frame, { steps, step }: SceneView): VNode {
  const sentences = steps.map(({ text, at }, index) =>
    h('p', { class: { 'is-past': now > at }, 'aria-hidden': index !== step }, text),
  );
  return h('div', { class: 'pg-sentence' }, sentences);
}

function sceneCaption(player: Player, frame: Frame, scene: SceneView): VNodeChild[] {
  const { steps, step } = scene;
  const isLast = step === steps.length - 1;
  return [
    sentence(frame, scene),
    row('Steps of the scene', [
      hint(`${step + 1} of ${steps.length}`),
      button('Previous', () => player.previousSceneStep(), { disabled: frame.now <= frame.start }),
      isLast
        ? button('Again', () => player.seek(frame.start))
        : button(player.state.playback === 'paused' ? 'Next' : 'Skip', () => player.nextSceneStep(), {
            class: 'is-primary',
          }),
    ]),
  ];
}

function runCaption(player: Player, frame: Frame): VNodeChild[] {
  const { replay, violation, halted, seed, end } = frame;
  return [
    h('div', { class: 'pg-summary' }, [
      violation && h('p', { role: 'alert' }, [h('b', `Violation of ${violation.rule}: `), violation.what]),
      h('p', replay?.text ?? halted ?? adviceFor(frame, player.state.playback === 'paused')),
    ]),
    replay === undefined && player.state.showsMore && hint(`seed ${seed}`),
    replay !== undefined &&
      replay.groups.length > 1 &&
      row('Groups', [
        hint('Group'),
        replay.groups.map((group) =>
          button(group, () => player.showGroup(group), { 'aria-pressed': group === replay.group }),
        ),
      ]),
    replay?.fails && button('Go to the violation', () => player.seek(end), { disabled: violation !== undefined }),
  ];
}
