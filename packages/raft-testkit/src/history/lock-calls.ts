// Checks a history in which each call for a lock is a holder of its own. It needs no search, so thousands of calls may
// overlap. The rules, for each name:
//
// 1. Exclusion: the holds of any moment fit together.
// 2. Fencing: a hold has a larger token than each earlier one with which it does not fit.
// 3. Order: no call overtakes an earlier one of its client.
// 4. Service: each call that waits without a limit gets the lock.

/** A share of a lock: `weight` of `permits`. A mutex or a writer takes 1 of 1, and a reader 1 of Infinity. */
export interface Share {
  readonly permits: number;
  readonly weight: number;
}

export interface LockCall extends Share {
  readonly client: string;
  readonly name: string;
  /** Whether the call may end without the lock, as after an abort or a limited wait. */
  readonly mayFail: boolean;
  /** Whether rule 3 applies to the call. */
  readonly isOrdered: boolean;
  hold?: {
    readonly token: number;
    /** If two holds are known to have one session, rule 3 applies even if they fit together. */
    readonly session?: string | undefined;
    /** The start of the interval in which the lock had to protect the work. `to` is its end. */
    readonly from: number;
    to: number;
  };
}

type Served = Required<LockCall>;

export function fitTogether(shares: readonly Share[]): boolean {
  const used = shares.reduce((sum, { weight }) => sum + weight, 0);
  return shares.every(({ permits }) => permits === shares[0]?.permits && used <= permits);
}

/** @param calls in the order in which each client has made them. @returns a sentence for each broken rule. */
export function lockCallProblems(calls: readonly LockCall[]): string[] {
  const served = calls.filter((call): call is Served => call.hold !== undefined);
  return [
    ...[...Map.groupBy(served, ({ name }) => name).values()].flatMap((same) => [...overlaps(same), ...overtakes(same)]),
    ...calls
      .filter(({ hold, mayFail }) => hold === undefined && !mayFail)
      .map(({ client, name }) => `service: ${client} never got ${name}`),
  ];
}

const describe = ({ client, name, hold }: Served): string => `${name} of ${client} (token ${hold.token})`;

function* overlaps(calls: readonly Served[]): Generator<string> {
  const earlier: Served[] = [];
  for (const call of calls.filter(({ hold }) => hold.from < hold.to).sort((a, b) => a.hold.from - b.hold.from)) {
    const { from, token } = call.hold;
    const open = earlier.filter(({ hold }) => hold.to > from);
    if (!fitTogether([...open, call]))
      yield `exclusion: ${describe(call)} begins at ${from}, beside ${open.map(describe).join(', ')}`;
    const newer = earlier.find((other) => other.hold.token >= token && !fitTogether([other, call]));
    if (newer !== undefined) yield `fencing: ${describe(call)} follows ${describe(newer)}`;
    earlier.push(call);
  }
}

/** A grant may be lost with its session. The call is then queued again, while one that fits with it has its hold. */
function* overtakes(calls: readonly Served[]): Generator<string> {
  const ordered = calls.filter(({ isOrdered }) => isOrdered);
  for (const [at, call] of ordered.entries()) {
    const { token, session } = call.hold;
    const overtaken = ordered
      .slice(0, at)
      .filter(({ client, hold }) => client === call.client && hold.token > token)
      .find((other) => (session !== undefined && other.hold.session === session) || !fitTogether([other, call]));
    if (overtaken !== undefined) yield `order: ${describe(call)} has overtaken ${describe(overtaken)}`;
  }
}
