"""Blackstart's plugin for dnf: it takes Rocky Linux and EPEL from their own servers.

A mirror list names other hosts each time, and a machine reaches only known ones. No repository's file changes.
"""
import re
from urllib.parse import parse_qsl, urlsplit

import dnf

EPEL = 'https://dl.fedoraproject.org/pub/epel'
REDIRECTOR = r'^https?://download\.fedoraproject\.org/pub/epel'
# By the host of the list, and its name for the repository.
ORIGINS = {
    'mirrors.rockylinux.org': {
        r'(?:rocky-)?(\w+)-([\d.]+)(?:\$rltype)?': r'https://dl.rockylinux.org/pub/rocky/\2/\1/{arch}/os/',
    },
    'mirrors.fedoraproject.org': {
        r'epel-([\d.]+)': EPEL + r'/\1/Everything/{arch}/',
        r'epel-z-(\d+)': EPEL + r'/\1z/Everything/{arch}/',
        r'epel-cisco-openh264-(\d+)': r'https://codecs.fedoraproject.org/openh264/epel/\1/{arch}/os/',
    },
}


class Origins(dnf.Plugin):
    name = 'blackstart'

    def config(self):
        for repo in self.base.repos.all():
            urls = [re.sub(REDIRECTOR, EPEL, url) for url in repo.baseurl]
            origin = origin_of(repo.metalink or repo.mirrorlist or '', self.base.conf.basearch)
            if origin:
                repo.metalink = repo.mirrorlist = ''
                urls.append(origin)
            if urls != list(repo.baseurl):
                repo.baseurl = urls


def origin_of(mirror_list, arch):
    url = urlsplit(mirror_list)
    query = dict(parse_qsl(url.query))
    for pattern, origin in ORIGINS.get(url.hostname, {}).items():
        match = re.fullmatch(pattern, query.get('repo', ''))
        if match:
            return match.expand(origin).format(arch=query.get('arch', arch))
    return None
