import type { Opening, OpeningEvents } from '../carrier.js';

/**
 * Opens a channel, and begins another attempt every `period` milliseconds while none has had a result. The first
 * result counts. An attempt that began while the peer was down may hang, and must not hide that the peer is back.
 */
export function openRepeatedly(
  open: (events: OpeningEvents) => Opening,
  period: number,
  events: OpeningEvents,
): Opening {
  const attempts: Opening[] = [];
  let isOver = false;
  let resolveOver = (): void => undefined;
  const over = new Promise<void>((resolve) => (resolveOver = resolve));
  const end = (winner?: Opening): void => {
    isOver = true;
    clearInterval(timer);
    for (const attempt of attempts) if (attempt !== winner) attempt.terminate();
    resolveOver();
  };
  const begin = (): void => {
    const number = attempts.length;
    const attempt = open({
      onOpen: (channel) => {
        if (isOver) {
          channel.terminate();
          return;
        }
        end(attempts[number]);
        events.onOpen(channel);
      },
      onFailed: (reason, cause) => {
        if (isOver) return;
        end();
        events.onFailed(reason, cause);
      },
    });
    attempts.push(attempt);
  };
  const timer = setInterval(begin, period);
  try {
    begin();
  } catch (error) {
    end();
    throw error;
  }
  return {
    ended: over.then(async () => {
      await Promise.all(attempts.map(({ ended }) => ended));
    }),
    terminate: () => end(),
  };
}
