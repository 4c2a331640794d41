api_interface: eth0
store_fqdn: store.example.com
store_image: registry.example.com/sitectl/redis:1
store_appendfsync: always
store_max_clients: 1000
