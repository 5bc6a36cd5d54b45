/** The service's `google.protobuf.FileDescriptorSet`, which nodes serve through gRPC reflection. */
// eslint-disable-next-line lol/layering -- generated code is not compiled, so dist/ refers to it in src/.
export { descriptors as LOCK_DESCRIPTORS } from '#generated/descriptors.js';
