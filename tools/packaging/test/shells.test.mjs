import { expect } from 'chai';
import { describe, it } from 'mocha';
import { npmCommand } from '../../bootstrap/npm-command.mjs';
import { installCommand } from '../install-command.mjs';

describe('npm run pack', () => {
  it("names each tarball, in the quotes of the platform's shell", () => {
    const files = ['./vendor/a.tgz', "./Ann's files/b.tgz"];
    expect(installCommand(files, 'win32')).to.equal(`npm install ./vendor/a.tgz "./Ann's files/b.tgz"`);
    expect(installCommand(files, 'linux')).to.equal(`npm install ./vendor/a.tgz './Ann'\\''s files/b.tgz'`);
  });

  it('starts npm without a shell on Windows', () => {
    const execPath = 'C:\\Program Files\\nodejs\\node.exe';
    const under = (manager) => npmCommand(['a b'], { platform: 'win32', execPath, env: { npm_execpath: manager } });
    expect(under('D:\\npm-cli.js')).to.deep.equal([execPath, ['D:\\npm-cli.js', 'a b']]);
    const included = 'C:\\Program Files\\nodejs\\node_modules\\npm\\bin\\npm-cli.js';
    for (const other of [undefined, 'D:\\yarn.js']) expect(under(other)).to.deep.equal([execPath, [included, 'a b']]);
  });
});
