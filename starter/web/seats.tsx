import { useEffect, useState } from 'react';
import type { node } from '../src/node.ts';
import { trpc } from './client.ts';

export function Seats({ user }: { user: string }) {
  const [view, setView] = useState<Awaited<ReturnType<typeof node.queries.view>>>();
  const [live, setLive] = useState(false);
  const [pending, setPending] = useState(0);
  const [error, setError] = useState<Error>();
  useEffect(() => {
    const subscription = trpc.view.subscribe(undefined, {
      onData: setView,
      onError: setError,
      onConnectionStateChange: ({ state }) => setLive(state === 'pending'),
    });
    return () => subscription.unsubscribe();
  }, []);

  /** Each click gets a new key, with which it counts once, however often it is sent. */
  const click =
    (command: 'topUp' | 'book' | 'cancel', seat = '') =>
    () => {
      setError(undefined);
      setPending((count) => count + 1);
      const call = trpc[command].mutate({ seat, key: crypto.randomUUID() });
      void call.catch(setError).finally(() => setPending((count) => count - 1));
    };

  if (!view) return <p aria-busy={!error}>{error?.message ?? 'Connecting…'}</p>;
  return (
    <>
      <form method="post" action="/logout" className="row">
        <h1>Seats</h1>
        <button className="outline secondary">Log out {user}</button>
      </form>
      <p role="status">
        <span aria-busy={!live || pending > 0} />{' '}
        {!live ? 'Reconnecting… Your clicks are kept.' : pending ? 'Saving…' : `Live. Each seat costs $${view.price}.`}
      </p>
      <div className="grid">
        <article className="seats">
          <header>Stage</header>
          {view.seats.map(({ seat, taken }) => {
            const mine = view.mine.some((row) => row.seat === seat);
            const onClick = click(mine ? 'cancel' : 'book', seat);
            return (
              <button
                key={seat}
                className={mine ? '' : 'outline'}
                aria-pressed={mine}
                disabled={taken && !mine}
                onClick={onClick}
              >
                {seat}
              </button>
            );
          })}
        </article>
        <article>
          <div className="row">
            <h2>Wallet: ${view.balance}</h2>
            <button onClick={click('topUp')}>Add $20</button>
          </div>
          <p>Your seats: {view.mine.map(({ seat }) => seat).join(', ') || 'none yet'}</p>
          <p role="alert">{error?.message}</p>
          <small>Choose one of your seats to cancel it.</small>
        </article>
      </div>
    </>
  );
}
