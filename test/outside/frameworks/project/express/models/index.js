const fs = require('fs');
const path = require('path');
const Sequelize = require('sequelize');
const config = require(__dirname + '/../config/database.js');

exports.sequelize = new Sequelize(config.url, config);
for (const file of fs.readdirSync(__dirname).filter((name) => name !== 'index.js')) {
  const model = require(path.join(__dirname, file))(exports.sequelize, Sequelize.DataTypes);
  exports[model.name] = model;
}
