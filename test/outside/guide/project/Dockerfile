FROM node:22
WORKDIR /app
COPY . .
RUN npm ci
CMD ["node", "src/server.js"]
