"""The power switch as the nodes see it. It queues their requests until the harness has executed them.

  {"do": "order", "action": "reboot", "machine": "node-1", "by": "node-2"}  ->  {}, when the action is verified
  {"do": "orders", "known": [1]}  ->  {"orders": [...]}: the other pending requests, as soon as there are any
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
        # IDs are never reused, even after a restart of the switch.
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
