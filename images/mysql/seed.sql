-- The accounts of the test cluster, whose network has no route out.
CREATE DATABASE blackstart;
CREATE USER 'blackstart'@'%' IDENTIFIED BY 'blackstart';
GRANT ALL PRIVILEGES ON blackstart.* TO 'blackstart'@'%';
CREATE USER 'admin'@'%' IDENTIFIED BY 'admin';
GRANT ALL PRIVILEGES ON *.* TO 'admin'@'%' WITH GRANT OPTION;

-- HAProxy's health check. A member takes writes if it is a primary and reaches a majority.
CREATE DATABASE checks;
CREATE DEFINER = 'admin'@'%' FUNCTION checks.own_id() RETURNS CHAR(36) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NO SQL
  RETURN @@server_uuid;
CREATE DEFINER = 'admin'@'%' VIEW checks.routing AS
  SELECT IF(
    SUM(member_id = checks.own_id() AND member_state = 'ONLINE' AND member_role = 'PRIMARY') = 1
      AND 2 * SUM(member_state <> 'UNREACHABLE') > COUNT(*),
    'takes-writes', 'no') AS state
  FROM performance_schema.replication_group_members;
CREATE USER 'haproxy'@'%';
GRANT SELECT ON checks.routing TO 'haproxy'@'%';
