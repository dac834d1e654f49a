name: a program that counts
programs:
  app: { run: ./app.js }
duration: 2s
seed: 1
