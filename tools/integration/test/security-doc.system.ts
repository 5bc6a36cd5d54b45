import type { ServiceRequest } from '@lolraft/raft-core';
import { roleOf } from '@lolraft/raft-core/internal';
import { SERVICE_METHODS } from '@lolraft/raft-wire/internal';
import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import { openingOf } from './support/pages/opening.js';
import { blocksOf, read } from './support/pages/pages.js';
import { ReaderProject } from './support/pages/reader-project.js';

const PAGE = 'docs/security.md';
const REFERENCE = read('docs/reference/security.md');

/** Succeeds once the node on a port presents the certificate in a file. */
const AWAIT_CERTIFICATE = `
const [port, file] = process.argv.slice(1);
const { fingerprint } = new (require("node:crypto").X509Certificate)(fs.readFileSync(file));
(function check() {
  const socket = tls.connect({ host: "127.0.0.1", port, ca: fs.readFileSync("ca.pem") }, () => {
    if (socket.getPeerCertificate().fingerprint !== fingerprint) setTimeout(check, 100);
    socket.destroy();
  });
})();`;

/** What must hold after the page has renewed the certificates, added a client and revoked a token. */
const CHECKS = `
export RAFTCTL_ENDPOINTS=wss://127.0.0.1:7001 RAFTCTL_TLS_CA=ca.pem
presents() { node -e '${AWAIT_CERTIFICATE}' "$@"; }
presents 7001 n1.pem; presents 7002 n2.pem; presents 7003 n3.pem
raftctl members --tls-cert orders.pem --tls-key orders.key
if raftctl members --token-file viewer.token; then exit 1; fi
! raftctl members # prints "no token, and no cert"
node --import tsx client.mts web.token # prints "the count is 2"
cat n1.log n2.log n3.log access`;

describe(PAGE, function () {
  this.timeout(300_000);
  let project: ReaderProject;
  before(() => {
    project = new ReaderProject();
  });
  after(() => project.remove());

  it('sets a cluster up, and changes its certificates and tokens, as it is written', async () => {
    let output = await project.follow(PAGE);
    expect(output).to.include('needs the role write, and token viewer has read');
    for (const { text } of blocksOf(PAGE).slice(openingOf(PAGE).length)) output += await project.run(text);
    output += await project.run(CHECKS);
    const tokens = (await project.run('cat *.token')).match(/^lol_[a-z]+_[A-Za-z0-9_-]{43}$/gm) ?? [];
    expect(tokens).to.have.length(3);
    for (const token of tokens) expect(output).not.to.include(token);
  });

  it('names the role of each request', () => {
    for (const role of ['read', 'write', 'admin'] as const) {
      const named = new RegExp(`^\\| \`${role}\` \\| (.*) \\|$`, 'm').exec(REFERENCE)?.[1] ?? '';
      for (const type of Object.keys(SERVICE_METHODS)) {
        const request = { type, settings: new Map([['x', 1]]) } as unknown as ServiceRequest;
        if (roleOf(request) === role) expect(named, role).to.include(`\`${type}\``);
      }
    }
  });
});
