import { PgBoss } from 'pg-boss';
import { handle, isFixed, send, url } from './jobs.js';

const boss = new PgBoss(url);
await boss.start();
await boss.createQueue('mail', { policy: isFixed ? 'singleton' : 'standard' });
await boss.work('mail', { pollingIntervalSeconds: 0.5 }, ([job]) => handle(job.data));
await send((data) => boss.send('mail', data));
