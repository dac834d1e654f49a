// No framework. Its routes are known from a document, or from a recording. Creation is idempotent.
const { json } = require('node:stream/consumers');
const { one, migrate, drain } = require('./shared.js');

async function answer(request) {
  const [, door, name, label] = request.url.split('/');
  if (door === 'door')
    return (await json(request)).word === 'sesame' ? [200, { jwt: 'open-1' }] : [401];
  if (
    request.headers['x-parcel-key'] !== 'open-1' &&
    request.headers.authorization !== 'Bearer open-1'
  ) {
    return [401];
  }
  if (name === 'tracking') {
    const parcel = await one('select * from parcels where label = $1', label);
    return parcel ? [200, parcel] : [404];
  }
  if (name !== 'parcels' || request.method !== 'POST') return [404];
  const { size, code } = await json(request);
  if (size !== 'A4' || typeof code !== 'string') return [422];
  if (await one('select 1 from parcels where label = $1', `L${code}`)) return [409];
  const upsert =
    'insert into parcels (label) values ($1) on conflict (label) do update set label = $1';
  return [201, await one(`${upsert} returning *`, `L${code}`)];
}

const server = require('node:http').createServer(async (request, response) => {
  const [status, body] = await answer(request).catch(() => [503]);
  response.writeHead(status).end(JSON.stringify(body));
});
migrate('create table parcels (id serial, label text unique)').then(() =>
  drain(server.listen(3000)),
);
