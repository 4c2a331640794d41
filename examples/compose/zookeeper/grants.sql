-- Lets Blackstart see the roles of the servers. The account cannot write to a read-only server.
GRANT REPLICA MONITOR ON *.* TO app;
