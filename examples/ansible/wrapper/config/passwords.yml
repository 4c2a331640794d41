store_password: public-Example-7Kq2
