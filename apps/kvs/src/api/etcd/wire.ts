/** The messages of etcd's API, as `npm run codegen` makes them from proto/. */
// eslint-disable-next-line lol/layering -- generated code is not compiled, so dist/ refers to it in src/.
export { proto } from '#generated/wire.js';
// eslint-disable-next-line lol/layering -- as above.
export { shapes } from '#generated/shapes.js';

/** An id of a lease, a watch or a member. A decoded one is a bigint only beyond 2^53 - 1, to either side. */
export type Int64 = number | bigint;
