import { UsageError } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { type Figures, PARTS, resultOf } from '../src/links/parts.js';
import { type LinksPart, parseOptions } from '../src/options.js';

/** The distinct results of a part's rows. */
const results = (part: LinksPart, figures: Figures): string[] => [
  ...new Set(PARTS[part].rows.map((row) => resultOf(row, figures))),
];

describe('the benchmark of links', () => {
  it('runs all parts and sides, or the named ones', () => {
    expect(parseOptions(['--links', '--sides', 'ws'])).to.deep.include({ links: Object.keys(PARTS), sides: ['ws'] });
    expect(parseOptions(['--links', 'log'])).to.deep.include({ links: ['log'], sides: ['ws', 'grpc', 'etcd'] });
    for (const args of ['--links logs', '--sides ws', '--links --sides tcp', '--links --core'])
      expect(() => parseOptions(args.split(' ')), args).to.throw(UsageError);
  });

  it('names the transports that miss a goal', () => {
    expect(results('log', { ws: 9.1, grpc: 8.9, etcd: 10 })).to.deep.equal(['missed by grpc']);
    expect(results('first-write', { ws: 6, grpc: 7, etcd: 9 })).to.deep.equal(['missed by ws and grpc', 'met']);
  });

  it('meets no goal with a failed or absent measurement', () => {
    expect(results('log', { ws: NaN })).to.deep.equal(['missed by ws']);
    expect(results('log', { ws: 12, etcd: NaN })).to.deep.equal(['not compared']);
    expect(results('failover', { etcd: 0.1 })).to.deep.equal(['not compared']);
  });
});
