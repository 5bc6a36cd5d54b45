import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import { kvs as call } from '../support/call.js';
import { ServedCommands } from './support.js';

describe('kvs txn', function () {
  const folder = mkdtempSync(path.join(tmpdir(), 'lol-txn-'));
  let served: ServedCommands;

  before(async () => {
    served = await ServedCommands.start();
  });
  after(async () => {
    await served[Symbol.asyncDispose]();
    rmSync(folder, { recursive: true, force: true });
  });

  async function kvs(
    args: readonly string[],
    input?: string | Uint8Array,
  ): Promise<[code: unknown, out: string, err: string]> {
    const { code, out, err } = await call(args, input);
    return [code, out.toString(), err];
  }

  it("runs the example in its help, from a file and from standard input, and exits with the comparisons' result", async () => {
    const [, help] = await kvs(['txn', '--help']);
    const [, example = ''] = /<<'END'\n([^]*?)\n +END\n/.exec(help) ?? [];
    const file = path.join(folder, 'order.json');
    writeFileSync(file, `// People write comments.\r\n${example}`);
    expect(await kvs(['txn', file])).to.deep.equal([3, 'else: revision 1\nkeys 0\n', '']);
    await kvs(['put', 'stock/7', '12']);
    expect(await kvs(['txn'], example)).to.deep.equal([0, 'then: revision 3\n', '']);
    expect(await kvs(['get', 'order/1'])).to.deep.equal([0, '7\n', '']);
    expect(await kvs(['txn', '-'], example)).to.deep.equal([3, 'else: revision 3\nstock/7\t11\n', '']);
    const [code, json] = await kvs(['txn', '--json', file]);
    expect(code).to.equal(3);
    expect(JSON.parse(json)).to.include({ revision: 3, succeeded: false });
  });

  it('says what is wrong, and changes nothing', async () => {
    const wrong: readonly (readonly [args: readonly string[], input: string | Uint8Array, message: RegExp])[] = [
      [[], '', /not JSON \(kvs txn --help shows one\)/],
      [[], '{"then": [{"op": "put", "key": "a"}]}', /then\[0\]\.value is missing/],
      [[], Buffer.from('{"then": [{"op": "put", "key": "a", "value": "\xfc"}]}', 'latin1'), /not valid UTF-8/],
      [['--hex'], '{"then": []}', /leave --hex and --base64 out/],
      [[path.join(folder, 'none')], '', /cannot be read/],
    ];
    for (const [args, input, message] of wrong) {
      const [code, out, err] = await kvs(['txn', ...args], input);
      expect([code, out], String(message)).to.deep.equal([/cannot be read/.test(err) ? 1 : 2, '']);
      expect(err).to.match(message);
    }
    expect((await kvs(['get', 'a']))[0]).to.equal(3);
  });
});
