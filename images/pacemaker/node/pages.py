"""The nginx configurations: one for each virtual IP, and number 0 for all addresses."""

from pathlib import Path

from places import MOST_ADDRESSES, NAME, address


def write_pages() -> None:
    for number in range(MOST_ADDRESSES + 1):
        # One process: a worker would go on serving after its master has been killed.
        Path(f'/etc/nginx/page-{number}.conf').write_text(f"""master_process off;
pid /run/page-{number}.pid;
error_log /var/log/nginx/error.log;
events {{}}
http {{
  access_log off;
  keepalive_requests 1000000;
  server {{
    listen {address(number) if number else '0.0.0.0'}:80;
    add_header X-Backend {NAME};
    return 200;
  }}
}}
""")
