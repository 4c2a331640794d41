-- The accounts of the test cluster, whose network has no route out. The clients' account must not
-- be able to write to a read-only server.
FLUSH PRIVILEGES;
CREATE DATABASE blackstart;
CREATE USER 'blackstart'@'%' IDENTIFIED BY 'blackstart';
GRANT ALL PRIVILEGES ON blackstart.* TO 'blackstart'@'%';
CREATE USER 'admin'@'%' IDENTIFIED BY 'admin';
GRANT ALL PRIVILEGES ON *.* TO 'admin'@'%' WITH GRANT OPTION;
