import * as fc from 'fast-check';
import type { Command, Quotas, RequestId, SessionId, Want } from '../../../src/index.js';
import { DEFAULT_QUOTAS } from '../../../src/machine/index.js';
import type { Naive } from './naive.js';
import { asToken, requestId, sessionId } from './world.js';

/** Builds a command from the state at the time that it runs. */
export type Draft = (state: Naive, term: number) => Command;

const NAMESPACES = ['blue', 'red'];
const NAMES = ['a', 'a', 'b', 'long name'];

const session = fc.nat(4).map((n) => sessionId(n + 1));
const request = fc.integer({ min: 1, max: 9 }).map(requestId);
const name = fc.constantFrom(...NAMES);
const value = fc.uint8Array({ maxLength: 3 });
const namespace = fc.constantFrom(...NAMESPACES);

const want: fc.Arbitrary<Want> = fc.oneof(
  { weight: 3, arbitrary: fc.constant<Want>({ kind: 'mutex' }) },
  {
    weight: 4,
    arbitrary: fc.constantFrom<Want>({ kind: 'rwlock', mode: 'read' }, { kind: 'rwlock', mode: 'write' }),
  },
  {
    weight: 4,
    arbitrary: fc.integer({ min: 1, max: 3 }).map((weight): Want => ({ kind: 'semaphore', permits: 3, weight })),
  },
  { weight: 1, arbitrary: fc.constant<Want>({ kind: 'semaphore', permits: 2, weight: 1 }) },
  { weight: 3, arbitrary: value.map((bytes): Want => ({ kind: 'election', value: bytes })) },
  { weight: 4, arbitrary: fc.integer({ min: 2, max: 3 }).map((parties): Want => ({ kind: 'barrier', parties })) },
);

/** Generates a request floor: usually none, and otherwise one up to the highest valid floor. */
const floorUpTo = (most: number): fc.Arbitrary<number> =>
  fc.oneof({ weight: 5, arbitrary: fc.constant(0) }, { weight: 1, arbitrary: fc.nat(most) });

const small: fc.Arbitrary<Quotas> = fc
  .record({
    sessions: fc.nat(4),
    objects: fc.nat(3),
    waiters: fc.nat(3),
    requests: fc.nat(8),
    sessionRequests: fc.nat(5),
    nameBytes: fc.integer({ min: 1, max: 9 }),
    valueBytes: fc.nat(3),
    ownerBytes: fc.integer({ min: 4, max: 8 }),
  })
  .chain((all) => fc.subarray(Object.keys(all) as (keyof Quotas)[], { maxLength: 2 }).map((keys) => pick(all, keys)));

function pick(all: Quotas, keys: readonly (keyof Quotas)[]): Quotas {
  return { ...DEFAULT_QUOTAS, ...Object.fromEntries(keys.map((key) => [key, all[key]])) };
}

/** Picks a token, usually one that is currently held. */
function tokenOf(state: Naive, choice: number): number {
  const tokens = state.objects.flatMap(({ stakes }) => stakes.map(({ token }) => token)).filter((token) => token > 0);
  return tokens.length === 0 || choice % 5 === 0 ? 1 + (choice % 40) : (tokens[choice % tokens.length] as number);
}

interface Found {
  readonly session: SessionId;
  readonly name: string;
  readonly namespace: string;
  readonly token: number;
  readonly want: Want;
  readonly requests: readonly RequestId[];
  readonly leaves: readonly RequestId[];
}

/** Picks an existing stake that matches the predicate, or sometimes none. */
function pickStake(state: Naive, choice: number, matches: (found: Found) => boolean): Found | undefined {
  const found = state.objects
    .flatMap((object) => object.stakes.map((each) => ({ ...each, name: object.name, namespace: object.namespace })))
    .filter(matches);
  return choice % 6 === 0 ? undefined : found[choice % Math.max(found.length, 1)];
}

const holds = ({ token }: Found): boolean => token > 0;

function held(state: Naive, choice: number): Found | undefined {
  return pickStake(state, choice, holds);
}

/** A request id that the session does not appear to have used. */
function fresh(state: Naive, id: SessionId): RequestId {
  const member = state.sessions.get(id);
  const stakes = state.objects.flatMap((object) => object.stakes).filter((one) => one.session === id);
  const used = stakes.flatMap(({ requests, leaves }) => [...requests, ...leaves]);
  return requestId(1 + Math.max(member?.floor ?? 0, 0, ...used, ...(member?.over.keys() ?? [])));
}

/** Picks a session, usually one that exists. */
function alive(state: Naive, id: SessionId, choice: number): SessionId {
  const ids = [...state.sessions.keys()];
  return state.sessions.has(id) || choice === 0 ? id : (ids[choice % Math.max(ids.length, 1)] ?? id);
}

const draft: fc.Arbitrary<Draft> = fc.oneof(
  { weight: 2, arbitrary: fc.constant<Draft>(() => ({ type: 'upgrade' })) },
  {
    weight: 5,
    arbitrary: fc.record({ session, namespace, owner: fc.constantFrom('an owner', 'me') }).map(
      ({ owner, ...rest }): Draft =>
        (state) => {
          const known = state.sessions.get(rest.session);
          // Usually repeat the same arguments, as a real client would.
          const same = known === undefined || owner === 'me' ? {} : { namespace: known.namespace };
          return { type: 'openSession', owner: 'an owner', ttlMs: 1_000, ...rest, ...same };
        },
    ),
  },
  {
    weight: 30,
    arbitrary: fc
      .record({
        session,
        request,
        name,
        want,
        wait: fc.boolean(),
        seed: fc.nat(9),
        retries: fc.nat(5),
        isSeparate: fc.boolean(),
      })
      .chain((all) => floorUpTo(all.request).map((floor) => ({ ...all, floor })))
      .map(
        ({ seed, retries, isSeparate, ...drawn }): Draft =>
          (state) => {
            const one = alive(state, drawn.session, seed);
            const rest = { ...drawn, session: one, ...(retries > 0 && { request: fresh(state, one) }) };
            if (rest.floor > rest.request) rest.floor = 0;
            const member = state.sessions.get(rest.session);
            // Usually match the existing object's kind; otherwise few requests would ever wait.
            const object = state.objects.find(
              (each) => each.name === rest.name && each.namespace === member?.namespace,
            );
            const compatible =
              object?.want.kind === rest.want.kind || seed < 1 ? rest.want : (object?.want ?? rest.want);
            const type = isSeparate && state.isUpgraded ? 'acquireSeparately' : 'acquire';
            return { type, ...rest, want: compatible, wait: seed > 0 || rest.wait };
          },
      ),
  },
  {
    weight: 7,
    arbitrary: fc.record({ session, request, floor: floorUpTo(9), choice: fc.nat(99) }).map(
      ({ choice, ...rest }): Draft =>
        (state) => {
          const one = held(state, choice);
          const [mine = rest.request] = one?.requests ?? [];
          return { type: 'release', ...rest, ...(one && { session: one.session, request: mine }) };
        },
    ),
  },
  {
    weight: 6,
    arbitrary: fc.record({ session, request, floor: floorUpTo(9), choice: fc.nat(99) }).map(
      ({ choice, ...rest }): Draft =>
        (state) => {
          const one = pickStake(state, choice, (found) => !holds(found) || found.leaves.length > 0);
          const [mine = rest.request] = one?.leaves.length ? one.leaves : (one?.requests ?? []);
          return { type: 'cancel', ...rest, ...(one && { session: one.session, request: mine }) };
        },
    ),
  },
  {
    weight: 4,
    arbitrary: fc.record({ session, name, floor: floorUpTo(5), choice: fc.nat(99) }).map(
      ({ choice, ...rest }): Draft =>
        (state) => {
          const one = held(state, choice);
          const at = one && { session: one.session, name: one.name };
          return { type: 'releaseToken', ...rest, ...at, token: asToken(one?.token ?? tokenOf(state, choice)) };
        },
    ),
  },
  {
    weight: 5,
    arbitrary: fc.record({ session, request, name, choice: fc.nat(99) }).map(
      ({ choice, ...rest }): Draft =>
        (state) => {
          const one = pickStake(state, choice, (found) => holds(found) && found.want.kind === 'barrier');
          const at = one && { session: one.session, name: one.name };
          const again = choice % 4 === 1 ? {} : { request: fresh(state, one?.session ?? rest.session) };
          return { type: 'leave', floor: 0, ...rest, ...again, ...at };
        },
    ),
  },
  {
    weight: 3,
    arbitrary: fc.record({ session, name, value, choice: fc.nat(99) }).map(
      ({ choice, ...rest }): Draft =>
        (state) => {
          const one = held(state, choice);
          const at = one && { session: one.session, name: one.name };
          return { type: 'proclaim', ...rest, ...at, token: asToken(one?.token ?? tokenOf(state, choice)) };
        },
    ),
  },
  {
    weight: 2,
    arbitrary: fc.record({ namespace, name, choice: fc.nat(99) }).map(
      ({ choice, ...rest }): Draft =>
        (state) => {
          const one = held(state, choice);
          const at = one && { namespace: one.namespace, name: one.name };
          return { type: 'break', ...rest, ...at, token: asToken(one?.token ?? tokenOf(state, choice)) };
        },
    ),
  },
  {
    weight: 1,
    arbitrary: session.map(
      (one): Draft =>
        () => ({ type: 'closeSession', session: one }),
    ),
  },
  {
    weight: 3,
    arbitrary: fc
      .record({
        sessions: fc.uniqueArray(session, { minLength: 1, maxLength: 4 }),
        isStale: fc.boolean(),
        isOld: fc.boolean(),
        ofOther: fc.nat(3),
      })
      .map(
        ({ sessions, isStale, isOld, ofOther }): Draft =>
          (state, term) => ({
            type: 'expireSessions',
            term: ofOther === 0 ? term + (isOld ? 1 : -1) || 1 : term,
            sessions: sessions.map((one, i) => {
              const epoch = state.sessions.get(one)?.epoch ?? 1;
              return { session: one, epoch: isStale && i === 0 ? Math.max(epoch - 1, 1) : epoch };
            }),
          }),
      ),
  },
  {
    weight: 1,
    arbitrary: fc.record({ namespace, quotas: fc.option(small, { nil: undefined }) }).map(
      (rest): Draft =>
        () => ({ type: 'setQuotas', ...rest }),
    ),
  },
);

export interface DraftedStep {
  readonly draft: Draft;
  /** The number of unrelated entries before the command. */
  readonly gap: number;
  /** Whether the leader changes before the command. */
  readonly elects: boolean;
  /** Whether the state is snapshotted and reinstalled before the command. */
  readonly installs: boolean;
}

export const steps: fc.Arbitrary<readonly DraftedStep[]> = fc.array(
  fc.record({
    draft,
    gap: fc.nat(2),
    elects: fc.nat(19).map((n) => n === 0),
    installs: fc.nat(24).map((n) => n === 0),
  }),
  { minLength: 1, maxLength: 120, size: 'max' },
);
