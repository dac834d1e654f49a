CREATE TABLE carts (id text PRIMARY KEY, items text, version int);
INSERT INTO carts SELECT id, '', 0 FROM accounts;
CREATE TABLE tickets (id text PRIMARY KEY, author text, topic text);
CREATE TABLE topics (name text PRIMARY KEY);
CREATE TABLE parcels (id text PRIMARY KEY, status text, step int);
CREATE TABLE downloads (file text, customer text);
