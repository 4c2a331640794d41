galera_max_connections: 200
