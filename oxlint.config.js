/** Enables rules, whose names are separated by white space. */
const enable = (prefix, names) => Object.fromEntries(names.match(/\S+/g).map((name) => [prefix + name, 'error']));

const globalThisProperty = (property, message) => ({ object: 'globalThis', property, message });
const restrict = (names, message) => names.map((name) => ({ name, message }));
const mathProperties = (names, message) => names.map((property) => ({ object: 'Math', property, message }));

// raft-core runs anywhere, and a simulated cluster depends only on its seed: no Node globals, no nondeterminism.
const platform = restrict(
  ['Buffer', 'process', 'setImmediate', 'clearImmediate', 'require', 'module', 'global', '__dirname', '__filename'],
  'raft-core runs in a browser too.',
);
const nondeterminism = restrict(
  ['crypto', 'WeakRef', 'FinalizationRegistry'],
  'raft-core is deterministic: take it from a port.',
);
// Time, timers and randomness come from the Clock port. Only its implementation (*clock*.ts) uses the real ones.
const clock = restrict(
  ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'Date', 'performance'],
  'Take time and timers from the Clock port.',
);
const coreProperties = [
  ...[...platform, ...nondeterminism].map(({ name, message }) => globalThisProperty(name, message)),
  { object: 'AbortSignal', property: 'timeout', message: 'Take timers from the Clock port.' },
];
const random = mathProperties(['random'], 'Take randomness from the Clock port.');

const consensusGlobals = restrict(
  ['Promise', 'PromiseLike', 'console', 'queueMicrotask', 'AbortSignal', 'AbortController'],
  'consensus/ is a pure, synchronous function.',
);
const inexactMath = mathProperties(
  [
    ...['exp', 'expm1', 'log', 'log2', 'log10', 'log1p', 'pow', 'cbrt', 'hypot'],
    ...['sin', 'cos', 'tan', 'asin', 'acos', 'atan', 'atan2', 'sinh', 'cosh', 'tanh', 'asinh', 'acosh', 'atanh'],
  ],
  'Its last digits differ between engines; use basic arithmetic and sqrt.',
);
const type = (pattern, message) => ({ selector: `TSTypeReference[typeName.name=/^(${pattern})$/]`, message });
const coreTypes = [
  type('Buffer', 'raft-core runs in a browser too.'),
  { selector: 'TSQualifiedName[left.name="NodeJS"]', message: 'raft-core runs in a browser too.' },
];
const consensusSyntax = [
  type('Promise|PromiseLike|Date', 'consensus/ is a pure, synchronous function.'),
  { selector: ':function[async=true]', message: 'consensus/ is synchronous.' },
  { selector: 'AwaitExpression', message: 'consensus/ is synchronous.' },
  { selector: 'ForOfStatement[await=true]', message: 'consensus/ is synchronous.' },
  { selector: 'VariableDeclaration[kind="await using"]', message: 'consensus/ is synchronous.' },
  { selector: 'ImportExpression', message: 'consensus/ is synchronous.' },
  { selector: 'BinaryExpression[operator="**"]', message: 'Its last digits differ between engines.' },
  { selector: 'AssignmentExpression[operator="**="]', message: 'Its last digits differ between engines.' },
];
const globals = (names) => ['error', { globals: names, checkGlobalObject: true }];

const systemRenames = ['node:fs', 'node:fs/promises'].map((name) => ({
  name,
  importNames: ['rename', 'renameSync'],
  message: "Use storage-kit's, which waits on Windows while a file is in use.",
}));

const forAllCode = `
  no-var prefer-const prefer-rest-params prefer-spread no-array-constructor no-unused-expressions
  typescript/ban-ts-comment typescript/no-this-alias typescript/triple-slash-reference`;
// typescript-eslint's strict set. It lacks require-await: a port's method may have nothing to await.
const forTypeScript = `
  await-thenable no-array-delete no-base-to-string no-deprecated no-duplicate-enum-values
  no-duplicate-type-constituents no-dynamic-delete no-empty-object-type no-explicit-any no-extra-non-null-assertion
  no-extraneous-class no-floating-promises no-for-in-array no-generated-empty-object-type no-implied-eval
  no-invalid-void-type no-meaningless-void-operator no-misused-new no-misused-promises no-misused-spread
  no-mixed-enums no-namespace no-non-null-asserted-nullish-coalescing no-non-null-asserted-optional-chain
  no-non-null-assertion no-redundant-type-constituents no-require-imports
  no-unnecessary-boolean-literal-compare no-unnecessary-template-expression no-unnecessary-type-arguments
  no-unnecessary-type-assertion no-unnecessary-type-constraint no-unnecessary-type-conversion no-unsafe-argument
  no-unsafe-assignment no-unsafe-call no-unsafe-class-instance-assignment no-unsafe-declaration-merging
  no-unsafe-enum-assignment no-unsafe-enum-comparison no-unsafe-function-type no-unsafe-member-access no-unsafe-return
  no-unsafe-unary-minus no-useless-default-assignment no-wrapper-object-types only-throw-error prefer-as-const
  prefer-literal-enum-member prefer-namespace-keyword prefer-promise-reject-errors prefer-reduce-type-parameter
  prefer-return-this-type related-getter-setter-pairs unbound-method unified-signatures
  use-unknown-in-catch-callback-variable consistent-type-exports`;

export default {
  plugins: ['typescript'],
  jsPlugins: ['./tools/bootstrap/lint-plugin.mjs'],
  categories: { correctness: 'off' },
  options: { typeAware: true, reportUnusedDisableDirectives: 'error' },
  ignorePatterns: ['**/dist/', '**/reports/', '**/coverage/', '**/generated/', '.nx/', '**/fixtures/', '**/*.d.ts'],
  rules: { ...enable('', forAllCode), 'no-unused-vars': ['error', { vars: 'all' }] },
  overrides: [
    {
      files: ['**/*.{ts,tsx}'],
      rules: {
        ...enable('typescript/', forTypeScript),
        'typescript/ban-ts-comment': ['error', { minimumDescriptionLength: 10 }],
        'typescript/no-confusing-void-expression': ['error', { ignoreArrowShorthand: true }],
        'typescript/no-unnecessary-condition': ['error', { allowConstantLoopConditions: 'only-allowed-literals' }],
        'no-unused-vars': ['error', { argsIgnorePattern: '^_', varsIgnorePattern: '^_' }],
        'no-useless-constructor': 'error',
        'typescript/restrict-plus-operands': [
          'error',
          {
            allowAny: false,
            allowBoolean: false,
            allowNullish: false,
            allowNumberAndString: false,
            allowRegExp: false,
          },
        ],
        'typescript/restrict-template-expressions': ['error', { allowNumber: true, allowBoolean: true }],
        'typescript/return-await': ['error', 'error-handling-correctness-only'],
        eqeqeq: 'error',
        'no-restricted-globals': ['error', 'name', 'event'],
        'typescript/consistent-type-imports': ['error', { fixStyle: 'inline-type-imports' }],
        'typescript/switch-exhaustiveness-check': ['error', { considerDefaultExhaustiveForUnions: true }],
      },
    },
    {
      files: ['{packages,apps,tools,examples}/**/*.{ts,js,mjs}'],
      rules: { 'lol/layering': 'error', 'lol/no-cycle': 'error', 'lol/comment-length': 'error' },
    },
    {
      files: ['{packages,apps}/*/src/**/*.ts'],
      rules: {
        'lol/no-byte-slice': 'error',
        'lol/no-handle-sync': 'error',
        'lol/no-message-match': 'error',
        'no-restricted-imports': ['error', { paths: systemRenames }],
        'no-restricted-properties': ['error', { property: 'consensusState', message: 'Use a getter of RaftGroup.' }],
      },
    },
    {
      // These files read the error messages of 0.3.0, RocksDB, grpc-js, S3 and V8, or test a message.
      files: [
        'packages/raft-core/src/model/failure.ts',
        'packages/storage-rocksdb/src/{native/database,open-store,rocks-storage}.ts',
        'packages/transport-grpc/src/grpc-client-transport.ts',
        'packages/snapshot-s3/src/failures.ts',
        'packages/app-sqlite/src/sql/errors.ts',
        'packages/lolraft/src/old-log/hosted.ts',
        'packages/sharding/src/group/apply-errors.ts',
        'packages/raft-testkit/src/conformance/**/*.ts',
      ],
      rules: { 'lol/no-message-match': 'off' },
    },
    {
      // storage-wal does not run on Windows.
      files: ['packages/storage-kit/src/rename.ts', 'packages/storage-wal/src/**/*.ts'],
      rules: { 'no-restricted-imports': 'off' },
    },
    {
      // The simulator checks the invariants of the consensus state.
      files: ['packages/raft-testkit/src/sim/**/*.ts'],
      rules: { 'no-restricted-properties': 'off' },
    },
    {
      files: ['packages/raft-core/src/**/*.ts'],
      rules: {
        'no-restricted-globals': globals([...platform, ...nondeterminism, ...clock]),
        'no-restricted-properties': ['error', ...coreProperties, ...random],
        'lol/no-restricted-syntax': ['error', ...coreTypes],
      },
    },
    {
      // The implementation of the Clock port on the real clock.
      files: ['packages/raft-core/src/**/*clock*.ts'],
      rules: {
        'no-restricted-globals': globals([...platform, ...nondeterminism]),
        'no-restricted-properties': ['error', ...coreProperties],
      },
    },
    {
      files: ['packages/raft-core/src/consensus/**/*.ts'],
      rules: {
        'no-restricted-globals': globals([...platform, ...nondeterminism, ...clock, ...consensusGlobals]),
        'no-restricted-properties': ['error', ...coreProperties, ...random, ...inexactMath],
        'lol/no-restricted-syntax': ['error', ...coreTypes, ...consensusSyntax],
      },
    },
    {
      files: ['{packages,apps,tools}/*/test/**/*.ts'],
      rules: {
        'typescript/no-explicit-any': 'off',
        'typescript/no-non-null-assertion': 'off',
        'no-unused-expressions': 'off',
        'typescript/no-unsafe-argument': 'off',
        'typescript/no-unsafe-assignment': 'off',
        'typescript/no-unsafe-call': 'off',
        'typescript/no-unsafe-class-instance-assignment': 'off',
        'typescript/no-unsafe-enum-assignment': 'off',
        'typescript/no-unsafe-member-access': 'off',
        'typescript/no-unsafe-return': 'off',
        'typescript/no-unnecessary-condition': 'off',
        'typescript/restrict-template-expressions': 'off',
        'typescript/only-throw-error': 'off',
      },
    },
  ],
};
