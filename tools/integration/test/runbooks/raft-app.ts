import { json } from 'node:stream/consumers';
import { jsonCodec, type RaftApp, typedApp } from 'lolraft';

export const TALLY_CODEC = jsonCodec<string, undefined, string, number>();

/** The app of app.ts as a `RaftApp`. */
export function raftTally(): RaftApp {
  let counts = new Map<string, number>();
  return typedApp(
    {
      apply: (key) => void counts.set(key, (counts.get(key) ?? 0) + 1),
      query: (key) => counts.get(key) ?? 0,
      snapshot() {
        const bytes = Buffer.from(JSON.stringify([...counts]));
        return { read: () => [bytes] };
      },
      async install(snapshot) {
        counts = new Map(snapshot && ((await json(snapshot.read())) as [string, number][]));
      },
    },
    TALLY_CODEC,
  );
}
