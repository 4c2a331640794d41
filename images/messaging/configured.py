"""Loads oslo.config as a service does: every file in /etc/messaging, overridden by OS_<GROUP>__<OPTION>."""

from oslo_config import cfg
from oslo_log import log


def configured() -> cfg.ConfigOpts:
    """The global configuration of the process. A server reads from it whether to respond to pings."""
    log.register_options(cfg.CONF)
    cfg.CONF([], project='messaging', default_config_files=[], default_config_dirs=['/etc/messaging'])
    log.setup(cfg.CONF, 'messaging')
    return cfg.CONF
