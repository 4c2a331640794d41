# ZooKeeper, and what the agent of the zookeeper example needs.
ARG BASE=debian:12-slim
FROM ${BASE}

RUN mkdir -p /usr/share/man/man1 \
 && apt-get update \
 && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends \
      zookeeper python3-kazoo python3-pymysql mariadb-client \
 && rm -rf /var/lib/apt/lists/* /var/cache/apt

# ZOO_MY_ID is the number of this server.
CMD echo "$ZOO_MY_ID" > /var/lib/zookeeper/myid \
 && exec java -Xmx64m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 \
      -cp /usr/share/java/zookeeper.jar:/usr/share/java/slf4j-simple.jar \
      org.apache.zookeeper.server.quorum.QuorumPeerMain /etc/zookeeper/zoo.cfg
