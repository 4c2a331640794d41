-- The account of the test cluster. It lives on a network without a route out, for minutes.
FLUSH PRIVILEGES;
CREATE DATABASE blackstart;
CREATE USER 'blackstart'@'%' IDENTIFIED BY 'blackstart';
GRANT SELECT, INSERT, CREATE ON blackstart.* TO 'blackstart'@'%';
CREATE USER 'cluster'@'%' IDENTIFIED BY 'cluster';
GRANT ALL PRIVILEGES ON *.* TO 'cluster'@'%';
