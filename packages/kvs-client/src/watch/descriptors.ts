/** The service's `google.protobuf.FileDescriptorSet`, for gRPC reflection. */
// eslint-disable-next-line lol/layering -- generated code is not compiled, so dist/ refers to it in src/.
export { descriptors as WATCH_DESCRIPTORS } from '#generated/descriptors.js';
