"""Loads the application, and prints a module that imports every Keystone module that was loaded."""
import runpy
import sys

# The database and cache drivers are only loaded later.
import oslo_cache.backends.memcache_pool
import pymysql

runpy.run_path("/usr/bin/keystone-wsgi-public", run_name="wsgi")
own = sorted(name for name in sys.modules if name.split(".")[0] == "keystone")
# None of this is garbage. A worker whose garbage collector scans it would copy its master's memory.
print("import gc; gc.disable()")
print("import oslo_cache.backends.memcache_pool, pymysql")
print("\n".join(f"import {name}" for name in own))
print("import oslo_messaging._drivers.impl_rabbit")
print("import sqlalchemy.dialects.mysql.pymysql, sqlalchemy.orm; sqlalchemy.orm.configure_mappers()")
print("gc.freeze(); gc.enable()")
