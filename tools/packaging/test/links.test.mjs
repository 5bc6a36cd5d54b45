import { expect } from 'chai';
import { withoutDeadLinks } from '../links.mjs';

const published = (markdown) => withoutDeadLinks(markdown, 'docs', (file) => file === 'guide.md');

describe('a published page', () => {
  it('names the path in the repository instead of a link or image that is not published', () => {
    expect(published('See [the\n`a[0]` example](../examples/a.ts#L2) and ![a graph](images/b.png).')).to.equal(
      "See the\n`a[0]` example (`examples/a.ts` in lol's repository) " +
        "and a graph (`docs/images/b.png` in lol's repository).",
    );
  });

  it('keeps its other links, and its code', () => {
    const page = '[a](guide.md#top) [b](#top) [c](https://example.com/d) `e[0](f)`\n```ts\ng[0](h); // `\n```\n';
    expect(published(page)).to.equal(page);
  });
});
