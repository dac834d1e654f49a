services:
  web:
    build: .
    ports: ['3000:3000']
    environment:
      DATABASE_URL: postgres://postgres:notes@db/postgres
    depends_on: [db]
    restart: unless-stopped
  db:
    image: postgres:17
    environment:
      POSTGRES_PASSWORD: notes
    volumes: ['./schema.sql:/docker-entrypoint-initdb.d/schema.sql']
