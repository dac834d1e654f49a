/** A setup makes etcd's first files durable. Without them it would never elect a leader again. */
import { member } from './etcd.ts';

await member('etcd').put('installed').value('yes');
member('etcd').close();
