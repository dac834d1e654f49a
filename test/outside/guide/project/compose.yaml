services:
  api:
    build: .
    ports: ['3000:3000']
    environment:
      DATABASE_URL: postgres://accounts:${DB_PASSWORD}@postgres/accounts
    depends_on: [postgres]
    restart: unless-stopped
  postgres:
    image: postgres:17
    environment:
      POSTGRES_USER: accounts
      POSTGRES_PASSWORD: ${DB_PASSWORD}
    volumes: ['./schema.sql:/docker-entrypoint-initdb.d/schema.sql']
  adminer:
    image: adminer
