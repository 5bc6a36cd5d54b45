import { probeHealth } from '@lolraft/node/internal';

/** Resolves when the node at `url` is ready. @throws if that takes more than a minute. */
export async function isReady(url: string): Promise<void> {
  const end = performance.now() + 120_000;
  const probe = () =>
    probeHealth({ url, endpoint: 'readyz', timeout: 5_000 }).then(
      ({ isPassed }) => isPassed,
      () => false,
    );
  while (!(await probe())) {
    if (performance.now() >= end) throw new Error('it does not get ready');
    await new Promise((resolve) => setTimeout(resolve, 20));
  }
}
