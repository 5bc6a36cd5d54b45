import { expect } from 'chai';
import { describe, it } from 'mocha';
import { NodeSecurity } from '../src/security/node-security.js';

describe('the own token of a node', () => {
  const problems = (security: NodeSecurity) => security.notes('a token').flatMap((note) => note.problem() ?? []);

  it('is a problem if the access policy lacks it', () => {
    expect(problems(new NodeSecurity({}))).to.deep.equal([]);
    expect(
      problems(new NodeSecurity({ access: { tokens: [], certificates: [], anonymous: undefined } })).join(),
    ).to.include('its calls fail');
  });
});
