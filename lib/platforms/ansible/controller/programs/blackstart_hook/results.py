"""The result of a task inside a worker. Up to core 2.20 it is a dictionary, and from 2.21 on a UnifiedTaskResult."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any


def fields_of(result: Any) -> Mapping:
    """As `register` would store them."""
    return result if isinstance(result, Mapping) else result.as_result_dict()


def as_success(result: Any) -> Any:
    if isinstance(result, Mapping):
        kept = {key: value for key, value in result.items() if key not in ("exception", "failed_when_result")}
        return {**kept, "failed": False, **({"rc": 0} if "rc" in result else {})}
    # Ansible has already recorded this object for `register` and for the loop, so a copy would have no effect.
    result.failed, result.exception, result.failed_when_result = False, None, None
    if result.rc is not None:
        result.rc = 0
    return result


def error_of(fields: Mapping) -> str:
    items = [one for one in fields.get("results") or [] if isinstance(one, dict) and (one.get("failed") or one.get("unreachable"))]
    if items:
        return error_of(items[0])
    texts = [str(fields.get(key) or "").strip() for key in ("censored", "msg", "reason", "stderr", "module_stderr")]
    return "\n".join(dict.fromkeys(filter(None, texts))) or str(fields.get("stdout") or "failed")
