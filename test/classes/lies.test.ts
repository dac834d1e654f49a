/** A class gets signed lies without a trial. */
import { expect, onTestFinished, vi } from 'vitest';
import { Inputs } from '../../sim/classes/inputs.ts';
import { cli } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';
import { classProject, moduleWith } from './project.ts';

const { folder, run, search } = classProject();
const LYING = { cluster_config: { nodes: 4 }, network_assumptions: { byzantine: ['n1'] } };
const NO_PARSER = 'export const isWellFormed = () => true;';

/** n1 proposes, and three votes decide. They stay private, and each signature covers a digest. */
const VOTERS = `
  export const defaultOptions = { countsVoters: true };
  export default (host) => {
    const decisions = {};
    const proposals = {};
    const votes = [];
    let next = 1;
    function broadcast(type, slot, value) {
      const message = { type, slot, value, signature: host.sign(type + slot + value) };
      for (const peer of host.peers) host.send(peer, message);
      receive(host.id, message);
    }
    function receive(from, { type, slot, value, signature }) {
      if (signature.signer !== from || !host.verify(signature, type + slot + value)) return;
      if (type === 'Vote') votes.push({ from, slot, value });
      else if (from === 'n1' && !proposals[slot]) broadcast('Vote', slot, proposals[slot] = value);
      const matching = votes.filter((one) => one.slot === slot && one.value === proposals[slot]);
      const voters = new Set(matching.map((one) => (host.options.countsVoters ? one.from : one)));
      if (voters.size >= 3) decisions[slot] = proposals[slot];
    }
    setInterval(() => {}, 1000);
    const role = host.id === 'n1' ? 'primary' : 'backup';
    return {
      receive,
      submit: ({ value }) => role === 'primary' && broadcast('Propose', next++, 'value ' + value),
      observe: () => ({ decisions, role, view: 0, quorum: 3 }),
    };
  };`;
const ATTACKED = { ...LYING, bounds: { restarts: 0, repeats: 0 } };
const FLAGS = ['-n40', '--strategy', 'attack', '--shrink-attempts', '1'];

slow('a Byzantine node casts votes that a class only counts, and that replays', async () => {
  const flawed = { ...ATTACKED, options: { countsVoters: false } };
  const { text, trace } = await search(VOTERS, flawed, FLAGS);
  expect(text).toContain('✗ consensus/agreement');
  expect((await cli(['replay', trace])).out).toContain('the same run');
});

slow('a class that counts voters passes', async () => {
  const { code, text } = await search(VOTERS, ATTACKED, FLAGS);
  expect(code, text).toBe(0);
});

slow('a lie rebuilds no correct node', async () => {
  const replay = vi.spyOn(Inputs.prototype, 'replay');
  onTestFinished(() => replay.mockRestore());
  // A check of progress rebuilds the nodes in its copy, and so does the saving of a warning's run.
  const scenario = { ...ATTACKED, skip: ['liveness/decides-after-lies'], seed: 2 };
  const { code, text } = await search(VOTERS, scenario, FLAGS);
  expect(code, text).toBe(0);
  // Each run builds its four nodes once. Twins and amnesia start n1 again.
  const built = (replay.mock.contexts as Inputs[]).filter(({ start }) => start.id === 'n2');
  expect(built.length).toBeGreaterThan(0);
  expect(built.length).toBeLessThan(2 * 40);
});

slow('a stall that needs no lie does not fail the check of progress after lies', async () => {
  // Only n1 proposes, so nothing is decided once it has fallen silent.
  const scenario = { ...ATTACKED, invariants: ['liveness/decides-after-lies'] };
  const { code, text } = await search(VOTERS, scenario, FLAGS.with(0, '-n12'));
  expect(code, text).toBe(0);
  expect(text).toContain('liveness/decides-after-lies stayed open');
});

/** A vote names its value by a digest, and every message is wrapped for transport. */
const WRAPPED = `
  import { createHash } from 'node:crypto';
  export const defaultOptions = { flaw: 'none' };
  const digestOf = (value) => createHash('sha1').update(String(value)).digest('hex');
  export default (host) => {
    const { flaw } = host.options;
    const decisions = {};
    const proposals = {};
    const votes = [];
    let next = 1;
    function broadcast(type, fields) {
      const message = { type, body: { ...fields, signature: host.sign([type, fields]) } };
      for (const peer of host.peers) host.send(peer, message);
      receive(host.id, message);
    }
    function receive(from, { type, body: { signature, ...fields } }) {
      if (signature?.signer !== from || !host.verify(signature, [type, fields])) return;
      const { slot, digest, value } = fields;
      if (type === 'Vote') votes.push({ from, slot, digest });
      else if (from === 'n1' && !proposals[slot] && digest === digestOf(value)) {
        proposals[slot] = fields;
        broadcast('Vote', { slot, digest });
      }
      const own = proposals[slot];
      if (own?.digest !== digest) return;
      const voters = votes
        .filter((one) => one.slot === slot && (flaw === 'any digest' || one.digest === digest))
        .map((one) => (flaw === 'repeated votes' ? one : one.from));
      if (new Set(voters).size >= 3) decisions[slot] = own.value;
    }
    const role = host.id === 'n1' ? 'primary' : 'backup';
    function submit(command) {
      const value = JSON.stringify(command);
      if (host.id === 'n1') broadcast('Propose', { slot: next++, digest: digestOf(value), value });
    }
    return { receive, submit, observe: () => ({ decisions, role, view: 0, quorum: 3 }) };
  };`;

slow.each(['any digest', 'repeated votes'])('a primary equivocates: %s', async (flaw) => {
  const flags = FLAGS.with(0, '-n10');
  const { text, trace } = await search(WRAPPED, { ...ATTACKED, options: { flaw } }, flags);
  expect(text).toContain('✗ consensus/agreement');
  expect((await cli(['replay', trace])).out).toContain('the same run');
});

slow('a class that compares digests and counts voters survives equivocation', async () => {
  const { code, text } = await search(WRAPPED, ATTACKED, FLAGS);
  expect(code, text).toBe(0);
});

/** Only n1 may give orders. An order names its author by a label, at its top or in a `body`. */
function labelled(label: string, isWrapped: boolean): string {
  return `
  export const defaultOptions = { checksAuthor: true };
  export default (host) => {
    const labelOf = (node, place = host.nodes.indexOf(node)) => ${label};
    const decisions = {};
    let next = 1;
    return {
      submit({ value }) {
        if (host.id !== 'n1') return;
        const order = { slot: next++, value: 'value ' + value + '.', author: labelOf(host.id) };
        const fields = { ...order, signature: host.sign(order) };
        decisions[order.slot] = order.value;
        const message = { type: 'Order', ...${isWrapped ? '{ body: fields }' : 'fields'} };
        for (const peer of host.peers) host.send(peer, message);
      },
      receive(from, { type, ...fields }) {
        const { signature, ...order } = fields.body ?? fields;
        if (labelOf(signature.signer) !== order.author || !host.verify(signature, order)) return;
        if (host.options.checksAuthor && order.author !== labelOf('n1')) return;
        decisions[order.slot] ??= order.value;
      },
      observe: () => ({ decisions, quorum: 3, role: host.id === 'n1' ? 'primary' : 'backup' }),
    };
  };`;
}

slow.each([
  ['place', false],
  ['place + 1', true],
  ['`replica-${place}`', false],
])('a Byzantine node gives orders under its own label: %s', async (label, isWrapped) => {
  const source = labelled(label, isWrapped);
  const scenario = { ...ATTACKED, network_assumptions: { byzantine: ['n4'] } };
  const flawed = { ...scenario, options: { checksAuthor: false } };
  const flags = FLAGS.with(0, '-n100');
  const { text, trace } = await search(source, flawed, flags);
  expect(text).toContain('✗ consensus/agreement');
  expect((await cli(['replay', trace])).out).toContain('the same run');
  expect((await search(source, scenario, flags)).code).toBe(0);
});

slow.each([
  ['signature', 'said.seal'],
  ['[signature]', 'said.seal[0]'],
  ['{ n2: signature }', 'said.seal.n2'],
  ["{ id: 'n1', signature }", 'said.seal.signature'],
  ["[{ key: 1, scheme: 'ecdsa', signature }]", 'said.seal[0].signature'],
])('the signature of a lie covers one content: %s', async (seal, read) => {
  const body = `const signature = host.sign('digest of 7');
    if (host.id === 'n1') host.send('n2', { type: 'Value', value: 7, seal: ${seal} });`;
  const receive = `receive(from, said) {
    const valid = [said.value, 7, 9, 8].filter((one) => host.verify(${read}, 'digest of ' + one));
    assert.fail('valid for [' + valid + ']');
  }`;
  const schedule = [{ lie: { message: 'n2<-n1 Value', field: 'value', add: 1 } }];
  const { text } = await run(moduleWith(body, receive, NO_PARSER), { ...LYING, schedule });
  expect(text).toContain('valid for [8,8]');
});

/** n2 and n1 have signed 7. n1 quotes both, and may also quote a signature that n2 never made. */
const QUOTING = moduleWith(
  `const { id, sign } = host;
  const vote = (value) => ({ header: { value }, by: { id, signature: sign(value) } });
  if (host.id === 'n2') host.send('n1', { type: 'Vote', ...vote(7) });`,
  `receive(from, { type, votes, ...theirs }) {
    if (type === 'Vote') return host.send('n3', { type: 'Proof', votes: [vote(7), theirs] });
    assert.fail('valid: ' + votes.map((one) => host.verify(one.by.signature, one.header.value)));
  }`,
  NO_PARSER,
);

slow.each([
  ['its own', 0, 'true,true'],
  ["a correct node's", 1, 'true,false'],
])('a Byzantine node changes %s vote in a proof', async (_whose, place, valid) => {
  const lie = { message: 'n3<-n1 Proof', field: `votes.${place}.header.value`, add: 1 };
  const network = { byzantine: ['n1'] };
  const schedule = ['deliver n1<-n2 Vote', { lie }];
  const { text, trace } = await run(QUOTING, { ...LYING, network_assumptions: network, schedule });
  expect(text).toContain(`valid: ${valid}`);
  expect((await cli(['replay', trace])).out).toContain('the same run');
});

slow('a node that signs a small number also signs another one (seed 1)', async () => {
  const scenario = 'test/released/37887f12a/class-lies.yaml';
  const { out } = await cli(['search', scenario, '-s1', '-n50', '-j1', '--out', `${folder}/`]);
  expect(out).toContain('✗ consensus/agreement');
});
