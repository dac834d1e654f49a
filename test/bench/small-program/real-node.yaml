name: a program that counts, on the real node
programs:
  app: { run: ./app.js, runtime: node }
duration: 10s
seed: 1
