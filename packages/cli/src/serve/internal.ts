// Only for other packages of lol. These exports are not stable.
export { connectionLimits } from './descriptors.js';
export { HTTP_MEMBERS, httpMembersOf, leaderAccess, memberUrlsOf } from '../http/http-members.js';
export { environmentName } from '../settings/settings.js';
export { settingsOf } from '../settings/setting-list.js';
export { RESTORE_GAP } from '../backup/restore-source.js';
