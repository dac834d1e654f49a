import bcrypt from 'bcrypt';
import { Pool } from 'pg';

const pool = new Pool({ connectionString: process.env.DATABASE_URL });

export async function POST(request, { params }) {
  const { email, password } = await request.json();
  if ((await params).action === 'users') {
    await pool.query('insert into users values ($1, $2)', [email, await bcrypt.hash(password, 10)]);
    const page = await fetch('http://api:3000/');
    return new Response(null, { status: (await page.text()).includes('Rendered') ? 201 : 500 });
  }
  const { rows } = await pool.query('select hash from users where email = $1', [email]);
  return new Response(null, { status: (await bcrypt.compare(password, rows[0].hash)) ? 200 : 401 });
}
