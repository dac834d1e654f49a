openapi: 3.1.0
info: { title: Accounts, version: '1' }
paths:
  /users:
    get:
      responses: { 200: { description: All users } }
    post:
      requestBody:
        content:
          application/json:
            schema:
              type: object
              required: [email]
              properties: { email: { type: string, format: email } }
      responses: { 201: { description: Created }, 409: { description: The address is taken } }
