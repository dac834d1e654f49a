module.exports = (sequelize, { TEXT }) =>
  sequelize.define('User', { email: TEXT, hash: TEXT }, { tableName: 'users', timestamps: false });
