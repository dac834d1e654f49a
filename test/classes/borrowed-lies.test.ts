/** A lie from another run accuses no right class that has signatures of its own. */
import { expect } from 'vitest';
import { slow } from '../helpers/slow.ts';
import { classProject } from './project.ts';

const { search } = classProject();

/** Each node approves one value for a slot, with a seal of its own. Three seals decide. */
const sealing = (seal: string) => `
  import { createHmac } from 'node:crypto';
  const sealOf = (node, slot, value) => ${seal};
  export default (host) => {
    const [approved, seals, decisions] = [{}, {}, {}];
    let next = 1;
    const send = (to, body) => host.send(to, { ...body, signature: host.sign(body) });
    function receive(from, { signature, ...body }) {
      if (signature?.signer !== from || !host.verify(signature, body)) return;
      const { type, slot, value, proof } = body;
      if (type === 'Propose' && from === 'n1' && !(slot in approved)) {
        approved[slot] = value;
        send(from, { type: 'Approve', slot, value, proof: sealOf(host.id, slot, value) });
      } else if (type === 'Approve' && proof === sealOf(from, slot, value)) {
        const all = Object.assign((seals[slot + value] ??= {}), { [from]: proof });
        if (Object.keys(all).length !== 3) return;
        const joined = host.nodes.map((node) => all[node]).join();
        for (const to of host.nodes) send(to, { type: 'Decide', slot, value, proof: joined });
      } else if (type === 'Decide') {
        const given = String(proof).split(',');
        const valid = host.nodes.filter((node, i) => given[i] === sealOf(node, slot, value));
        if (valid.length >= 3) decisions[slot] ??= value;
      }
    }
    setInterval(() => {}, 1000);
    const role = host.id === 'n1' ? 'primary' : 'backup';
    function submit({ value }) {
      if (role !== 'primary') return;
      const proposal = { type: 'Propose', slot: next++, value: 'value ' + value };
      for (const to of host.nodes) send(to, proposal);
    }
    return { receive, submit, observe: () => ({ decisions, role, view: 0, quorum: 3 }) };
  };`;

const BY_HMAC = sealing(`createHmac('sha256', node).update(slot + value).digest('hex')`);
const BY_HAND = sealing(
  `'s' + [...(node + slot + value)].reduce((sum, c) => (sum * 131 + c.charCodeAt(0)) % 1e12, 7)`,
);
/** Its seals look like counters. */
const BY_SHORT_MAC = BY_HAND.replace('1e12', '999_983');
const LYING = {
  cluster_config: { nodes: 4 },
  network_assumptions: { byzantine: ['n1'] },
  bounds: { restarts: 0, repeats: 0 },
  seed: 4,
};
const FLAGS = ['-n40', '--strategy', 'attack', '--shrink-attempts', '1'];

slow('a class that uses a key of node:crypto gets no such lie', async () => {
  const { text } = await search(BY_HMAC, LYING, [...FLAGS, '-v']);
  expect(text).toContain('no violation');
  expect(text).not.toContain('message from another run');
  expect(text.replaceAll(/\s+/g, ' ')).toContain('none was borrowed');
});

slow.each([false, true])(
  'with its own cryptography it is inconclusive, strict: %s',
  async (strict) => {
    const { code, text } = await search(BY_HAND, { ...LYING, strict }, FLAGS);
    expect(code, text).toBe(3);
    expect(text).toContain('after a lie with a message from another run');
    expect(text).toContain('export `signsOnlyWithHost`');
  },
);

slow('a class that says that it has other signatures gets no such lie', async () => {
  const { code, text } = await search(
    `${BY_HAND} export const signsOnlyWithHost = false;`,
    LYING,
    FLAGS,
  );
  expect(code, text).toBe(0);
});

slow('a class that says that it signs only with the host fails', async () => {
  const source = `${BY_HAND} export const signsOnlyWithHost = true;`;
  const { code, text } = await search(source, LYING, FLAGS.with(0, '-n400'));
  expect(code, text).toBe(1);
  expect(text).toContain('a lie has a message from another run');
});

slow('the look of a seal does not decide the verdict', async () => {
  const { code, text } = await search(BY_SHORT_MAC, LYING, FLAGS);
  expect(code, text).toBe(3);
});

slow('a test that expects the violation still finds it', async () => {
  const { code, text } = await search(BY_HAND, { ...LYING, expect: 'violates' }, FLAGS);
  expect(code, text).toBe(0);
  expect(text).toContain('a lie has a message from another run');
});
