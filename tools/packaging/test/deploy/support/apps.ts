import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { KVS } from '@lolraft/kvs';
import { LOCK, type LockSettings } from '@lolraft/lock';
import type { NodeApp, Settings } from '@lolraft/cli/serve';
import { environmentName, settingsOf } from '@lolraft/cli/serve/internal';
import { checkSettings } from '@lolraft/cli/node';
import { root } from '../../../src/workspace.js';

/** An app and its deployment files. All apps use the same file names and meet the same requirements. */
export interface Deployed {
  readonly name: string;
  /** The app's folder `deploy`, with a slash at the end. */
  readonly folder: string;
  /** The name of the app's install directory, user and folders under systemd. */
  readonly systemName: string;
  file(name: string): string;
  /** The variable of a setting, such as `ID`. */
  variable(setting: string): string;
  /**
   * Parses these variables as `serve` does.
   * @throws on an invalid value, or an unknown variable with the app's prefix.
   */
  settings(environment: Readonly<Record<string, string>>): Settings & Partial<LockSettings>;
  /** Runs `serve --check-config` with these variables, which checks the ports too. @returns its exit code. */
  checkConfig(environment: Readonly<Record<string, string>>): number | null;
}

/** Settings that only the client commands use. */
const OF_CLIENTS = ['ENDPOINTS'];

function deployed<App extends object>(app: NodeApp<App>, { systemName }: Pick<Deployed, 'systemName'>): Deployed {
  const { name, variables } = app;
  const keys = new Map(settingsOf(app).map((setting) => [environmentName(variables, setting), setting.key]));
  const folder = path.join(root, 'apps', name, 'deploy/');
  const variable = (setting: string): string => `${variables}_${setting}`;
  return {
    name,
    folder,
    systemName,
    file: (file) => readFileSync(path.join(folder, file), 'utf8'),
    variable,
    settings(environment) {
      const raw: Record<string, string> = {};
      for (const [one, value] of Object.entries(environment)) {
        if (!one.startsWith(variable('')) || OF_CLIENTS.map(variable).includes(one)) continue;
        const key = keys.get(one);
        if (key === undefined) throw new Error(`${one} is not a setting`);
        raw[key] = value;
      }
      return checkSettings(app, raw);
    },
    checkConfig(env) {
      const program = path.join(root, 'apps', name, 'bin', `${name}.cjs`);
      return spawnSync(process.execPath, [program, 'serve', '--check-config'], { env }).status;
    },
  };
}

export const APPS: readonly Deployed[] = [
  deployed(KVS, { systemName: 'kvs' }),
  deployed(LOCK, { systemName: 'lol-lock' }),
];
