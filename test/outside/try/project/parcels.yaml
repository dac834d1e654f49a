openapi: 3.1.0
servers: [{ url: 'https://parcels.example/v2' }]
components:
  securitySchemes:
    key: { type: apiKey, in: header, name: X-Parcel-Key }
paths:
  /parcels: { $ref: './parcels-paths.yaml#/create' }
  /tracking/{number}:
    get: { operationId: track }
