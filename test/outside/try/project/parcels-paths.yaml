create:
  post:
    requestBody: { $ref: '#/body' }
    responses:
      201:
        links:
          track: { operationId: track, parameters: { number: '$response.body#/label' } }
body:
  content:
    application/json:
      schema: { type: object }
      example: { size: A4, code: x }
