// kvs and lock list the groups in the same way.
export { findAllGroups, findGroups, isGroupElsewhere, respondingEndpoints } from '@lolraft/cli/internal';
