def address_on(facts: dict, interface: str) -> str:
    """The IPv4 address of an interface. In the facts, its name has no hyphens."""
    return facts[interface.replace("-", "_")]["ipv4"]["address"]
