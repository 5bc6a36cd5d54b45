import { expect } from 'chai';
import { describe, it } from 'mocha';
import { serveCommand } from '../src/serve/command.js';
import { PLAIN } from './support/plain-app.js';

describe('the flag of a boolean setting', () => {
  it('works with and without a value', () => {
    const command = serveCommand(PLAIN);
    command.parseOptions('--status-page --http-listen 23101 --leases false --s3-path-style=true --forward'.split(' '));
    expect(command.opts()).to.deep.equal({
      statusPage: 'true',
      httpListen: '23101',
      leases: 'false',
      s3PathStyle: 'true',
      forward: 'true',
    });
  });
});
