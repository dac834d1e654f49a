services:
  api:
    build: .
    ports: ['3000:3000']
    environment:
      - DATABASE_URL=postgres://billing:billing@db/billing
      - REDIS_URL=redis://redis:6379
      - SMTP_URL=smtp://mail:1025
    depends_on: [db, redis, mail]
    restart: always
  db:
    image: postgres:17
    environment:
      - POSTGRES_USER=billing
      - POSTGRES_PASSWORD=billing
  redis:
    image: redis:7
    command: redis-server --appendonly yes
  mail:
    image: axllent/mailpit
