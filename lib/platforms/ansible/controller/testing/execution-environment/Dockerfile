# The oldest core, with the traits of an image of ansible-builder: another user, an entrypoint, and no init, find or tar.
ARG BASE
ARG MICROMAMBA
FROM ${MICROMAMBA} AS micromamba
FROM ${BASE}
COPY --from=micromamba /bin/micromamba /etc/ssl/certs/ca-certificates.crt /tmp/conda/
RUN apt-get update && apt-get install -y --no-install-recommends openssh-client \
 && /tmp/conda/micromamba create --yes --no-pyc --root-prefix /tmp/conda/root --prefix /srv/python \
      --ssl-verify /tmp/conda/ca-certificates.crt --override-channels --channel conda-forge ansible-core=2.15 python=3.9 \
 && rm -r /tmp/conda $(which find tar) && chmod 555 /usr/bin /root \
 && useradd --create-home --uid 1000 runner
ENV PATH=/srv/python/bin:$PATH
USER 1000
RUN mkdir -p ~/.local/lib/python3.9/site-packages && echo 'shout = str.upper' > ~/.local/lib/python3.9/site-packages/sitetool.py
ENTRYPOINT ["false"]
