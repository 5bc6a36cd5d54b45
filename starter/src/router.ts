// All that a browser may call. The user comes from the login, never from the input.
import { initTRPC } from '@trpc/server';
import { AppError, RaftError } from 'lolraft';
import { z } from 'zod';
import { node } from './node.ts';

/** The errors meant for the user: add each new code. All others, also those of lol, go to the server's log. */
const SHOWN = new Set(['NO_MONEY', 'NO_SEAT', 'TAKEN', 'NOT_YOURS', 'LOGGED_OUT']);
export const isRefusal = (error: unknown): error is AppError => error instanceof AppError && SHOWN.has(error.appCode);
const isTemporary = (error: AppError) => error.retryable || error.appCode === 'VERSION_PENDING';

const { router, procedure } = initTRPC.context<{ user: string; checkLogin: () => Promise<{ id: string }> }>().create({
  errorFormatter: ({ shape, error: { cause } }) => ({
    code: shape.code,
    message: isRefusal(cause) ? cause.message : 'Something went wrong.',
    // A refusal by a command is final. After lol's other errors, the page repeats the call.
    data: { retry: cause instanceof AppError ? isTemporary(cause) : cause instanceof RaftError },
  }),
});
const click = procedure.input(z.object({ key: z.string().max(64) }));
const seatClick = click.input(z.object({ seat: z.string().max(8) }));
/** Gives each user their own idempotency keys. Otherwise one user could get the result of another. */
const once = (user: string, key: string) => ({ idempotencyKey: `${user}/${key}` });

export const api = router({
  heartbeat: procedure.query(async ({ ctx }) => (await ctx.checkLogin()).id),
  view: procedure.subscription(({ ctx: { user }, signal }) => node.watch.view({ user }, { signal })),
  topUp: click.mutation(({ ctx: { user }, input: { key } }) => node.commands.topUp({ user }, once(user, key))),
  book: seatClick.mutation(({ ctx: { user }, input: { key, seat } }) =>
    node.commands.book({ user, seat }, once(user, key)),
  ),
  cancel: seatClick.mutation(({ ctx: { user }, input: { key, seat } }) =>
    node.commands.cancel({ user, seat }, once(user, key)),
  ),
});
