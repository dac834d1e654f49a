exports.up = (queries, { INTEGER, TEXT }) =>
  queries.createTable('users', {
    id: { type: INTEGER, primaryKey: true, autoIncrement: true },
    email: { type: TEXT, unique: true },
    hash: TEXT,
  });
