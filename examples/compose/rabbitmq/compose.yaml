# RabbitMQ with a mirrored queue. Clients connect to rabbit1, rabbit2 or rabbit3 on 5671, with TLS.

x-rabbit: &rabbit
  image: example/rabbitmq
  pull_policy: never
  restart: unless-stopped
  environment:
    APP_PASSWORD: ${APP_PASSWORD}
    RABBITMQ_ERLANG_COOKIE: ${ERLANG_COOKIE}
    # The nodes share CPUs, so each has one scheduler that is not pinned and does not busy-wait.
    RABBITMQ_SCHEDULER_BIND_TYPE: u
    RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: +S 1:1 +sbwt none +sbwtdcpu none +sbwtdio none
  healthcheck:
    # The listener opens last. rabbitmq-diagnostics would start an Erlang VM for each check.
    test: [CMD, bash, -c, ": < /dev/tcp/127.0.0.1/5671"]
    interval: 3s
    timeout: 3s
    retries: 5
    start_period: 3m

services:
  rabbit1:
    <<: *rabbit
    build:
      context: ../images/rabbitmq
      args: { BASE: "${BLACKSTART_BASE_IMAGE:-debian:12-slim}" }
    hostname: rabbit1
    volumes:
      - rabbit1:/var/lib/rabbitmq
      - &config ./rabbitmq.conf:/etc/rabbitmq/rabbitmq.conf:ro
      - &definitions ./definitions.json:/etc/rabbitmq/definitions.json:ro
      - &certs ./certs:/etc/rabbitmq/certs:ro

  rabbit2:
    <<: *rabbit
    hostname: rabbit2
    # A node that is booting while another creates the virtual host never starts that host.
    depends_on: &first
      rabbit1: { condition: service_healthy }
    volumes: [rabbit2:/var/lib/rabbitmq, *config, *definitions, *certs]

  rabbit3:
    <<: *rabbit
    hostname: rabbit3
    depends_on: *first
    volumes: [rabbit3:/var/lib/rabbitmq, *config, *definitions, *certs]

volumes:
  rabbit1:
  rabbit2:
  rabbit3:
