import { expect } from 'chai';
import { describe, it } from 'mocha';
import { AppError, AppFailedError } from '../../../src/model/errors.js';
import { jsonCodec } from '../../../src/node/app/codec.js';
import { requireClusterVersion } from '../../../src/model/versions.js';
import { typedApp } from '../../../src/node/app/typed-app.js';

describe('typed apps', () => {
  let total = 0;
  const seen: number[] = [];
  const app = typedApp(
    {
      apply: (command: { add: number }, { index }) => {
        seen.push(index);
        total += command.add;
        return total;
      },
      query: () => total,
      install: () => {
        total = 0;
      },
    },
    jsonCodec<{ add: number }, number, { total: true }>(),
  );
  const bytes = (value: unknown): Uint8Array => new TextEncoder().encode(JSON.stringify(value));
  const text = (value: Uint8Array): string => new TextDecoder().decode(value);

  it('work with values while the node works with bytes', async () => {
    await app.install(undefined);
    const responses = await app.apply([
      { index: 4, term: 1, time: 0, payload: bytes({ add: 2 }) },
      { index: 6, term: 1, time: 0, payload: bytes({ add: 3 }) },
    ]);
    expect(responses.map(text)).to.deep.equal(['2', '5']);
    expect(seen).to.deep.equal([4, 6]);
    expect(text(await app.query(bytes({ total: true })))).to.equal('5');
  });

  it('refuse an undecodable command before it is appended', () => {
    expect(() => app.validate?.(new TextEncoder().encode('{'), { clusterVersion: 1 })).to.throw(SyntaxError);
    expect(() => app.validate?.(bytes({ add: 1 }), { clusterVersion: 1 })).to.not.throw();
  });

  it('can refuse a command before it is appended, such as for a cluster version that is too low', () => {
    const codec = jsonCodec<{ add: number; since?: number }, number>();
    const careful = typedApp(
      {
        apply: () => 0,
        query: () => 0,
        install: () => undefined,
        validate: ({ since = 1 }, { clusterVersion }) => requireClusterVersion(since, clusterVersion, 'a sum'),
      },
      codec,
    );
    careful.validate?.(bytes({ add: 1, since: 2 }), { clusterVersion: 2 });
    expect(() => careful.validate?.(bytes({ add: 1, since: 2 }), { clusterVersion: 1 }))
      .to.throw('a sum needs cluster version 2')
      .and.include({ code: 'CLUSTER_VERSION', outcome: 'not_applied', retryable: false });
  });

  it('name the entry that they fail at', () => {
    const commands = [
      { index: 8, term: 1, time: 0, payload: bytes({ add: 1 }) },
      { index: 9, term: 1, time: 0, payload: new TextEncoder().encode('{') },
    ];
    expect(() => app.apply(commands))
      .to.throw(AppFailedError)
      .with.property('index', 9);
  });

  describe('that make a common mistake', () => {
    /** The result that the writer of a command gets from an app with this `apply`. */
    async function resultOf(apply: () => unknown): Promise<unknown> {
      const careless = typedApp(
        { apply, query: () => undefined, install: () => undefined },
        jsonCodec<null, unknown>(),
      );
      const commands = [1, 2].map((index) => ({ index, term: 1, time: 0, payload: bytes(null) }));
      const [first, second] = await careless.apply(commands);
      expect(first, 'the same on every replica').to.deep.equal(second);
      return careless.codec.response.decode(first ?? new Uint8Array());
    }
    const failure = async (apply: () => unknown): Promise<unknown> => {
      const error: unknown = await resultOf(apply).catch((reason: unknown) => reason);
      expect(error).to.be.an.instanceOf(AppError);
      return (error as AppError).appCode;
    };

    it('may return undefined from a command or a query', async () => {
      expect(await resultOf(() => undefined)).to.equal(undefined);
      const silent = typedApp(
        { apply: () => 0, query: (): unknown => undefined, install: () => undefined },
        jsonCodec(),
      );
      const { query, answer: read } = silent.codec;
      const queryResult = await silent.query(query.encode(undefined));
      expect([queryResult.length, read.decode(queryResult)]).to.deep.equal([0, undefined]);
    });

    it('return an error to the caller if a response cannot be encoded, and continue', async () => {
      const circle: { self?: unknown } = {};
      circle.self = circle;
      for (const value of [1n, circle, () => 0]) expect(await failure(() => value)).to.equal('BAD_ANSWER');
    });

    it('return an error if apply returns a promise, whose rejection does not end the process', async () => {
      expect(await failure(() => Promise.reject(new Error('later')))).to.equal('ASYNC_APPLY');
    });

    it('return an AppError that apply throws, and stop the group on any other error', async () => {
      expect(
        await failure(() => {
          throw new AppError('TOO_POOR', 'there are\n3 left');
        }),
      ).to.equal('TOO_POOR');
      const broken = (): Promise<unknown> =>
        resultOf(() => {
          throw new Error('no');
        });
      expect(await broken().catch((error: unknown) => error)).to.be.an.instanceOf(AppFailedError);
    });

    it('are refused at startup if a method is missing or wrongly async', () => {
      const complete = { apply: () => 0, query: () => 0, install: () => undefined };
      const start = (change: object) => () => typedApp({ ...complete, ...change }, jsonCodec());
      expect(start({ apply: undefined })).to.throw('the app has no method apply');
      expect(start({ install: 1 })).to.throw('the app has no method install');
      expect(start({ apply: async () => 0 })).to.throw('apply of the app is an AsyncFunction');
      expect(start({ fold: async () => ({}) })).to.throw('fold of the app is an AsyncFunction');
      expect(start({ query: async () => 0 })).to.not.throw();
    });
  });
});
