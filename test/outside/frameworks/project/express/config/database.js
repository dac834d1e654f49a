module.exports = { url: process.env.DATABASE_URL, dialect: 'postgres', logging: false };
