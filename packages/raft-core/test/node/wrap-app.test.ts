import { expect } from 'chai';
import { describe, it } from 'mocha';
import { jsonCodec, typedApp } from '../../src/index.js';
import { TYPED_APP_RULES, wrapApp } from '../../src/internal.js';
import { warningsOf } from '../support/warnings.js';

class Counter {
  readonly #isDue = true;
  readonly prepareEntry = undefined;
  apply = (): number => 1;
  query = (): number => 1;
  install = (): void => undefined;
  wantsSnapshot(): boolean {
    return this.#isDue;
  }
}

describe('a wrapped app', () => {
  it('has only the optional members of the app, bound to it', () => {
    const app = typedApp(new Counter(), jsonCodec());
    expect(app).to.have.all.keys('codec', 'apply', 'query', 'isRefusal', 'install', 'validate', 'wantsSnapshot');
    expect(app.wantsSnapshot?.()).to.equal(true);
  });

  it('warns of unsupported members, and neither reads nor forwards them', () => {
    class Other extends Counter {
      attachToHost = 'by chance';
      get describeCode(): never {
        throw new Error('read');
      }
    }
    const lines = warningsOf(() =>
      expect(typedApp(new Other(), jsonCodec())).not.to.have.any.keys('attachToHost', 'describeCode'),
    );
    expect(lines.map((line) => line.split(': ')[1])).to.deep.equal([
      "typedApp ignores the app's attachToHost",
      "typedApp ignores the app's describeCode",
    ]);
  });

  it('does not compile without a rule for each member', () => {
    const { prepareHandover: _, ...rules } = TYPED_APP_RULES;
    // @ts-expect-error: prepareHandover has no rule.
    wrapApp('a wrapper', typedApp(new Counter(), jsonCodec()), { ...rules, isRefusal: 'own' });
  });
});
