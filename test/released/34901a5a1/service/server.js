// A service that cannot start again, because it never removes its lock file.
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';

writeFileSync('service.lock', process.env.SESSION_SECRET, { flag: 'wx' });
const server = createServer((_request, response) => response.end('{}')).listen(3000);
process.on('SIGTERM', () => server.close());
