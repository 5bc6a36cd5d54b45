import { EXIT, runToExit } from '../client/exit.js';
import { milliseconds } from '../client/input/numbers.js';
import { print, processTerminal } from '../client/terminal.js';
import { readPemFile } from '../client/input/text-file.js';
import { InvalidArgumentError } from '@lolraft/raft-core';
import { errorMessage } from '@lolraft/raft-core/internal';
import { probeHealth, type HealthProbeTls, listenAddress, localUrl } from '@lolraft/node/internal';
import { type Options, mergeWithFile, readConfig } from '../settings/config-file.js';
import { choice, type RawSettings, pathOf, text } from '../settings/raw-settings.js';
import { HTTP_TLS } from '../settings/settings.js';

function tlsOf(raw: RawSettings): HealthProbeTls | undefined {
  const mode = choice(raw, 'httpTls', 'off', HTTP_TLS);
  if (mode === 'off') return undefined;
  const read = (key: string): string | undefined => {
    const file = pathOf(raw, key);
    return file === undefined ? undefined : readPemFile(file, key);
  };
  const ca = read('tlsCa');
  const [cert, key] = mode === 'server' ? [] : [read('tlsCert'), read('tlsKey')];
  return { ca, cert, key };
}

/** Reads the node's settings, which say how to reach it. @throws {InvalidArgumentError} */
function readRawSettings(options: Options, report: (line: string) => void): RawSettings {
  const { config, httpListen } = options.values;
  if (typeof config !== 'string') return options.values;
  try {
    return mergeWithFile(readConfig(config), options);
  } catch (error) {
    // A probe need not be able to read the node's file if the environment has the remaining settings.
    if (httpListen === undefined || !options.environment.includes('config')) throw error;
    report(errorMessage(error));
    return options.values;
  }
}

/** Runs the `health` command of the program `name`. Resolves with the exit code. */
export function runHealth(name: string, endpoint: 'livez' | 'readyz', options: Options): Promise<number> {
  const note = (line: string): void => processTerminal.note(line);
  return runToExit(name, false, note, async () => {
    const raw = readRawSettings(options, (line) => note(`${name}: ${line}`));
    const listen = text(raw, 'httpListen');
    if (listen === undefined)
      throw new InvalidArgumentError(
        '--http-listen is missing: say where the node serves its health, or name its --config',
      );
    const tls = tlsOf(raw);
    const { isPassed, report } = await probeHealth({
      url: localUrl(listenAddress(listen), tls !== undefined),
      endpoint,
      timeout: milliseconds(text(raw, 'timeout') ?? '', 'timeout'),
      tls,
    });
    print(report.trimEnd());
    return isPassed ? EXIT.ok : EXIT.failed;
  });
}
