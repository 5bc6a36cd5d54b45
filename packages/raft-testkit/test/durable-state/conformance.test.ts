import { durableStateConformance } from '../../src/index.js';
import { factoryOf } from './fixture.js';

for (const kind of ['inPlace', 'appendOnly'] as const) {
  for (const { title, cases } of durableStateConformance(factoryOf(kind))) {
    describe(`durable state, ${kind}: ${title}`, () => {
      for (const { title, timeout, run } of cases) it(title, run).timeout(timeout);
    });
  }
}
