program: ./host-values.mjs
duration: 1s
seed: 1
