import { Cron } from 'croner';
import cron from 'node-cron';
import { askAll } from '../work.js';
import { post } from './post.js';

cron.schedule('*/5 * * * * *', () => console.log('node-cron', new Date().toISOString()));
new Cron('7 0 1 * * *', { timezone: 'Europe/Berlin' }, () =>
  console.log('croner', new Date().toISOString()),
);
await askAll(post);
