-- Up Migration
ALTER TABLE documents ADD COLUMN title text;
