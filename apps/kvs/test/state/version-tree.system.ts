import { expect } from 'chai';
import * as fc from 'fast-check';
import { describe, it } from 'mocha';
import { encodeVersion, MAX_INLINE_BYTES } from '../../src/machine/tree/encode-version.js';
import { compareKeys } from '../../src/machine/tree/keys.js';
import { VersionTree } from '../../src/machine/tree/version-tree.js';
import { runs } from '../support/load.js';
import { bytes, text } from '../support/requests.js';

type Model = Map<string, string>;

const put = (tree: VersionTree, key: string, value: string, change = 1): void => {
  tree.seek(bytes(key));
  tree.put(encodeVersion(change, bytes(key), 2 ** 40, 2 ** 41, 2 ** 42, 7, bytes(value)));
};

const remove = (tree: VersionTree, key: string): void => {
  if (tree.seek(bytes(key)) !== undefined) tree.remove();
};

function contentOf(tree: VersionTree, from?: string): [string, string][] {
  const walk = tree.walk(from === undefined ? undefined : bytes(from));
  const all: [string, string][] = [];
  for (let found = walk.next(); found !== undefined; found = walk.next()) {
    const { createRevision, modRevision, version, lease } = found;
    expect([createRevision, modRevision, version, lease]).to.deep.equal([2 ** 40, 2 ** 41, 2 ** 42, 7]);
    all.push([found.key, text(found.value)]);
  }
  return all;
}

const sorted = (model: Model): [string, string][] => [...model].sort(([a], [b]) => compareKeys(a, b));

/** Compares all queries of a tree with the model, at some keys and between them. */
function expectSame(tree: VersionTree, model: Model): void {
  const all = sorted(model);
  expect(contentOf(tree)).to.deep.equal(all);
  expect(tree.size).to.equal(all.length);
  for (let i = 0; i < all.length; i += 1 + (all.length >> 4)) {
    const [key, value] = all[i]!;
    expect(text(tree.get(bytes(key))!.value)).to.equal(value);
    expect([tree.rank(bytes(key)), tree.rank(bytes(`${key}\0`))]).to.deep.equal([i, i + 1]);
    expect(text(tree.keyAt(i)!)).to.equal(key);
    if (!model.has(`${key}\0`)) expect(tree.get(bytes(`${key}\0`))).to.equal(undefined);
  }
  const [middle] = all[all.length >> 1] ?? ['m'];
  expect(contentOf(tree, `${middle}\0`)).to.deep.equal(all.filter(([key]) => key > middle));
}

/**
 * Few prefixes, so that some pages have a common one. The lengths are on both sides of a one-byte varint, and of the
 * inline limit.
 */
const key = fc
  .tuple(
    fc.constantFrom('', 'user/', 'user/\0', '\xff\xff', 'p'.repeat(130), 'q'.repeat(MAX_INLINE_BYTES + 50)),
    fc.nat(400),
  )
  .map(([prefix, n]) => `${prefix}${n}`);
const value = fc
  .tuple(fc.constantFrom(0, 1, 20, 20, 20, 300, MAX_INLINE_BYTES - 60, MAX_INLINE_BYTES, 5_000), fc.nat(25))
  .map(([length, n]) => String.fromCharCode(97 + n).repeat(length));

const step = fc.oneof(
  { weight: 30, arbitrary: fc.record({ put: key, value }) },
  { weight: 4, arbitrary: fc.record({ remove: key }) },
  { weight: 1, arbitrary: fc.record({ removeFrom: key, count: fc.constantFrom(10, 100, 400) }) },
  { weight: 1, arbitrary: fc.record({ fill: fc.nat(9), value }) },
  { weight: 1, arbitrary: fc.constant({ clone: true as const }) },
);

describe('the tree of versions', function () {
  this.timeout(300_000);

  it('behaves like a sorted map, and is independent of its clones', () => {
    fc.assert(
      fc.property(fc.array(step, { maxLength: 300, size: 'max' }), (steps) => {
        let tree = new VersionTree();
        const model: Model = new Map();
        const views: { readonly tree: VersionTree; readonly then: Model }[] = [];
        for (const one of steps) {
          if ('clone' in one) {
            const other = tree.clone();
            views.push({ tree: views.length % 2 === 0 ? other : tree, then: new Map(model) });
            if (views.length % 2 === 0) tree = other;
          } else if ('fill' in one) {
            for (let i = 0; i < 200; i++) {
              const name = `fill/${one.fill}/${String(i).padStart(5, '0')}`;
              put(tree, name, one.value);
              model.set(name, one.value);
            }
          } else if ('removeFrom' in one) {
            const doomed = sorted(model).filter(([name]) => name >= one.removeFrom);
            for (const [name] of doomed.slice(0, one.count)) {
              remove(tree, name);
              model.delete(name);
            }
          } else if ('remove' in one) {
            remove(tree, one.remove);
            model.delete(one.remove);
          } else {
            put(tree, one.put, one.value);
            model.set(one.put, one.value);
          }
        }
        expectSame(tree, model);
        for (const view of views) expectSame(view.tree, view.then);
        for (const [name] of sorted(model)) remove(tree, name);
        expect(contentOf(tree)).to.deep.equal([]);
      }),
      runs(15),
    );
  });

  it('holds tens of thousands of keys in any order, and frees their memory', () => {
    const size = 20_000;
    const name = (i: number) => `key/${String((i * 7_919) % size).padStart(9, '0')}`;
    const tree = new VersionTree();
    for (let i = 0; i < size; i++) put(tree, name(i), `value ${i}`);
    const full = tree.capacity;
    // Key, value and some 30 bytes.
    expect(full / size).to.be.below(13 + 12 + 40);
    // Repeated overwrites with other sizes must leak no memory.
    for (let round = 0; round < 3; round++)
      for (let i = 0; i < size; i += 2) put(tree, name(i), 'x'.repeat((i + 7 * round) % 30));
    expect(tree.capacity).to.be.below(1.5 * full);
    const view = tree.clone();
    for (let i = 0; i < size; i++) if (i % 50 !== 0) remove(tree, name(i));
    expect(tree.size).to.equal(size / 50);
    expect(tree.capacity).to.be.below(full / 15);
    expect(view.size).to.equal(size);
    expect(contentOf(view)).to.have.lengthOf(size);
    expect(contentOf(tree).map(([key]) => key)).to.deep.equal(
      Array.from({ length: size / 50 }, (_, i) => name(50 * i)).sort(),
    );
  });

  it('fills its pages if keys are inserted in order', () => {
    const tree = new VersionTree();
    for (let i = 0; i < 50_000; i++) put(tree, `key/${String(i).padStart(9, '0')}`, 'v'.repeat(20));
    expect(tree.capacity / 50_000).to.be.below(13 + 20 + 36);
  });
});
