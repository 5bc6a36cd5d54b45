import { expect } from 'chai';
import { describe, it } from 'mocha';
import { OverloadedError } from '../../src/model/errors.js';
import { DEFAULT_GROUP } from '../../src/model/ids.js';
import { responderOf, callHandler } from '../../src/ports/call-handler.js';
import type { CallContext, TransportHandlers } from '../../src/ports/transport.js';

const REQUEST = { type: 'takeSnapshot', group: DEFAULT_GROUP } as const;
const RESPONSE = { type: 'takeSnapshot', index: 1, size: 2 } as const;
const CONTEXT = {} as CallContext;
const ERROR = new OverloadedError('full');

describe('a handler of calls without promises', () => {
  const onCall = callHandler((_request, _context, end) => end.resolve(RESPONSE));

  function caller(handlers: Pick<TransportHandlers, 'onCall'>): () => unknown[] {
    const respond = responderOf(handlers);
    return () => {
      const ends: unknown[] = [];
      const note = (end: unknown): void => void ends.push(end);
      respond(REQUEST, CONTEXT, { resolve: note, reject: (error) => note({ error }) });
      return ends;
    };
  }

  it('responds synchronously in callback form, and otherwise by a promise', async () => {
    expect(caller({ onCall })()).to.deep.equal([RESPONSE]);
    expect(await onCall(REQUEST, CONTEXT)).to.equal(RESPONSE);
    const refusing = callHandler((_request, _context, end) => end.reject(ERROR));
    expect(await refusing(REQUEST, CONTEXT).catch((error: unknown) => ({ error }))).to.deep.equal({ error: ERROR });
  });

  it('does not bypass a replaced onCall, whenever it was replaced', async () => {
    let seen = 0;
    const traced = new Proxy(onCall, {
      apply: (target, self, args) => {
        seen++;
        return Reflect.apply(target, self, args) as unknown;
      },
    });
    const handlers = { onCall };
    const [before, later] = [caller({ onCall: traced }), caller(handlers)];
    handlers.onCall = traced;
    const ends = [before(), later()];
    await Promise.resolve();
    expect([seen, ends]).to.deep.equal([2, [[RESPONSE], [RESPONSE]]]);
  });

  it('reports the rejection or throw of any other handler', async () => {
    const throwing = (): never => {
      throw ERROR;
    };
    const ends = [caller({ onCall: () => Promise.reject(ERROR) })(), caller({ onCall: throwing })()];
    await Promise.resolve();
    expect(ends).to.deep.equal([[{ error: ERROR }], [{ error: ERROR }]]);
  });
});
