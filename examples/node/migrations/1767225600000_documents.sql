-- Up Migration
CREATE TABLE documents (
    id integer GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    text text NOT NULL,
    words integer,
    runs integer NOT NULL DEFAULT 0  -- how often the job ran for this document
);

-- Down Migration
DROP TABLE documents;
