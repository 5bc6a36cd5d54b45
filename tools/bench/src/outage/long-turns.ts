/** A server loads this module first. It then spends about half of its time in turns that block its event loop. */
import { blockLoop } from '@lolraft/tool-process-kit';

const longest = Number(new URL(import.meta.url).searchParams.get('ms'));

function blockLater(): void {
  setTimeout(() => {
    blockLoop(Math.random() * longest);
    blockLater();
  }, Math.random() * longest).unref();
}

blockLater();
