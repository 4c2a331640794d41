"""Questions over TCP: {"do": "<name>", ...}, a line of JSON, is answered by a line of JSON.

An error is an answer as well: {"error": "<its type>", "message": "..."}.
"""

import json
import socketserver
import threading


def serve(port: int, **answers) -> None:
    """Answers with what is called as the question says, beside everything else that the process does."""

    class Asked(socketserver.StreamRequestHandler):
        def handle(self) -> None:
            for line in self.rfile:
                try:
                    self.wfile.write(json.dumps(answer(**json.loads(line))).encode() + b'\n')
                except OSError:
                    return

    def answer(do: str, **about) -> dict:
        try:
            return answers[do](**about)
        except Exception as error:
            return {'error': type(error).__name__, 'message': str(error)}

    threading.Thread(target=Server(('', port), Asked).serve_forever, daemon=True).start()


class Server(socketserver.ThreadingTCPServer):
    allow_reuse_address = True
    daemon_threads = True
    request_queue_size = 128
