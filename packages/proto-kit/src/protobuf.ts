/**
 * The runtime for generated code. Importing it from here gives all generated code the same copy of protobufjs as this
 * package, whatever the layout of `node_modules`. Generated code checks readers with `instanceof`, which fails across
 * copies.
 */
export { default } from 'protobufjs/minimal.js';
