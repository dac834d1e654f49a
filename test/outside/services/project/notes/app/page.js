import { query } from '../lib/db';

export const dynamic = 'force-dynamic';

export default async function Page() {
  const notes = await query('select * from notes order by id desc limit 10');
  return (
    <ul>
      {notes.map(({ id, text }) => (
        <li key={id}>{text}</li>
      ))}
    </ul>
  );
}
