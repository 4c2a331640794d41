# Three MariaDB servers, whose agents hold a lease in ZooKeeper. Clients connect to haproxy:3306.

x-zookeeper: &zookeeper
  image: example/zookeeper
  pull_policy: never
  restart: unless-stopped

x-db: &db
  image: example/mariadb
  pull_policy: never
  restart: unless-stopped
  environment:
    MARIADB_ROOT_PASSWORD: ${MARIADB_ROOT_PASSWORD}
    MARIADB_DATABASE: app
    MARIADB_USER: app
    MARIADB_PASSWORD: ${APP_PASSWORD}
    MARIADB_INITDB_SKIP_TZINFO: "1"

x-agent: &agent
  <<: *zookeeper
  init: true
  command: [python3, -u, /agent.py]

x-agent-environment: &agent-environment
  ZOOKEEPER: zk1,zk2,zk3
  DATABASE: app
  MYSQL_PWD: ${MARIADB_ROOT_PASSWORD}

services:
  zk1:
    <<: *zookeeper
    build:
      context: ../images/zookeeper
      args: { BASE: "${BLACKSTART_BASE_IMAGE:-debian:12-slim}" }
    environment: { ZOO_MY_ID: 1 }
    volumes: [zk1:/var/lib/zookeeper, ./zoo.cfg:/etc/zookeeper/zoo.cfg:ro]

  db1:
    <<: *db
    build:
      context: ../images/mariadb
      args: { BASE: "${BLACKSTART_BASE_IMAGE:-debian:12-slim}" }
    hostname: db1
    command: [--server-id=1]
    volumes:
      - db1:/var/lib/mysql
      - ./server.cnf:/etc/mysql/conf.d/server.cnf:ro
      - ./grants.sql:/docker-entrypoint-initdb.d/grants.sql:ro

  agent1:
    <<: *agent
    environment: { <<: *agent-environment, SERVER: db1 }
    volumes: [agent1:/var/lib/agent, ./agent.py:/agent.py:ro]

  zk2:
    <<: *zookeeper
    environment: { ZOO_MY_ID: 2 }
    volumes: [zk2:/var/lib/zookeeper, ./zoo.cfg:/etc/zookeeper/zoo.cfg:ro]

  db2:
    <<: *db
    hostname: db2
    command: [--server-id=2]
    volumes:
      - db2:/var/lib/mysql
      - ./server.cnf:/etc/mysql/conf.d/server.cnf:ro
      - ./grants.sql:/docker-entrypoint-initdb.d/grants.sql:ro

  agent2:
    <<: *agent
    environment: { <<: *agent-environment, SERVER: db2 }
    volumes: [agent2:/var/lib/agent, ./agent.py:/agent.py:ro]

  zk3:
    <<: *zookeeper
    environment: { ZOO_MY_ID: 3 }
    volumes: [zk3:/var/lib/zookeeper, ./zoo.cfg:/etc/zookeeper/zoo.cfg:ro]

  db3:
    <<: *db
    hostname: db3
    command: [--server-id=3]
    volumes:
      - db3:/var/lib/mysql
      - ./server.cnf:/etc/mysql/conf.d/server.cnf:ro
      - ./grants.sql:/docker-entrypoint-initdb.d/grants.sql:ro

  agent3:
    <<: *agent
    environment: { <<: *agent-environment, SERVER: db3 }
    volumes: [agent3:/var/lib/agent, ./agent.py:/agent.py:ro]

  haproxy:
    image: example/haproxy
    pull_policy: never
    build:
      context: ../images/haproxy
      args: { BASE: "${BLACKSTART_BASE_IMAGE:-debian:12-slim}" }
    restart: unless-stopped
    expose: ["3306"]
    volumes: [./haproxy.cfg:/usr/local/etc/haproxy/haproxy.cfg:ro]
    depends_on: [db1, db2, db3, agent1, agent2, agent3]

volumes:
  zk1:
  zk2:
  zk3:
  db1:
  db2:
  db3:
  agent1:
  agent2:
  agent3:
