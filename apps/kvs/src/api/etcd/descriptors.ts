/** A `FileDescriptorSet` of etcd's services, as `npm run codegen` makes it from proto/. */
// eslint-disable-next-line lol/layering -- generated code is not compiled, so dist/ refers to it in src/.
export { descriptors } from '#generated/descriptors.js';
