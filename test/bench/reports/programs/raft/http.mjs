// Messages as HTTP requests.
import { createServer, request } from 'node:http';
import { json } from 'node:stream/consumers';

export function connect(receive) {
  createServer((incoming, response) => {
    json(incoming).then(
      (body) => {
        const reply = receive({ ...body, type: incoming.url.slice('/raft/'.length) });
        response.setHeader('content-type', 'application/json');
        response.end(JSON.stringify(reply ?? null));
      },
      () => response.destroy(),
    );
  }).listen(7000);

  return (to, { type, ...body }) => {
    const options = { method: 'POST', headers: { 'content-type': 'application/json' } };
    request(`http://${to}:7000/raft/${type}`, options, (response) => {
      json(response).then(
        (reply) => reply && receive(reply),
        () => {},
      );
    })
      .on('error', () => {})
      .end(JSON.stringify(body));
  };
}
