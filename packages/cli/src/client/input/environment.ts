import process from 'node:process';
import type { Option } from 'commander';

/**
 * Lets an environment variable set the option. An empty variable, such as `KVS_TLS_CA=` in an env file, is ignored.
 */
export function fromEnvironment(option: Option, name: string): Option {
  const value = process.env[name];
  return value !== undefined && /^[\r\n]*$/.test(value) ? option : option.env(name);
}
