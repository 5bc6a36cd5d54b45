import { expect } from 'chai';
import { describe, it } from 'mocha';
import { groupId, nodeId } from '../../../src/model/ids.js';
import { Contacts } from '../../../src/node/host/contacts.js';

const [G, H] = [groupId('g'), groupId('h')];
const members = (...all: string[]) =>
  all.map((each) => {
    const [id = '', address = `mem:${id}`] = each.split('@');
    return { id: nodeId(id), address };
  });

describe('the contacts of a host', () => {
  it('are the other members of all its groups, as long as one group has them', () => {
    const contacts = new Contacts(nodeId('a'));
    contacts.set(G, members('a', 'b', 'c'));
    contacts.set(H, members('a', 'c', 'd'));
    expect([...contacts.peers.keys()].sort()).to.deep.equal(['b', 'c', 'd']);
    contacts.set(G, members('a', 'b'));
    expect([...contacts.peers.keys()].sort()).to.deep.equal(['b', 'c', 'd']);
    contacts.set(H, []);
    expect([...contacts.peers]).to.deep.equal([['b', 'mem:b']]);
    contacts.set(G, []);
    expect([...contacts.peers]).to.deep.equal([]);
  });

  it('use the most recent address while the groups learn of a move one by one', () => {
    const contacts = new Contacts(nodeId('a'));
    contacts.set(G, members('a', 'b@old'));
    contacts.set(H, members('a', 'b@old'));
    contacts.set(G, members('a', 'b@new'));
    expect(contacts.peers.get(nodeId('b'))).to.equal('new');
    contacts.set(H, members('a', 'b@new'));
    expect([...contacts.peers]).to.deep.equal([['b', 'new']]);
  });
});
