import { parseJson, readTextFile } from '../client/input/text-file.js';
import { InvalidArgumentError } from '@lolraft/raft-core';
import { errorMessage } from '@lolraft/raft-core/internal';
import type { Command } from 'commander';
import type { RawSettings } from './raw-settings.js';

/** The parsed options by setting key, and the keys whose values came from the environment. */
export interface Options {
  readonly values: RawSettings;
  readonly environment: readonly string[];
}

export function optionsOf(command: Command): Options {
  const values = command.opts<RawSettings>();
  return { values, environment: Object.keys(values).filter((key) => command.getOptionValueSource(key) === 'env') };
}

/** Reads the settings in a file. A null value counts as unset. @throws {InvalidArgumentError} */
export function readConfig(file: string): RawSettings {
  const name = `the configuration file ${file}`;
  const text = readTextFile(file, name);
  try {
    const parsed = parseJson(text);
    if (typeof parsed !== 'object' || parsed === null || Array.isArray(parsed))
      throw new InvalidArgumentError('it holds no object');
    return Object.fromEntries(Object.entries(parsed).filter(([, value]) => value !== null));
  } catch (error) {
    throw new InvalidArgumentError(`${name} cannot be used: ${errorMessage(error)}`);
  }
}

/** Settings whose environment variables client commands also read, grouped if they only work together. */
const SHARED_WITH_CLIENTS: readonly (readonly string[])[] = [['tlsCa'], ['tlsCert', 'tlsKey']];

/**
 * Flags override the environment, which overrides the file. But an environment that sets only the TLS files shared
 * with clients is assumed to be meant for clients: it only fills in settings that the file lacks.
 */
export function mergeWithFile(file: RawSettings, { values, environment }: Options): RawSettings {
  const isNodeEnvironment = environment.some((key) => !SHARED_WITH_CLIENTS.flat().includes(key));
  const forClients = isNodeEnvironment
    ? []
    : SHARED_WITH_CLIENTS.filter((keys) => keys.every((key) => file[key] !== undefined)).flat();
  const overrides = Object.entries(values).filter(([key]) => !(forClients.includes(key) && environment.includes(key)));
  return { ...file, ...Object.fromEntries(overrides) };
}
