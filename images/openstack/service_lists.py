"""The state of a service according to `openstack compute service list` and `openstack volume service list`."""

import threading
import time

from keystoneauth1.exceptions import ClientException
from keystoneauth1.session import Session

ASK_EVERY_SECONDS = 3
ANSWER_COUNTS_SECONDS = 10
API_OF = {'nova': 'compute', 'cinder': 'volumev3'}


class ServiceLists:
    def __init__(self, administrator: Session) -> None:
        self.lists = {project: ServiceList(administrator, api) for project, api in API_OF.items()}

    def state_of(self, service: str, host: str) -> str | None:
        """`up` or `down`. None if the list has not been read recently. It is refreshed in the background."""
        own = self.lists.get(service.split('-')[0])
        return own and own.states().get((service, host))


class ServiceList:
    def __init__(self, administrator: Session, api: str) -> None:
        self.administrator, self.api = administrator, api
        self.reading = threading.Lock()
        self.read_at = float('-inf')
        self.found: dict[tuple[str, str], str] = {}

    def states(self) -> dict[tuple[str, str], str]:
        age = time.monotonic() - self.read_at
        if age >= ASK_EVERY_SECONDS and self.reading.acquire(blocking=False):
            threading.Thread(target=self.read, daemon=True).start()
        return self.found if age < ANSWER_COUNTS_SECONDS else {}

    def read(self) -> None:
        try:
            answer = self.administrator.get('/os-services', endpoint_filter={'service_type': self.api})
            # Cinder's hosts are called host@backend.
            self.found = {(one['binary'], one['host'].split('@')[0]): one['state'] for one in answer.json()['services']}
            self.read_at = time.monotonic()
        except ClientException:
            self.found = {}
        finally:
            self.reading.release()
