-- Run once by the image of PostgreSQL, on an empty volume.

-- The superuser logs in only from inside the container.
ALTER ROLE CURRENT_USER PASSWORD NULL;

\getenv password KONTOR_POSTGRES_PASSWORD
CREATE ROLE kontor LOGIN PASSWORD :'password';
CREATE DATABASE kontor OWNER kontor;

-- A role for reports, which reads the views and nothing else. It can log in once it has a password: \password reporter
CREATE ROLE reporter LOGIN;
\connect kontor
CREATE SCHEMA kontor_reports AUTHORIZATION kontor;
GRANT USAGE ON SCHEMA kontor_reports TO reporter;
ALTER DEFAULT PRIVILEGES FOR ROLE kontor IN SCHEMA kontor_reports GRANT SELECT ON TABLES TO reporter;
