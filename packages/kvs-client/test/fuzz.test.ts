import { InvalidArgumentError, ProtocolError, UnknownEntryError } from '@lolraft/raft-core';
import * as fc from 'fast-check';
import { describe, it } from 'mocha';
import * as lessor from '../src/codec/lessor-codec.js';
import { decodeCommand, encodeCommand } from '../src/codec/command-codec.js';
import { decodeQuery, encodeQuery } from '../src/codec/query-codec.js';
import { decodeResponse, encodeResponse } from '../src/codec/response-codec.js';
import { encodeEvent, encodeWatchResponse, WatchResponseDecoder } from '../src/watch/response-codec.js';
import { decodeWatchRequest } from '../src/watch/request-codec.js';
import * as arbitrary from './support/arbitraries.js';
import { damaged } from './support/damaged.js';

/** The number of random inputs. The soak test multiplies it by 1,000. */
const INPUTS = { numRuns: Math.ceil(1_000 * Number(process.env['LOL_KVS_RUNS'] ?? 1)) };

const { number, keyValue } = arbitrary;
const numbers = fc.array(number);

/** Well-formed Protocol Buffers with any small field numbers: varints, and inner messages or bytes. */
const { message } = fc.letrec<{ message: Uint8Array; field: number[] }>((tie) => ({
  message: fc.array(tie('field'), { maxLength: 4 }).map((fields) => Uint8Array.from(fields.flat().slice(0, 127))),
  field: fc.oneof(
    { maxDepth: 2 },
    fc.tuple(fc.nat(9), fc.nat(127)).map(([id, value]) => [id * 8, value]),
    fc.tuple(fc.nat(9), tie('message')).map(([id, inner]) => [id * 8 + 2, inner.length, ...inner]),
  ),
}));

const watchResponse = fc.tuple(number, fc.array(keyValue, { maxLength: 3 })).map(([revision, kvs]) => {
  const events = kvs.flatMap((kv) => encodeEvent({ key: kv.key, revision, kv, previous: kv }));
  return encodeWatchResponse([{ ids: [1], revision, events, more: false }], true, false);
});

const DECODERS: Record<string, readonly [decode: (bytes: Uint8Array) => unknown, valid: fc.Arbitrary<Uint8Array>]> = {
  commands: [decodeCommand, arbitrary.command.map(encodeCommand)],
  queries: [decodeQuery, arbitrary.query.map(encodeQuery)],
  responses: [decodeResponse, arbitrary.response.map(encodeResponse)],
  renewals: [lessor.decodeNamedLeases, numbers.map((leases) => lessor.encodeNamedLeases({ group: 'main', leases }))],
  'responses to renewals': [lessor.decodeTtls, numbers.map(lessor.encodeTtls)],
  'times of leases': [
    lessor.decodeLeaseTimes,
    fc.array(fc.record({ id: number, left: number, ttl: number })).map(lessor.encodeLeaseTimes),
  ],
  'watch requests': [decodeWatchRequest, message],
  'watch responses': [(bytes) => new WatchResponseDecoder().decode(bytes), watchResponse],
};

describe('the parsers of network input', () => {
  for (const [name, [decode, valid]] of Object.entries(DECODERS))
    it(`read ${name}, or throw a typed error`, () => {
      const property = fc.property(fc.oneof(arbitrary.bytes(40), message, damaged(valid), damaged(valid)), (bytes) => {
        try {
          decode(bytes);
        } catch (error) {
          if (decode === decodeWatchRequest && error instanceof InvalidArgumentError) return;
          if (!(error instanceof ProtocolError || error instanceof UnknownEntryError)) throw error;
        }
      });
      fc.assert(property, INPUTS);
    });
});
