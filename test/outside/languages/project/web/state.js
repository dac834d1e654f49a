/** A broadcast node for Deno and Bun. `variants` may hold no-retry or panic. */
export function start(variants) {
  const seen = new Set();
  const unconfirmed = new Map();
  let id, peers;
  let lastId = 0;
  const send = (dest, body) => console.log(JSON.stringify({ src: id, dest, body }));

  function readValues() {
    if (variants.includes('panic')) throw new Error('the values are gone');
    return { messages: [...seen] };
  }

  function forward(peer, message) {
    const gossip = { type: 'gossip', msg_id: ++lastId, message };
    unconfirmed.set(lastId, () => send(peer, gossip));
    send(peer, gossip);
  }

  if (!variants.includes('no-retry'))
    setInterval(() => unconfirmed.forEach((resend) => resend()), 500);

  return (line) => {
    const { src, body } = JSON.parse(line);
    if (unconfirmed.delete(body.in_reply_to) || body.type === 'gossip_ok') return;
    if (body.type === 'init') {
      id = body.node_id;
      peers = body.node_ids.filter((node) => node !== id);
    }
    if ('message' in body) seen.add(body.message);
    if (body.type === 'broadcast') for (const peer of peers) forward(peer, body.message);
    const fields = body.type === 'read' ? readValues() : {};
    send(src, { type: `${body.type}_ok`, in_reply_to: body.msg_id, ...fields });
  };
}
