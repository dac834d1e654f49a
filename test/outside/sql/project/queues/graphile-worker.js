import { run } from 'graphile-worker';
import { handle, isFixed, send, url } from './jobs.js';

const runner = await run({
  connectionString: url,
  taskList: { mail: handle },
  parsedCronItems: [],
});
await send((data) => runner.addJob('mail', data, isFixed ? { queueName: 'serial' } : {}));
