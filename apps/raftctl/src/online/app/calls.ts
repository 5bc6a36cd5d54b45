import { buffer } from 'node:stream/consumers';
import { EXIT, parseJson } from '@lolraft/cli';
import { commandProcess, decodeText, printableJson } from '@lolraft/cli/internal';
import { InvalidArgumentError } from '@lolraft/raft-core';
import { errorMessage } from '@lolraft/raft-core/internal';
import type { Call } from '../../command.js';
import { valueFromJson, valueToJson } from '../../json-values.js';
import type { RemoteApp } from './remote-app.js';

export const query = action('query');
export const command = action('command');

function action(kind: 'query' | 'command') {
  return async (app: RemoteApp, call: Call, name: string, json: string | undefined): Promise<number> => {
    const input = json === undefined ? undefined : await readInput(json, call);
    const result = valueToJson(await app.run(kind, name, input));
    call.show(
      () => printableJson(result, 2),
      () => result,
    );
    return EXIT.ok;
  };
}

/** @throws {InvalidArgumentError} */
async function readInput(argument: string, { terminal }: Call): Promise<unknown> {
  let json: unknown;
  try {
    json = parseJson(argument === '-' ? decodeText(await buffer(commandProcess().stdin)) : argument);
  } catch (error) {
    throw new InvalidArgumentError(
      `the input is not JSON (${errorMessage(error)}): write it as '{"id": 7}', and a string as '"text"'`,
    );
  }
  return valueFromJson(json, (text) => terminal.note(`raftctl: warning: ${text}`));
}
