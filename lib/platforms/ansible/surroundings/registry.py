"""A read-only registry for the images of the Docker host, with and without TLS. See registry.ts.

Its argument is the settings, as JSON. It prints the certificates, and then the name of each image that it needs.
The answer is a JSON line: null once `docker save` of that image is unpacked in /images/new, or else the error.
https://github.com/opencontainers/distribution-spec/blob/main/spec.md#pull
"""
import contextlib
import datetime
import hashlib
import http.server
import ipaddress
import json
import re
import shutil
import socket
import socketserver
import ssl
import sys
import threading
from pathlib import Path

from cryptography import x509
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat

BLOBS = Path('/images')
NEW = BLOBS / 'new'
TYPE = 'application/vnd.docker.'
MANIFEST = TYPE + 'distribution.manifest.v2+json'
settings = json.loads(sys.argv[1])
manifests = {}
exporting = threading.Lock()


def certify(host):
    """The same in every run, because saved disks trust it. It is no CA, so its key is of no use for other hosts."""
    key = Ed25519PrivateKey.from_private_bytes(hashlib.sha256(host.encode()).digest())
    subject = x509.Name([x509.NameAttribute(x509.NameOID.ORGANIZATION_NAME, f'Blackstart {host}'[:64])])
    name = x509.IPAddress(ipaddress.ip_address(host)) if re.fullmatch(r'[\d.]+', host) else x509.DNSName(host)
    certificate = (
        x509.CertificateBuilder().subject_name(subject).issuer_name(subject).public_key(key.public_key()).serial_number(1)
        .not_valid_before(datetime.datetime(2000, 1, 1)).not_valid_after(datetime.datetime(2200, 1, 1))
        .add_extension(x509.SubjectAlternativeName([name]), False)
        .add_extension(x509.BasicConstraints(False, None), True)
        .sign(key, None).public_bytes(Encoding.PEM))
    file = BLOBS / 'key.pem'
    file.write_bytes(certificate + key.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption()))
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(file)
    return certificate.decode(), context


def manifest_of(name):
    if name not in manifests:
        with exporting:
            if name not in manifests:
                export(name)
    return manifests[name]


def export(name):
    NEW.mkdir()
    try:
        print(name, flush=True)
        if error := json.loads(sys.stdin.readline()):
            raise OSError(error)
        for saved in json.loads((NEW / 'manifest.json').read_text()):
            names = [hub + tag for tag in saved['RepoTags'] for hub in ('', 'docker.io/', 'docker.io/library/')]
            manifests.update(dict.fromkeys(names, keep_image(saved)))
    finally:
        shutil.rmtree(NEW)


def keep_image(saved):
    config, manifest = NEW / saved['Config'], NEW / 'served'
    unpacked = json.loads(config.read_text())['rootfs']['diff_ids']
    manifest.unlink(missing_ok=True)
    manifest.write_text(json.dumps({
        'schemaVersion': 2,
        'mediaType': MANIFEST,
        'config': keep(config, TYPE + 'container.image.v1+json'),
        'layers': [keep_layer(NEW / path, digest) for path, digest in zip(saved['Layers'], unpacked)],
    }))
    return keep(manifest, MANIFEST)['digest']


def keep_layer(path, unpacked):
    """From Docker 25 on, a layer is named by its digest, and may be compressed."""
    digest = f'sha256:{path.name}' if path.parent.name == 'sha256' else unpacked
    return keep(path, TYPE + 'image.rootfs.diff.tar' + ('' if digest == unpacked else '.gzip'), digest)


def keep(path, media_type, digest=None):
    digest = digest or f'sha256:{hashlib.sha256(path.read_bytes()).hexdigest()}'
    with contextlib.suppress(FileExistsError):
        (BLOBS / digest).hardlink_to(path.resolve())
    return {'mediaType': media_type, 'digest': digest, 'size': path.stat().st_size}


class Handler(http.server.BaseHTTPRequestHandler):
    def setup(self):
        if self.request.recv(1, socket.MSG_PEEK) == b'\x16':
            self.request = self.server.context.wrap_socket(self.request, server_side=True)
        super().setup()

    def do_GET(self):
        path = self.path.partition('?')[0]
        asked = re.fullmatch(r'/v2/(.+)/(manifests|blobs)/([\w.:-]+)', path)
        if not asked:
            return self.answer(200 if path.rstrip('/') == '/v2' else 404, {})
        repository, kind, reference = asked.groups()
        is_digest = reference.startswith('sha256:')
        name = f"{self.server.registry}/{repository}{'@' if is_digest else ':'}{reference}"
        if name in settings['images']:
            try:
                reference = manifest_of(name)
            except OSError as error:
                return self.refuse(500, 'UNKNOWN', f"this host's Docker cannot export {name}: {error}")
        elif not (is_digest and (BLOBS / reference).exists()):
            return self.refuse(404, 'MANIFEST_UNKNOWN', f'{name} is not among the containerImages of Blackstart')
        blob = BLOBS / reference
        self.begin(200, MANIFEST if kind == 'manifests' else 'application/octet-stream', blob.stat().st_size)
        self.send_header('Docker-Content-Digest', reference)
        self.end_headers()
        if self.command != 'HEAD':
            with blob.open('rb') as file:
                shutil.copyfileobj(file, self.wfile, 1 << 20)

    def do_POST(self):
        self.refuse(405, 'UNSUPPORTED', "Blackstart's registry is read-only")

    do_HEAD = do_GET
    do_PUT = do_DELETE = do_POST

    def refuse(self, status, code, message):
        self.answer(status, {'errors': [{'code': code, 'message': message}]})

    def answer(self, status, value):
        body = json.dumps(value).encode()
        self.begin(status, 'application/json', len(body))
        self.end_headers()
        if self.command != 'HEAD':
            self.wfile.write(body)

    def begin(self, status, media_type, length):
        self.send_response_only(status)
        self.send_header('Docker-Distribution-API-Version', 'registry/2.0')
        self.send_header('Content-Type', media_type)
        self.send_header('Content-Length', length)


class Server(socketserver.ThreadingTCPServer):
    allow_reuse_address = True
    request_queue_size = 128


certificates = {}
for registry in settings['registries']:
    certificates[registry['name']], context = certify(registry['host'])
    for port in registry['ports']:
        server = Server((registry['address'], port), Handler)
        server.context, server.registry = context, registry['name']
        threading.Thread(target=server.serve_forever, args=[None], daemon=True).start()
print(json.dumps(certificates), flush=True)
threading.Event().wait()
