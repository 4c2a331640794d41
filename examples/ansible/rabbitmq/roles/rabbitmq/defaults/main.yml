rabbitmq_channel_max: 512
rabbitmq_definitions: /etc/rabbitmq/definitions.json
