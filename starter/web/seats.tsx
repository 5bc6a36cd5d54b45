import { useEffect, useState } from 'react';
import type { node } from '../src/node.ts';
import { pause, trpc } from './client.ts';

type Click = { command: 'topUp' | 'book' | 'cancel'; seat: string; key: string };

export function Seats({ user, id }: { user: string; id: string }) {
  const [view, setView] = useState<Awaited<ReturnType<typeof node.queries.view>>>();
  const [live, setLive] = useState(false);
  const [error, setError] = useState<Error>();
  // The clicks without a response are stored under the id of the login, and sent again after a reload.
  const [pending, setPending] = useState(() => JSON.parse(sessionStorage.getItem(id) ?? '[]') as Click[]);
  useEffect(() => sessionStorage.setItem(id, JSON.stringify(pending)), [id, pending]);
  useEffect(() => {
    const onConnectionStateChange = () => setLive(false); // Until the next heartbeat.
    trpc.view.subscribe(undefined, { onData: setView, onError: setError, onConnectionStateChange });
    for (const each of pending) void send(each);
    void heartbeat().catch(setError);
  }, []);

  /** A socket stays open while the cluster has no majority. Only a response to a query shows that the page is live. */
  async function heartbeat() {
    for (; ; await pause()) {
      const late = setTimeout(setLive, 2_000, false);
      await trpc.heartbeat.query().finally(() => clearTimeout(late));
      setLive(true);
    }
  }
  async function send(click: Click) {
    await trpc[click.command].mutate(click).catch(setError);
    setPending((all) => all.filter((each) => each !== click));
  }
  /** Each click gets a new key, with which it counts once, however often it is sent. */
  const onClick = (command: Click['command'], seat: string) => (event: { detail: number }) => {
    if (seat && (event.detail > 1 || pending.some((each) => each.seat === seat))) return; // A double click is one.
    const click = { command, seat, key: crypto.randomUUID() };
    setError(undefined);
    setPending((all) => [...all, click]);
    void send(click);
  };

  if (!view) return <p aria-busy={!error}>{error?.message ?? 'Connecting…'}</p>;
  const status = pending.length > 0 ? 'Saving…' : `Live. Each seat costs $${view.price}.`;
  return (
    <>
      <form method="post" action="/logout" className="row">
        <h1>Seats</h1>
        <button className="outline secondary">Log out {user}</button>
      </form>
      <p role="status">
        <span aria-busy={!live || pending.length > 0} /> {live ? status : 'Reconnecting… Your clicks are kept.'}
      </p>
      <div className="grid">
        <article className="seats">
          <header>Stage</header>
          {view.seats.map(({ seat, taken }) => {
            const mine = view.mine.some((row) => row.seat === seat);
            const props = { className: mine ? '' : 'outline', 'aria-pressed': mine, disabled: taken && !mine };
            return <button key={seat} {...props} children={seat} onClick={onClick(mine ? 'cancel' : 'book', seat)} />;
          })}
        </article>
        <article>
          <div className="row">
            <h2>Wallet: ${view.balance}</h2>
            <button onClick={onClick('topUp', '')}>Add $20</button>
          </div>
          <p>Your seats: {view.mine.map(({ seat }) => seat).join(', ') || 'none yet'}</p>
          <p role="alert">{error?.message}</p>
          <small>Choose one of your seats to cancel it.</small>
        </article>
      </div>
    </>
  );
}
