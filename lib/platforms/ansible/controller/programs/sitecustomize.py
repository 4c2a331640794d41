# Loads Blackstart's hook in each Python, whatever Ansible's plugin paths are.
import sys

if sys.version_info >= (3, 8):
    sys.path.append("/opt/blackstart")
    import blackstart_hook
