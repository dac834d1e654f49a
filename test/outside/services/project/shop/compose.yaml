services:
  api:
    build: .
    ports: ['3000:3000']
    environment:
      DATABASE_URL: postgres://shop:shop@db:5432/shop
    depends_on:
      db: { condition: service_healthy }
    restart: unless-stopped
  db:
    image: postgres:17-alpine
    environment:
      POSTGRES_USER: shop
      POSTGRES_PASSWORD: shop
    healthcheck:
      test: pg_isready -U shop
