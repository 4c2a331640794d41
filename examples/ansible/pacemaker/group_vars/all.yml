web_vip: 10.0.4.100
bmc_user: fencer
bmc_password: public-Example-1
