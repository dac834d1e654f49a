/** A worker tells ioredis not to send a command twice. */
import { Redis } from 'ioredis';
import { every, start } from '../kit.ts';
import { fixed } from '../switch.ts';
import { ignore, markWork } from './clients.ts';

start({
  worker() {
    const timeout = fixed() && { commandTimeout: 2000 };
    const redis = new Redis({ host: 'redis', autoResendUnfulfilledCommands: false, ...timeout });
    redis.on('error', ignore);
    return every(500, () => markWork(redis));
  },
});
