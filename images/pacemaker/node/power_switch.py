"""The power switch as nodes see it. It holds their orders until the harness has carried them out.

  {"do": "order", "action": "reboot", "machine": "node-1", "by": "node-2"}  ->  {}, when it is proven done
  {"do": "orders", "known": [1]}  ->  {"orders": [...]}: the other ones that wait, as soon as there are some
  {"do": "done", "id": 2, "isProven": true}
"""

import signal
import threading
import time

from lines import serve

PORT = 7401
HOLD_SECONDS = 1

changed = threading.Condition()
waiting: dict[int, dict] = {}
proven: dict[int, bool] = {}


def order(action: str, machine: str, by: str) -> dict:
    with changed:
        print(f'{by} orders: {action} {machine}')
        # No number comes twice, also after a restart of the switch.
        number = time.monotonic_ns() // 1_000
        waiting[number] = {'id': number, 'action': action, 'machine': machine, 'by': by}
        changed.notify_all()
        changed.wait_for(lambda: number in proven)
    if not proven[number]:
        raise RuntimeError(f'{action} {machine} is not proven')
    return {}


def orders(known: list[int]) -> dict:
    with changed:
        return {'orders': changed.wait_for(lambda: [one for one in waiting.values() if one['id'] not in known], HOLD_SECONDS)}


def done(id: int, isProven: bool) -> dict:
    with changed:
        waiting.pop(id, None)
        proven[id] = isProven
        changed.notify_all()
    return {}


if __name__ == '__main__':
    serve(PORT, state=dict, order=order, orders=orders, done=done)
    signal.pause()
