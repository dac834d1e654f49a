import Hapi from '@hapi/hapi';
import { square } from '../work.js';

const server = Hapi.server({ port: 80 });
server.route({ method: 'POST', path: '/square', handler: ({ payload }) => square(payload.n) });
await server.start();
