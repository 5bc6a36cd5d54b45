import { Socket } from 'node:net';
import type { LinkDirection, LinkShape } from './shape.js';
import { ShapedPipe } from './shaped-pipe.js';

/** One connection through a `LinkProxy`. */
export interface ProxiedConnection {
  /** While a direction is held, its bytes and its close wait, and neither end is notified. */
  hold(direction: LinkDirection, isHeld: boolean): void;
  /** Closes both ends at once. Bytes in flight are lost. */
  cut(): void;
}

interface ConnectionDeps {
  readonly target: { readonly host: string; readonly port: number };
  readonly shape: () => LinkShape;
  readonly onUpload: (bytes: Uint8Array) => void;
  readonly onDelivered: (direction: LinkDirection, bytes: number) => void;
  /** Called once both ends are closed. */
  readonly onClose: () => void;
}

/** Connects an accepted socket, which must be paused, to the target. */
export function proxyConnection(near: Socket, deps: ConnectionDeps): ProxiedConnection {
  const { shape, onDelivered } = deps;
  const far = new Socket({ allowHalfOpen: true }).setNoDelay(true);
  near.on('data', deps.onUpload);
  const pipes = {
    up: new ShapedPipe(near, far, shape, (bytes) => onDelivered('up', bytes)),
    down: new ShapedPipe(far, near, shape, (bytes) => onDelivered('down', bytes)),
  };
  const held = { up: false, down: false };
  let isDialling = true;
  const update = (): void => {
    pipes.up.hold(isDialling || held.up);
    pipes.down.hold(isDialling || held.down);
  };
  update();
  const dial = setTimeout(() => {
    far.connect(deps.target);
    isDialling = false;
    update();
  }, shape().dialDelay + shape().roundTrip);
  let openEnds = 2;
  for (const socket of [near, far]) {
    // A close follows each error, and the pipe forwards it to the other end.
    socket.on('error', () => undefined);
    socket.once('close', () => {
      if (--openEnds === 0) deps.onClose();
    });
  }
  return {
    hold(direction, isHeld) {
      held[direction] = isHeld;
      update();
    },
    cut() {
      clearTimeout(dial);
      near.destroy();
      far.destroy();
    },
  };
}
