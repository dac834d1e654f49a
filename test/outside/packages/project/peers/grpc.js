import grpc from '@grpc/grpc-js';
import { loadSync } from '@grpc/proto-loader';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { askAll, square } from '../work.js';

const proto = loadSync(join(import.meta.dirname, '../squares.proto'), { defaults: true });
const { Squares } = grpc.loadPackageDefinition(proto);

if (hostname() === 'server') {
  const server = new grpc.Server();
  server.addService(Squares.service, {
    one: ({ request: { n } }, reply) =>
      n < 0
        ? reply({ code: grpc.status.OUT_OF_RANGE, details: 'negative' })
        : reply(null, square(n)),
    many: (call) => call.on('data', ({ n }) => call.write(square(n))).on('end', () => call.end()),
  });
  await promisify(server.bindAsync).call(
    server,
    '0.0.0.0:50051',
    grpc.ServerCredentials.createInsecure(),
  );
} else {
  const client = new Squares('server:50051', grpc.credentials.createInsecure(), {
    'grpc.keepalive_time_ms': 1000,
  });
  const one = promisify(client.one).bind(client);
  await one({ n: -1 }).catch(({ message }) => console.log(message));
  await askAll(async (n) => {
    const options = { deadline: Date.now() + 400 };
    if (n % 2 === 0) return one({ n }, options);
    const call = client.many(options);
    call.write({ n: 0 });
    return (await call.end({ n }).toArray())[1];
  });
}
