# The first run generates these secrets, and keeps them in the folder `generated`.
keystone_admin_password: "{{ lookup('password', 'generated/admin chars=ascii_letters') }}"
keystone_key_file: generated/fernet
