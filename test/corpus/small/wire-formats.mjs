/**
 * The primary n1 orders requests, and two rounds of three votes decide. The option `wire` chooses
 * how messages are encoded. Decoding throws on what the transport's parser would have rejected.
 */

export const defaultOptions = { wire: 'enum' };

const STAGES = ['prepare', 'commit'];
const KINDS = ['propose', ...STAGES];
const FIRST_ID = 0x8001;
const MOST_UINT32 = 0xffff_ffff;

const WIRES = {
  // Both kinds of votes have one type, and an enum tells them apart.
  enum: {
    encode(message) {
      const stage = STAGES.indexOf(message.type) + 1;
      return stage === 0 ? message : { ...message, type: 'vote', stage };
    },
    decode(message) {
      if (message.type !== 'vote') return message;
      const type = STAGES[message.stage - 1];
      if (type === undefined) throw new Error('unknown stage');
      return { ...message, type };
    },
  },
  // A sequence number is neither negative nor huge.
  uint32: {
    encode: (message) => message,
    decode(message) {
      Buffer.alloc(4).writeUInt32BE(message.sequence);
      return message;
    },
  },
  // The kind is a 16-bit id in an envelope.
  envelope: {
    encode({ type, ...payload }) {
      return { type: 'packet', msgId: FIRST_ID + KINDS.indexOf(type), payload };
    },
    decode({ msgId, payload }) {
      const type = KINDS[msgId - FIRST_ID];
      if (type === undefined) throw new Error('unknown kind');
      return { ...payload, type };
    },
  },
};

/** The parsers of all three formats, which differ in their types. */
export function isWellFormed({ type, stage, msgId, payload, ...fields }) {
  const { sequence, request } = type === 'packet' ? payload : fields;
  if (typeof request !== 'string') return false;
  if (type === 'relay') return true;
  if (!Number.isInteger(sequence) || sequence < 0 || sequence > MOST_UINT32) return false;
  if (type === 'vote') return stage - 1 in STAGES;
  return type === 'packet' ? msgId - FIRST_ID in KINDS : KINDS.includes(type);
}

export const signsOnlyWithHost = true;

export default function createNode({ id, nodes, peers, send, sign, verify, disk, options }) {
  const wire = WIRES[options.wire];
  const decisions = {};
  const { proposed, ordered } = disk.read() ?? { proposed: new Set(), ordered: new Set() };
  const votes = new Map();

  function broadcast(type, sequence, request) {
    disk.writeSync({ proposed, ordered });
    const body = wire.encode({ type, sequence, request });
    for (const to of nodes) send(to, { ...body, signature: sign(body) });
  }

  function order(request) {
    if (id !== nodes[0] || ordered.has(request)) return;
    broadcast('propose', ordered.add(request).size - 1, request);
  }

  function receive(from, { signature, ...body }) {
    if (body.type === 'relay') return order(body.request);
    if (!signature || !verify(signature, body) || signature.signer !== from) return;
    const { type, sequence, request } = wire.decode(body);
    if (type === 'propose') {
      if (from !== nodes[0] || proposed.has(sequence)) return;
      proposed.add(sequence);
      return broadcast('prepare', sequence, request);
    }
    const key = JSON.stringify([type, sequence, request]);
    const voters = votes.get(key) ?? new Set();
    if (voters.has(from)) return;
    votes.set(key, voters.add(from));
    if (voters.size !== 3) return;
    if (type === 'prepare') broadcast('commit', sequence, request);
    else if (type === 'commit') decisions[sequence] = request;
  }

  function submit({ key, value }) {
    const request = `${key}=${value}`;
    order(request);
    for (const peer of peers) send(peer, { type: 'relay', request });
  }

  return { receive, submit, observe: () => ({ decisions, view: 0, quorum: 3 }) };
}
