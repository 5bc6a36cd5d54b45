import { describe, it } from 'mocha';
import { renewalCases } from './security/renewal.js';
import { TRANSPORTS } from './security/transports.js';

for (const adapter of TRANSPORTS)
  describe(`connections over ${adapter.name} with certificates that live for seconds`, function () {
    this.timeout(60_000);
    const { follows, ends, staysIfRefused, drainsPlainGrpc } = renewalCases();
    it('stay if the node refuses the new certificate', () => staysIfRefused(adapter));
    for (const [side, ids] of Object.entries({ listening: 'a', dialling: 'bc' })) {
      it(`follow a reload of the ${side} side, with all calls in order`, () => follows(adapter, ids));
      it(`end with the certificate of the ${side} side`, () => ends(adapter, ids));
    }
    if (adapter.plain === 'grpc') it('of other clients get GOAWAY after a reload', () => drainsPlainGrpc(adapter));
  });
