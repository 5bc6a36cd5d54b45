import { listenAddress } from '@lolraft/node/internal';
import { hostOf } from '@lolraft/transport-kit/internal';
import type { Settings } from '../settings/settings.js';

/** The host names in a node's settings, in lower case. The operator controls them, so no web page can rebind them. */
export function ownNamesOf(settings: Settings, httpMembers: ReadonlyMap<string, string> | undefined): Set<string> {
  const { members, advertise, httpListen, httpNames = [] } = settings;
  const urls = [...members.map(({ address }) => address), advertise ?? [], ...(httpMembers?.values() ?? [])].flat();
  const listened = httpListen === undefined ? [] : [listenAddress(httpListen).host];
  return new Set([...urls.map(hostOf), ...listened, ...httpNames].map((name) => name.toLowerCase()));
}
