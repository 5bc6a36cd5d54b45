import { expect } from 'chai';
import { describe, it } from 'mocha';
import { createToken, formatToken, parseAccessFile } from '../../src/index.js';
import { narrowPolicy } from '../../src/security/access-file.js';
import { TokenTable } from '../../src/security/token.js';

const SECRET = /[A-Za-z0-9_-]{43}/;

describe('tokens', () => {
  it('are found only by the exact token', () => {
    const { token, record } = createToken('ci', 'write', Infinity);
    const other = createToken('other', 'admin', Infinity);
    const table = new TokenTable([record, other.record]);
    expect(table.find(token)).to.equal(record);
    expect(table.find(other.token)).to.equal(other.record);
    const wrong = [
      '',
      'ci',
      record.hash,
      `lol_ci_${record.hash}`,
      token.slice(0, -1),
      `${token}A`,
      token.toUpperCase(),
      ` ${token}`,
      // The secret of one token with the id of another, and the other way round.
      token.replace('lol_ci_', 'lol_other_'),
      other.token.replace('lol_other_', 'lol_ci_'),
      createToken('ci', 'admin', Infinity).token,
      createToken('nobody', 'admin', Infinity).token,
      'lol_nobody_'.padEnd(54, '\0'),
    ];
    for (const each of wrong) expect(table.find(each), each).to.equal(undefined);
  });

  it('have 256 fresh random bits, which their records do not reveal', () => {
    const [a, b] = [createToken('ci', 'read', 1), createToken('ci', 'read', 1)];
    expect(a.token).to.match(/^lol_ci_[A-Za-z0-9_-]{43}$/);
    expect(a.token).not.to.equal(b.token);
    const secret = a.token.slice('lol_ci_'.length);
    expect(JSON.stringify(a.record)).not.to.include(secret);
    expect(formatToken(a.record)).not.to.include(secret);
  });

  it('have ids that are safe in logs and files', () => {
    for (const id of ['', 'a b', 'a_b', '-a', 'a'.repeat(33), 'ä'])
      expect(() => createToken(id, 'read', 1), id).to.throw('is not valid');
  });
});

describe('an access file', () => {
  const { record } = createToken('ci', 'write', Date.UTC(2030, 0, 31));

  it('assigns roles to callers', () => {
    const text = `
      # who may do what
      ${formatToken(record)}   # the pipeline
      certificate  CN:ops  admin
      certificate  URI:spiffe://prod/app#1 write

      anonymous read`;
    expect(parseAccessFile(text)).to.deep.equal({
      tokens: [record],
      certificates: [
        { name: 'CN:ops', role: 'admin' },
        { name: 'URI:spiffe://prod/app#1', role: 'write' },
      ],
      anonymous: 'read',
    });
    const never = { ...record, expires: Infinity };
    expect(parseAccessFile(formatToken(never)).tokens).to.deep.equal([never]);
    expect(parseAccessFile('# nobody')).to.deep.equal({ tokens: [], certificates: [], anonymous: undefined });
  });

  const hash = 'sha256:'.padEnd(71, 'a');
  for (const [what, line] of Object.entries({
    'a token in the clear': `token ci write never lol_ci_${'s'.repeat(43)}`,
    'an unknown role': `token ci root never ${hash}`,
    'an invalid expiry': `token ci write soon ${hash}`,
    'a time before 1970': `token ci write 1960-01-01 ${hash}`,
    'a token without an expiry': `token ci write ${hash}`,
    'a hash that is too short': 'token ci write never sha256:aa',
    'a hash in capitals': `token ci write never ${hash.replaceAll('a', 'A')}`,
    'an invalid token id': `token c_i write never ${hash}`,
    'a certificate name without a kind': 'certificate alice admin',
    'a certificate without a role': 'certificate CN:alice',
    'an unknown keyword': 'user alice admin',
    'a word too many': 'anonymous read write',
  })) {
    it(`with ${what} is rejected, without quoting it`, () => {
      expect(() => parseAccessFile(line))
        .to.throw('is not valid')
        .and.not.match(SECRET);
    });
  }

  it('must not have duplicate entries', () => {
    const twice = formatToken(record);
    expect(() => parseAccessFile(`${twice}\n${twice}`)).to.throw('token ci is named twice');
    expect(() => parseAccessFile('certificate CN:a read\ncertificate CN:a admin')).to.throw('named twice');
    expect(() => parseAccessFile('anonymous read\nanonymous admin')).to.throw('named twice');
  });

  it('accepts the line endings of any platform', () => {
    const lines = [
      '\uFEFF# who may',
      formatToken(record),
      'certificate CN:ops admin  ',
      '',
      'anonymous read # all',
      '',
    ];
    const expected = parseAccessFile(lines.join('\n'));
    expect(expected).to.deep.include({ tokens: [record], anonymous: 'read' });
    for (const end of ['\r\n', '\r'])
      expect(parseAccessFile(lines.join(end)), JSON.stringify(end)).to.deep.equal(expected);
  });

  it('can revoke rights but not grant them if it is invalid', () => {
    const [ops, gone, changed] = ['ops', 'gone', 'changed'].map((id) => createToken(id, 'admin', Infinity).record);
    if (ops === undefined || gone === undefined || changed === undefined) throw new Error('there are three');
    const former = {
      tokens: [ops, record, gone, changed],
      certificates: [
        { name: 'CN:a', role: 'write' },
        { name: 'CN:b', role: 'admin' },
      ],
      anonymous: 'read',
    } as const;
    const text = [
      formatToken({ ...ops, role: 'write' }),
      formatToken({ ...record, role: 'admin', expires: Infinity }),
      formatToken({ ...changed, hash: ops.hash }),
      formatToken(createToken('new', 'read', Infinity).record),
      'token gone admin soon',
      'certificate CN:a admin',
      'certificate CN:b raed',
    ].join('\r\n');
    expect(() => parseAccessFile(text)).to.throw('line 5');
    expect(narrowPolicy(former, text)).to.deep.equal({
      tokens: [{ ...ops, role: 'write' }, record],
      certificates: [{ name: 'CN:a', role: 'write' }],
      anonymous: undefined,
    });
    expect(narrowPolicy(former, 'anonymous admin\n?').anonymous).to.equal('read');
  });
});
