// A worker for each processor shares a port. With DRAINS, they finish their requests before they exit.
const cluster = require('node:cluster');
const { createServer } = require('node:http');

if (cluster.isPrimary) {
  for (const _ of require('node:os').cpus()) cluster.fork();
  if (process.env.DRAINS) process.on('SIGTERM', () => cluster.disconnect());
} else {
  createServer(({ url }, response) => {
    response.setHeader('connection', 'close');
    if (url === '/throws') throw new TypeError('no such route');
    setTimeout(() => response.end(String(cluster.worker.id)), 300);
  }).listen(3000);
}
