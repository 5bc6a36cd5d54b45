// A fast path for deep equality of the values that tests compare most. Chai takes tens of microseconds for a small
// object, and tens of milliseconds for a megabyte of bytes.

/** Deeper than any data that tests compare. Cyclic values are left to chai. */
const MAX_DEPTH = 100;

const hasSymbols = (value) => Object.getOwnPropertySymbols(value).length > 0;

/**
 * Whether two values are equal plain data: primitives, bytes, and arrays, maps, sets and objects of these. If it
 * returns false, chai may still find them equal, such as two instances of a class.
 */
function isSameData(a, b, depth = 0) {
  if (Object.is(a, b)) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null || depth > MAX_DEPTH) return false;
  const prototype = Object.getPrototypeOf(a);
  if (prototype !== Object.getPrototypeOf(b)) return false;
  const isSame = (one, other) => isSameData(one, other, depth + 1);
  switch (prototype) {
    case Array.prototype:
      return a.length === b.length && a.every((each, i) => isSame(each, b[i]));
    case Uint8Array.prototype:
    case Buffer.prototype:
      return Buffer.compare(a, b) === 0;
    case Map.prototype:
      return a.size === b.size && [...a].every(([key, value]) => b.has(key) && isSame(value, b.get(key)));
    case Set.prototype:
      return a.size === b.size && [...a].every((each) => b.has(each));
    case Object.prototype:
    case null: {
      const keys = Object.keys(a);
      if (keys.length !== Object.keys(b).length || hasSymbols(a) || hasSymbols(b)) return false;
      return keys.every((key) => Object.hasOwn(b, key) && isSame(a[key], b[key]));
    }
    default:
      return false;
  }
}

module.exports = { isSameData };
