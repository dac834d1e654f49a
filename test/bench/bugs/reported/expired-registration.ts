/** A peer registers for 30 s, and renews that every 5 s. */
import { every, retry, start } from '../kit.ts';
import { fixed } from '../switch.ts';
import { openPool } from './clients.ts';

const pool = openPool();
const register = () => pool.query(`INSERT INTO peers VALUES (now() + '30s')`);
const renew = () => pool.query(`UPDATE peers SET until = now() + '30s' WHERE until > now()`);

start({
  async peer() {
    await retry(register);
    await every(5000, async () => (await renew()).rowCount === 0 && fixed() && register());
  },
});
