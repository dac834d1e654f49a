# yaml-language-server: $schema=../../schema/scenario.schema.json
name: MariaDB loses an update at REPEATABLE READ
description: >
  Two transactions read the same counter, and both write it and commit. It needs
  `apt-get install mariadb-server`.
programs:
  db:
    run: mysql
    options:
      user: app
      password: secret
      schema: CREATE TABLE counter (id INT PRIMARY KEY, last INT); INSERT INTO counter VALUES (1, 0);
  app: { run: ./clients/mysql-service.ts, ready: { port: 3000 } }
client: ./clients/book.ts
always: ./clients/safety.ts
faults: { partition: [app, db], crash: [db] }
duration: 3s
