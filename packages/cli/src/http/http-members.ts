import { commaList } from '../client/input/comma-list.js';
import { type AccessRole, InvalidArgumentError, type LeaderHint, nodeId } from '@lolraft/raft-core';
import { hostOfReplica } from '@lolraft/raft-core/internal';
import type { HttpResponse, HttpRequest } from '@lolraft/node';
import { type RawSettings, text } from '../settings/raw-settings.js';
import type { AppHttp } from '../serve/node-app.js';

/** The setting with the HTTP addresses of all members, for apps whose HTTP requests only the leader can serve. */
export const HTTP_MEMBERS = {
  key: 'httpMembers',
  flag: '--http-members <list>',
  description: 'HTTP addresses of all members, to forward requests to the leader: n1=http://127.0.0.1:8001,n2=...',
} as const;

/** Serializes as an object, so that `--check-config` prints the form that a configuration file accepts. */
class MemberUrls extends Map<string, string> {
  toJSON(): Record<string, string> {
    return Object.fromEntries(this);
  }
}

export function httpMembersOf(raw: RawSettings): ReadonlyMap<string, string> {
  return memberUrlsOf(raw, 'httpMembers');
}

/**
 * Parses `n1=https://one.example:8443,n2=...` or, in a file, the equivalent object.
 * @throws {InvalidArgumentError} that names the setting.
 */
export function memberUrlsOf(raw: RawSettings, key: string): ReadonlyMap<string, string> {
  const urls = raw[key];
  const pairs: readonly (readonly [string, unknown])[] =
    typeof urls === 'object' && urls !== null
      ? Object.entries(urls)
      : commaList(text(raw, key) ?? '').map(
          (pair) => [pair.split('=', 1)[0]?.trim() ?? '', pair.slice(pair.indexOf('=') + 1).trim()] as const,
        );
  return new MemberUrls(
    pairs.map(([id, url]) => {
      if (typeof url !== 'string' || !/^https?:\/\/[^/]+\/?$/.test(url))
        throw new InvalidArgumentError(
          `${key} must be a list like n1=http://127.0.0.1:8001,n2=..., not ${JSON.stringify(url)} for ${id}`,
        );
      return [nodeId(id), url] as const;
    }),
  );
}

/** For `handleAppCall`. */
export interface LeaderAccess {
  readonly leaderUrl: (leader: LeaderHint) => string | undefined;
  readonly passOn: (url: string, request: HttpRequest) => Promise<HttpResponse> | undefined;
  readonly authorize: (role: AccessRole, request: HttpRequest) => void;
}

/** Authorizes the callers of an app, and forwards their requests to the leader. */
export function leaderAccess(http: AppHttp, httpMembers: ReadonlyMap<string, string>): LeaderAccess {
  return {
    leaderUrl: ({ id }) => httpMembers.get(hostOfReplica(id)),
    passOn: (url, request) => http.passOn?.(url, request),
    authorize: (role, caller) => http.authorize(role, caller),
  };
}
