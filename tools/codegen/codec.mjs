// Generates encoders and decoders of proto3 messages, for the readers and writers of protobufjs and the types of pbts.
//
// The output of pbjs is five times as long, and slower: its messages have only the received fields, so the engine sees
// many shapes per type. Here a message has all its fields, with defaults. Decoders discard unknown fields.
import protobuf from 'protobufjs';

const LENGTH_DELIMITED = 2;
/** @type {Readonly<Record<string, number | undefined>>} */
const WIRE_TYPES = protobuf.types.basic;
/** @type {Readonly<Record<string, string | undefined>>} */
const DEFAULTS = { string: '""', bytes: '$noBytes', bool: 'false' };

const SHARED = `const { Reader: $Reader, Writer: $Writer } = $protobuf;
const $noBytes = new Uint8Array(0);

/** Gives a new message the fields that its maker has named. */
function $assign(message, properties) {
  for (const name of Object.keys(message)) message[name] = properties[name] ?? message[name];
}

function $checkDepth(depth) {
  if (depth > $Reader.recursionLimit) throw new Error("max depth exceeded");
}

/** Bounds a reader to a message of this length, or leaves it all that it has. Returns the bound that it had. */
function $enter(reader, length, depth) {
  $checkDepth(depth);
  const outer = reader.len;
  if (length === undefined) return outer;
  if (reader.pos + length > outer) throw new RangeError("index out of range");
  reader.len = reader.pos + length;
  return outer;
}

/** Numbers by their names, and names by their numbers. */
function $enum(values) {
  const names = Object.create(null);
  for (const name in values) names[values[name]] = name;
  return Object.assign(Object.create(names), values);
}
`;

const SATURATED = `/** The nearest safe integer. */
function $saturated(value) {
  return typeof value === "number" ? value : value < 0 ? Number.MIN_SAFE_INTEGER : Number.MAX_SAFE_INTEGER;
}
`;
/** The methods of proto-kit's reader that take all 64 bits. @type {Readonly<Record<string, string | undefined>>} */
const EXACT_READS = { int64: 'exactInt64', uint64: 'exactUint64' };

/** @typedef {readonly string[] | undefined} ExactFields See `codecModule`. */

/** The variable name in the generated code. @param {protobuf.ReflectionObject} named */
const nameOf = (named) => named.fullName.slice(1).replaceAll('.', '_');

/** @param {string[]} lines */
const indented = (lines) => lines.map((line) => `  ${line}`);

/** @param {string} head @param {string[]} lines */
const block = (head, lines) => [`${head} {`, ...indented(lines), '}'];

/** @param {protobuf.Field} field @param {number} wireType */
const tagOf = (field, wireType) => field.id * 8 + wireType;

/** False for the synthetic oneof of an `optional` field. @param {protobuf.OneOf} oneof */
const isChoice = (oneof) => oneof.fieldsArray[0]?.options?.['proto3_optional'] !== true;

/**
 * How a field is encoded: by a reader and writer method, or by a message class.
 * @param {protobuf.Field} field
 * @returns {{ wireType: number, method?: string, message?: string }}
 */
function formOf(field) {
  const { resolvedType, type } = field;
  if (field.map) throw new Error(`${field.fullName} is a map, for which no code is generated: use a repeated message`);
  if (resolvedType instanceof protobuf.Type) return { wireType: LENGTH_DELIMITED, message: nameOf(resolvedType) };
  const method = resolvedType === null ? type : 'int32';
  return { wireType: /** @type {number} */ (WIRE_TYPES[method]), method };
}

/** Whether the field is sent whenever it is set, even to its default. @param {protobuf.Field} field */
const hasPresence = (field) => field.partOf !== null || formOf(field).message !== undefined;

/** @param {protobuf.Field} field */
function defaultOf(field) {
  if (field.repeated) return '[]';
  return hasPresence(field) ? 'null' : (DEFAULTS[field.type] ?? '0');
}

/** An expression for whether the non-null value `v` is not the default. @param {protobuf.Field} field */
function differs(field) {
  if (field.repeated || field.type === 'bytes') return 'v.length';
  return field.type === 'double' || field.type === 'float' ? '!Object.is(v, 0)' : `v !== ${defaultOf(field)}`;
}

/** Whether the field takes all 64 bits. @param {protobuf.Field} field @param {ExactFields} exact */
function isWide(field, exact) {
  if (exact === undefined || EXACT_READS[field.type] === undefined) return false;
  if (field.repeated) throw new Error(`${field.fullName} repeats 64-bit numbers, for which no exact code is generated`);
  return true;
}

/** @param {protobuf.Field} field @param {ExactFields} exact */
function readScalar(field, exact) {
  const { method } = formOf(field);
  if (!isWide(field, exact)) return `r.${method === 'string' ? 'stringVerify' : method}()`;
  const read = `r.${EXACT_READS[field.type]}()`;
  return exact?.includes(field.name) ? read : `$saturated(${read})`;
}

/** @param {protobuf.Field} field @param {ExactFields} exact */
function encodeField(field, exact) {
  const { wireType, method, message } = formOf(field);
  const isSent =
    `if ((v = m.${field.name}) != ` + `null${hasPresence(field) && !field.repeated ? '' : ` && ${differs(field)}`})`;
  const tagged = `w.uint32(${tagOf(field, wireType)})`;
  /** @param {string} value */
  const write = (value) =>
    message === undefined
      ? `${tagged}.${method}(${value});`
      : `${message}.encode(${value}, ${tagged}.fork(), depth + 1).ldelim();`;
  if (isWide(field, exact)) return `${isSent} typeof v === "bigint" ? ${tagged}.bigint64(v) : ${write('v')}`;
  if (!field.repeated) return `${isSent} ${write('v')}`;
  if (field.packed && wireType !== LENGTH_DELIMITED)
    return `${isSent} w.uint32(${tagOf(field, LENGTH_DELIMITED)}).${method}s(v);`;
  return `${isSent} for (let i = 0; i < v.length; i++) ${write('v[i]')}`;
}

/** @param {protobuf.Field} field @param {ExactFields} exact */
function decodeField(field, exact) {
  const { wireType, method, message } = formOf(field);
  const target = `m.${field.name}`;
  const when = `case ${tagOf(field, wireType)}:`;
  // If a message field occurs again, it is merged into the earlier value.
  const read =
    message === undefined
      ? readScalar(field, exact)
      : `${message}.decode(r, r.size(), depth + 1${field.repeated ? '' : `, ${target}`})`;
  if (field.repeated) {
    const packed = `case ${tagOf(field, LENGTH_DELIMITED)}: r.${method}s(${target}); break;`;
    return [`${when} ${target}.push(${read}); break;`, ...(wireType === LENGTH_DELIMITED ? [] : [packed])];
  }
  if (field.partOf === null || !isChoice(field.partOf)) return [`${when} ${target} = ${read}; break;`];
  // In a oneof, the last field received wins.
  const chosen = `m.${field.partOf.name}`;
  const choose = `if (${chosen} !== undefined) m[${chosen}] = null; ${chosen} = "${field.name}";`;
  return [`${when} { const v = ${read}; ${choose} ${target} = v; break; }`];
}

/** @param {protobuf.Type} type @param {ExactFields} exact */
function messageClass(type, exact) {
  const fields = [...type.fieldsArray].sort((a, b) => a.id - b.id);
  const choices = type.oneofsArray.filter(isChoice);
  return block(`class ${nameOf(type)}`, [
    ...block('constructor(properties)', [
      ...fields.map((field) => `this.${field.name} = ${defaultOf(field)};`),
      ...choices.map(({ name }) => `this.${name} = undefined;`),
      'if (properties) $assign(this, properties);',
      ...choices.map(
        ({ name, oneof }) =>
          `if (properties) for (const name of ${JSON.stringify(oneof)}) if (this[name] !== null) this.${name} = name;`,
      ),
    ]),
    ...block('static encode(m, w = $Writer.create(), depth = 0)', [
      '$checkDepth(depth);',
      'let v;',
      ...fields.map((field) => encodeField(field, exact)),
      'return w;',
    ]),
    ...block('static decode(r, length, depth = 0, before)', [
      'if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);',
      `const outer = $enter(r, length, depth), m = before ?? new ${nameOf(type)}();`,
      ...block('while (r.pos < r.len)', [
        'const tag = r.tag();',
        ...block('switch (tag)', [
          ...fields.flatMap((field) => decodeField(field, exact)),
          'default: r.skipType(tag & 7, depth, tag >>> 3);',
        ]),
      ]),
      'r.len = outer;',
      'return m;',
    ]),
  ]);
}

/** @param {protobuf.NamespaceBase} scope */
const membersOf = (scope) => scope.nestedArray.filter((member) => !(member instanceof protobuf.Service));

/**
 * A package, a message or an enum, with all that is within it.
 * @param {protobuf.ReflectionObject} named
 * @param {ExactFields} exact
 * @returns {string[]}
 */
function declare(named, exact) {
  const name = nameOf(named);
  if (named instanceof protobuf.Enum) return [`const ${name} = $enum(${JSON.stringify(named.values)});`, ''];
  if (!(named instanceof protobuf.Namespace))
    throw new Error(`no code is generated for definitions like ${named.fullName}`);
  const members = membersOf(named);
  const own =
    named instanceof protobuf.Type
      ? [...messageClass(named, exact), ...members.map((member) => `${name}.${member.name} = ${nameOf(member)};`)]
      : [`const ${name} = {`, ...indented(members.map((member) => `${member.name}: ${nameOf(member)},`)), '};'];
  return [...members.flatMap((member) => declare(member, exact)), ...own, ''];
}

/**
 * The text of an ES module that exports the packages of some .proto files.
 * @param {protobuf.INamespace} json the files, as pbjs writes them with `--target json`.
 * @param {string} runtime the module whose default is protobufjs.
 * @param {ExactFields} [exact] If given, all int64 and uint64 fields take 64 bits, which needs proto-kit's reader and
 * writer. Beyond 2^53 - 1, fields of these names are read as bigints, and the others as the nearest safe integer.
 * @returns {string}
 */
export function codecModule(json, runtime, exact) {
  const packages = membersOf(protobuf.Root.fromJSON(json).resolveAll());
  return [
    `import $protobuf from ${JSON.stringify(runtime)};\n`,
    SHARED,
    ...(exact === undefined ? [] : [SATURATED]),
    ...packages.flatMap((each) => declare(each, exact)),
    `export { ${packages.map(nameOf).join(', ')} };\n`,
  ].join('\n');
}
