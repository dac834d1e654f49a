# yaml-language-server: $schema=../../schema/scenario.schema.json
name: with snapshot isolation, MariaDB refuses the second update
description: >
  The cure for mariadb.yaml. It is the default from MariaDB 11.6.2 on.
programs:
  db:
    run: mysql
    options:
      user: app
      password: secret
      config: innodb_snapshot_isolation = ON
      schema: CREATE TABLE counter (id INT PRIMARY KEY, last INT); INSERT INTO counter VALUES (1, 0);
  app: { run: ./clients/mysql-service.ts, ready: { port: 3000 } }
client: ./clients/book.ts
always: ./clients/safety.ts
faults: { partition: [app, db], crash: [db] }
duration: 3s
