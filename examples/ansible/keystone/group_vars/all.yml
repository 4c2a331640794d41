virtual_ip: 10.0.0.100
keystone_url: http://{{ virtual_ip }}:5000/v3
database_password: public-Example-7f3a
