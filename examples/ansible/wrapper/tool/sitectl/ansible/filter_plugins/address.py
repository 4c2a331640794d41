from sitectl.filters import address_on


class FilterModule:
    def filters(self) -> dict:
        return {"address_on": address_on}
