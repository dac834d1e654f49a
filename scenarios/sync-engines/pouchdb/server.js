import serve from 'express-pouchdb';
import { PouchDB } from './database.js';

const app = serve(PouchDB.defaults({ adapter: 'memory' }), { mode: 'minimumForPouchDB' });
app.listen(Number(process.env.PORT ?? 8080));
