import { followGuide } from './support/guide.js';

describe('the guide', function () {
  this.timeout(600_000);

  it('works as written, from the first line to the restore', async () => {
    await followGuide();
  });
});
