// Signs up, logs in with the right and with a wrong password, and prints the three statuses.
import { setTimeout } from 'node:timers/promises';

async function post(path, password) {
  const response = await fetch(`http://api:3000${path}`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ email: 'ada@example.com', password }),
  });
  await response.text();
  return response.status;
}

let created = null;
while (created === null) {
  await setTimeout(500);
  created = await post('/users', 'open sesame').catch(() => null);
}
console.log(created, await post('/login', 'open sesame'), await post('/login', 'something else'));
