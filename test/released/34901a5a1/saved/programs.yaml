name: a service reads the error of a gateway as JSON
programs:
  api: { run: ../api.mjs, env: { API_TOKEN: "${secret:API_TOKEN}" } }
  app: { run: ../app.mjs, after: [ api ], env: { API_TOKEN: "${secret:API_TOKEN}" } }
client: ../client.mjs
clients: 1
duration: 560ms
machine: mild
allowed_faults:
  error-reply:
    - api
usual_run:
  duration: 1s
seed: 8077176
faults:
  - at: 1us
    for: 63ms
    error-reply:
      nodes:
        - api
      count: 1
# Schism wrote this scenario, and replaces it unless it is edited (3698b404e281a8b9).
