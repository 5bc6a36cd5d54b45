import { expect } from 'chai';
import { describe, it } from 'mocha';
import { SMALL_SIZE } from '../src/expensive/round.js';
import { runExpensive } from '../src/expensive/run.js';

describe('real processes under kills, pauses and cuts', () => {
  it('respond in full to the most expensive requests of each API, under a small heap', async () => {
    const options = { seed: Number(process.env['LOL_FRESH_SEED'] ?? 1), seconds: 0, size: SMALL_SIZE, serve: [] };
    const log = (line: string): void => console.log(`      ${line}`);
    const [overWs, overGrpc] = await Promise.all([
      runExpensive({ ...options, nodes: 3, scheme: 'ws' }, log),
      runExpensive({ ...options, nodes: 1, scheme: 'grpc', apis: ['native'] }, log),
    ]);
    expect([overWs, overGrpc].flatMap(Object.values).map(({ complete }) => complete)).to.deep.equal([1, 1, 1, 1, 1]);
  }).timeout(600_000);
});
